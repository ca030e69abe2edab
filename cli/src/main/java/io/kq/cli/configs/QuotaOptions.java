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

    @Option(
            names = "--ip",
            paramLabel = "A",
            description = "The same as --entity-type ips --entity-name A.")
    @Nullable String ip;

    @Option(names = "--ip-defaults", description = "The default quota for IP addresses.")
    boolean eachIp;

    /** Empty: none of them was used. */
    Optional<QuotaChoice> choice() {
        List<Part> parts = new ArrayList<>();
        add(QuotaChoice.Type.USER, user, eachUser, parts);
        add(QuotaChoice.Type.CLIENT_ID, clientId, eachClientId, parts);
        add(QuotaChoice.Type.IP, ip, eachIp, parts);
        return parts.isEmpty() ? Optional.empty() : Optional.of(new QuotaChoice(parts));
    }

    private static void add(
            QuotaChoice.Type type, @Nullable String name, boolean each, List<Part> parts) {
        if (name != null) {
            parts.add(new Part(type, name));
        }
        if (each) {
            parts.add(new Part(type, QuotaEntity.DEFAULT));
        }
    }
}
