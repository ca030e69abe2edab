package io.kq.cli.configs;

import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.scram.ScramCredentialInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The SCRAM credentials that {@code --describe} shows beside the quotas of users. */
record ScramListing(List<ScramCredentialInfo> credentials) {

    /** Quotas need another permission and no upgrade, and are shown without the credentials. */
    private static final Set<ErrorCode> UNAVAILABLE =
            Set.of(ErrorCode.PERMISSION_DENIED, ErrorCode.UNSUPPORTED);

    static ScramListing of(Session session, QuotaChoice choice) {
        if (!choice.parts().stream().allMatch(QuotaChoice.Part::isUser)) {
            return new ScramListing(List.of());
        }
        try {
            return new ScramListing(
                    session.await(session.admin().listScramCredentials()).stream()
                            .filter(one ->
                                    choice.fits(
                                            new QuotaEntity(
                                                    Optional.of(one.user()), Optional.empty())))
                            .toList());
        } catch (RejectedException e) {
            if (!UNAVAILABLE.contains(e.code())) {
                throw e;
            }
            session.notice("SCRAM credentials are not shown: " + e.getMessage());
            return new ScramListing(List.of());
        }
    }

    /** One line for each user, as Kafka's tool prints it. */
    List<String> lines() {
        Map<String, List<String>> byUser = new LinkedHashMap<>();
        for (ScramCredentialInfo one : credentials) {
            byUser.computeIfAbsent(one.user(), user -> new ArrayList<>())
                    .add(one.mechanism().saslName() + "=iterations=" + one.iterations());
        }
        return byUser.entrySet().stream()
                .map(user ->
                        "SCRAM credential configs for user-principal '"
                                + user.getKey()
                                + "' are "
                                + String.join(", ", user.getValue()))
                .toList();
    }

    /** Adds a member to the open object, if there are any credentials. */
    void write(JsonText json) {
        if (!credentials.isEmpty()) {
            json.name("scramCredentials")
                    .array(
                            credentials,
                            one -> {
                                json.beginObject().name("user").value(one.user());
                                json.name("mechanism").value(one.mechanism().saslName());
                                json.name("iterations").value(one.iterations());
                                json.endObject();
                            });
        }
    }
}
