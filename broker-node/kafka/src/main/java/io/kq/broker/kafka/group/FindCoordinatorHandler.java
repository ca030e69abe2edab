package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.Coordinators;
import io.kq.kafka.shaded.common.message.FindCoordinatorRequestData;
import io.kq.kafka.shaded.common.message.FindCoordinatorResponseData;
import io.kq.kafka.shaded.common.message.FindCoordinatorResponseData.Coordinator;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.image.BrokerImage;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** FindCoordinator: the broker that leads the coordination shard of a group or transactional id. */
final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequestData> {

    private static final int FIRST_BATCHED_VERSION = 4;
    private static final byte GROUP_KEY = 0;
    private static final byte TRANSACTION_KEY = 1;

    private final Coordinators coordinators;
    private final BiFunction<RequestContext, String, BrokerImage> transactionCoordinators;

    FindCoordinatorHandler(
            Coordinators coordinators,
            BiFunction<RequestContext, String, BrokerImage> transactionCoordinators) {
        this.transactionCoordinators = transactionCoordinators;
        this.coordinators = coordinators;
    }

    @Override
    public ServedApi<FindCoordinatorRequestData> api() {
        return ServedApi.of(
                ApiKeys.FIND_COORDINATOR,
                FindCoordinatorRequestData.class,
                0,
                6,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<FindCoordinatorRequestData> request) {
        FindCoordinatorResponseData response = new FindCoordinatorResponseData();
        if (request.version() >= FIRST_BATCHED_VERSION) {
            for (String key : request.body().coordinatorKeys()) {
                response.coordinators().add(find(request, key));
            }
        } else {
            Coordinator found = find(request, request.body().key());
            response.setErrorCode(found.errorCode())
                    .setErrorMessage(found.errorMessage())
                    .setNodeId(found.nodeId())
                    .setHost(found.host())
                    .setPort(found.port());
        }
        return Reply.of(response).now();
    }

    private Coordinator find(KafkaRequest<FindCoordinatorRequestData> request, String key) {
        byte keyType = request.body().keyType();
        // Share groups use the group key. The share key is for Kafka's brokers, which find their
        // state with it.
        if (keyType != GROUP_KEY && keyType != TRANSACTION_KEY) {
            return failed(
                    key,
                    Errors.INVALID_REQUEST,
                    "This cluster has coordinators for groups and transactions only.");
        }
        BrokerImage broker;
        try {
            broker =
                    keyType == GROUP_KEY
                            ? coordinators.find(request.context(), Fields.groupOfOffsets(key))
                            : transactionCoordinators.apply(request.context(), key);
        } catch (RejectedException rejection) {
            return failed(key, GroupErrors.of(rejection), rejection.getMessage());
        }
        String listener = request.connection().listenerName();
        return broker.endpoint(listener)
                .map(endpoint ->
                        new Coordinator()
                                .setKey(key)
                                .setErrorMessage(null)
                                .setNodeId(broker.id())
                                .setHost(endpoint.host())
                                .setPort(endpoint.port()))
                .orElseGet(() ->
                        failed(
                                key,
                                Errors.COORDINATOR_NOT_AVAILABLE,
                                "Broker " + broker.id() + " has no listener " + listener + "."));
    }

    private static Coordinator failed(String key, Errors error, String message) {
        return new Coordinator()
                .setKey(key)
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setNodeId(-1)
                .setHost("")
                .setPort(-1);
    }
}
