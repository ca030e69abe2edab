package io.kq.broker.kafka.security;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.Batches;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.kafka.shaded.common.message.AlterUserScramCredentialsRequestData;
import io.kq.kafka.shaded.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import io.kq.kafka.shaded.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import io.kq.kafka.shaded.common.message.AlterUserScramCredentialsResponseData;
import io.kq.kafka.shaded.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** AlterUserScramCredentials (KIP-554). Each user changes atomically and has its own result. */
record AlterUserScramCredentialsHandler(SecurityAdmin admin)
        implements ApiHandler<AlterUserScramCredentialsRequestData> {

    /** What a request changes for one user. */
    private static final class UserChanges {

        private final Map<ScramMechanism, Optional<ScramCredential>> byMechanism =
                new EnumMap<>(ScramMechanism.class);

        /** Null: all changes are well-formed. */
        private @Nullable Outcome problem;

        void add(
                byte mechanismCode,
                Function<ScramMechanism, Optional<ScramCredential>> credential) {
            ScramMechanism mechanism = ScramCodes.mechanism(mechanismCode).orElse(null);
            try {
                if (mechanism == null) {
                    problem =
                            new Outcome(
                                    Errors.UNSUPPORTED_SASL_MECHANISM,
                                    "The mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512.");
                } else if (byMechanism.put(mechanism, credential.apply(mechanism)) != null) {
                    problem =
                            new Outcome(
                                    Errors.DUPLICATE_RESOURCE,
                                    "The user's "
                                            + mechanism.saslName()
                                            + " credential is specified twice.");
                }
            } catch (IllegalArgumentException e) {
                problem = new Outcome(Errors.UNACCEPTABLE_CREDENTIAL, e.getMessage());
            }
        }
    }

    @Override
    public ServedApi<AlterUserScramCredentialsRequestData> api() {
        return ServedApi.of(
                ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                AlterUserScramCredentialsRequestData.class,
                0,
                0,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(
            KafkaRequest<AlterUserScramCredentialsRequestData> request) {
        request.context().require(Operation.ALTER_USERS);
        AlterUserScramCredentialsRequestData body = request.body();
        ItemLimit.ENTITIES.check(body.deletions().size() + body.upsertions().size());
        Map<String, UserChanges> users = new LinkedHashMap<>();
        for (ScramCredentialDeletion deletion : body.deletions()) {
            users.computeIfAbsent(deletion.name(), name -> new UserChanges())
                    .add(deletion.mechanism(), mechanism -> Optional.empty());
        }
        for (ScramCredentialUpsertion upsertion : body.upsertions()) {
            users.computeIfAbsent(upsertion.name(), name -> new UserChanges())
                    .add(
                            upsertion.mechanism(),
                            mechanism ->
                                    Optional.of(
                                            ScramCredential.ofSaltedPassword(
                                                    mechanism,
                                                    upsertion.iterations(),
                                                    upsertion.salt(),
                                                    upsertion.saltedPassword())));
        }
        List<CompletableFuture<AlterUserScramCredentialsResult>> results = new ArrayList<>();
        users.forEach((user, changes) ->
                results.add(
                        alter(request.context(), user, changes)
                                .thenApply(outcome -> result(user, outcome))));
        return Batches.all(results)
                .thenApply(all ->
                        Reply.of(new AlterUserScramCredentialsResponseData().setResults(all)));
    }

    private CompletableFuture<Outcome> alter(
            RequestContext context, String user, UserChanges changes) {
        if (changes.problem != null) {
            return CompletableFuture.completedFuture(changes.problem);
        }
        return Outcome.of(
                admin.users()
                        .alter(
                                context,
                                admin.changes().newRequestId(),
                                new AlterScramCredentials(user, changes.byMechanism, false)));
    }

    private static AlterUserScramCredentialsResult result(String user, Outcome outcome) {
        return new AlterUserScramCredentialsResult()
                .setUser(user)
                .setErrorCode(outcome.code())
                .setErrorMessage(outcome.message());
    }
}
