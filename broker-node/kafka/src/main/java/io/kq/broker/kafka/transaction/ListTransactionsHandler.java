package io.kq.broker.kafka.transaction;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.group.Fields;
import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.transaction.TransactionAdmin;
import io.kq.broker.request.transaction.TransactionLimits;
import io.kq.kafka.shaded.common.errors.RetriableException;
import io.kq.kafka.shaded.common.message.ListTransactionsRequestData;
import io.kq.kafka.shaded.common.message.ListTransactionsResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.transaction.TransactionState;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** ListTransactions. A client asks every broker, and each reports its own shards. */
final class ListTransactionsHandler implements ApiHandler<ListTransactionsRequestData> {

    private final TransactionAdmin admin;

    ListTransactionsHandler(TransactionAdmin admin) {
        this.admin = admin;
    }

    @Override
    public ServedApi<ListTransactionsRequestData> api() {
        return ServedApi.of(
                ApiKeys.LIST_TRANSACTIONS,
                ListTransactionsRequestData.class,
                0,
                2,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ListTransactionsRequestData> request) {
        ListTransactionsRequestData body = request.body();

        Set<TransactionState> states = EnumSet.noneOf(TransactionState.class);
        ListTransactionsResponseData response = new ListTransactionsResponseData();
        for (String name : body.stateFilters()) {
            StateNames.parse(name).ifPresent(states::add);
            if (!StateNames.isKafkas(name)) {
                response.unknownStateFilters().add(name);
            }
        }
        if (states.isEmpty() && !body.stateFilters().isEmpty()) {
            return Reply.of(response).now();
        }
        TransactionAdmin.Filter filter =
                new TransactionAdmin.Filter(
                        states,
                        new HashSet<>(body.producerIdFilters()),
                        Optional.of(Duration.ofMillis(body.durationFilter()))
                                .filter(age -> !age.isNegative()),
                        Fields.orEmpty(body.transactionalIdPattern()));
        return admin.listOwn(request.context(), request.connection().listenerName(), filter)
                .thenApply(all ->
                        Reply.of(
                                response.setTransactionStates(
                                        all.stream()
                                                .map(ListTransactionsHandler::entry)
                                                .toList())));
    }

    private static ListTransactionsResponseData.TransactionState entry(
            TransactionAdmin.Listed listed) {
        return new ListTransactionsResponseData.TransactionState()
                .setTransactionalId(listed.id())
                .setProducerId(listed.status().producer().id())
                .setTransactionState(StateNames.of(listed.status().state()));
    }

    @Override
    public Reply rejected(
            KafkaRequest<ListTransactionsRequestData> request, RejectedException rejection) {
        Errors error = ErrorMapping.COORDINATOR.of(rejection);
        if (TransactionLimits.ID_PATTERN.equals(rejection.metadata().get(GroupLimits.FIELD))) {
            error = Errors.INVALID_REGULAR_EXPRESSION;
        } else if (error.exception() instanceof RetriableException) {
            // The only error of this API that Kafka's admin client retries.
            error = Errors.COORDINATOR_LOAD_IN_PROGRESS;
        }
        return request.errorReply(error, rejection.getMessage());
    }
}
