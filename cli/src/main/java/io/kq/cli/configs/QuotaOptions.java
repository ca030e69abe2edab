package io.kq.cli.configs;

import io.kq.cli.configs.QuotaChoice.Part;
import io.kq.protocol.quota.QuotaEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whose quotas, in Kafka's short form. */
final class QuotaOptions {

    @Option(
            names = "--user",
            paramLabel = "U",
            description = "The same as --entity-type users --entity-name U.")
    @Nullable String user;

    @Option(names = "--user-defaults", description = "The default quota for users.")
    boolean eachUser;

    @Option(
            names = "--client",
            paramLabel = "C",
            description = "The same as --entity-type clients --entity-name C.")
    @Nullable String clientId;

    @Option(names = "--client-defaults", description = "The default quota for client ids.")
    boolean eachClientId;

    /** Empty: none of them was used. */
    Optional<QuotaChoice> choice() {
        List<Part> parts = new ArrayList<>();
        add(true, user, eachUser, parts);
        add(false, clientId, eachClientId, parts);
        return parts.isEmpty() ? Optional.empty() : Optional.of(new QuotaChoice(parts));
    }

    private static void add(boolean isUser, @Nullable String name, boolean each, List<Part> parts) {
        if (name != null) {
            parts.add(new Part(isUser, name));
        }
        if (each) {
            parts.add(new Part(isUser, QuotaEntity.DEFAULT));
        }
    }
}
