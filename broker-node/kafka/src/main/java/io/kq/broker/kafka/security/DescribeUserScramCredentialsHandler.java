package io.kq.broker.kafka.security;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.kafka.shaded.common.message.DescribeUserScramCredentialsRequestData;
import io.kq.kafka.shaded.common.message.DescribeUserScramCredentialsRequestData.UserName;
import io.kq.kafka.shaded.common.message.DescribeUserScramCredentialsResponseData;
import io.kq.kafka.shaded.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import io.kq.kafka.shaded.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.RejectedException;
import io.kq.protocol.scram.ScramCredentialInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** DescribeUserScramCredentials (KIP-554): the named users, or all if none is named. */
record DescribeUserScramCredentialsHandler(SecurityAdmin admin)
        implements ApiHandler<DescribeUserScramCredentialsRequestData> {

    @Override
    public ServedApi<DescribeUserScramCredentialsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                DescribeUserScramCredentialsRequestData.class,
                0,
                0,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(
            KafkaRequest<DescribeUserScramCredentialsRequestData> request) {
        RequestContext context = request.context();
        List<UserName> named = request.body().users();
        DescribeUserScramCredentialsResponseData response =
                new DescribeUserScramCredentialsResponseData().setErrorMessage(null);
        if (named == null || named.isEmpty()) {
            admin.users()
                    .list(context, "")
                    .forEach(credentials ->
                            response.results().add(result(credentials.get(0).user(), credentials)));
            return Reply.of(response).now();
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        named.forEach(user -> counts.merge(user.name(), 1, Integer::sum));
        counts.forEach((user, count) -> {
            List<ScramCredentialInfo> credentials = admin.users().describe(context, user);
            response.results()
                    .add(
                            count == 1
                                    ? result(user, credentials)
                                    : failure(
                                            user,
                                            Errors.DUPLICATE_RESOURCE,
                                            "The user is specified twice."));
        });
        return Reply.of(response).now();
    }

    /** Only the error of the whole request is needed, whichever users it names. */
    @Override
    public Reply rejected(
            KafkaRequest<DescribeUserScramCredentialsRequestData> request,
            RejectedException rejection) {
        Outcome outcome = Outcome.of(rejection);
        return Reply.of(
                new DescribeUserScramCredentialsResponseData()
                        .setErrorCode(outcome.code())
                        .setErrorMessage(outcome.message()));
    }

    private static DescribeUserScramCredentialsResult result(
            String user, List<ScramCredentialInfo> credentials) {
        if (credentials.isEmpty()) {
            return failure(user, Errors.RESOURCE_NOT_FOUND, "The user has no SCRAM credential.");
        }
        return new DescribeUserScramCredentialsResult()
                .setUser(user)
                .setErrorMessage(null)
                .setCredentialInfos(
                        credentials.stream()
                                .map(one ->
                                        new CredentialInfo()
                                                .setMechanism(ScramCodes.code(one.mechanism()))
                                                .setIterations(one.iterations()))
                                .toList());
    }

    private static DescribeUserScramCredentialsResult failure(
            String user, Errors error, String message) {
        return new DescribeUserScramCredentialsResult()
                .setUser(user)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
