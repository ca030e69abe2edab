package io.kq.cli.configs;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.Quantity;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code --alter} of quotas: all changes or none. */
final class QuotaAlteration {

    private final Session session;
    private final ChangeOptions options;

    QuotaAlteration(Session session, ChangeOptions options) {
        this.session = session;
        this.options = options;
    }

    /** Changes the quotas of {@code entity}. Kafka's tool reports only its {@code firstPart}. */
    void run(QuotaEntity entity, QuotaEntity firstPart) {
        Map<String, Optional<Double>> changes = new TreeMap<>();
        options.all().forEach((name, text) -> changes.put(name, text.map(t -> rate(name, t))));
        try {
            session.await(session.admin().alterQuotaValues(entity, changes, options.dryRun));
        } catch (RejectedException e) {
            throw e.code() == ErrorCode.UNKNOWN_CONFIG
                    ? CommandFailure.from(e)
                            .next("kq configs --help (shows examples), or correct the name")
                    : Explanation.of(e);
        }
        switch (session.format()) {
            case JSON, JSONL -> session.terminal().println(json(entity, changes));
            case NAME -> changes.keySet().forEach(session.terminal()::println);
            case TABLE, WIDE -> {
                if (!options.dryRun) {
                    session.terminal().println(done(session.isKafkaTool() ? firstPart : entity));
                }
            }
        }
        if (options.dryRun) {
            session.notice("Dry run: nothing changed. Omit --dry-run to apply.");
        }
    }

    /** Kafka takes numbers with a fraction, and writes whole ones as {@code 1024.0}. */
    private static double rate(String name, String text) {
        if (!QuotaKind.isByteRate(name) && QuotaKind.find(name).isPresent()) {
            return decimal(QuotaKind.require(name), text);
        }
        try {
            return (double) Quantity.bytes(text.replaceFirst("\\.0+$", ""));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(name + "=" + text + ": " + e.getMessage());
        }
    }

    private static double decimal(QuotaKind kind, String text) {
        try {
            return new BigDecimal(text.strip()).doubleValue();
        } catch (NumberFormatException e) {
            throw CommandFailure.usage(
                    kind.key() + "=" + text + ": the value is a number, in " + kind.unit());
        }
    }

    private static String done(QuotaEntity entity) {
        if (entity.ip().isPresent()) {
            return entity.ip().get().equals(QuotaEntity.DEFAULT)
                    ? "Completed updating default config for ips in the cluster."
                    : "Completed updating config for ip " + entity.ip().get() + ".";
        }
        boolean ofBoth = entity.user().isPresent() && entity.clientId().isPresent();
        boolean byName =
                Stream.of(entity.user(), entity.clientId())
                        .flatMap(Optional::stream)
                        .noneMatch(QuotaEntity.DEFAULT::equals);
        if (!ofBoth && !byName) {
            return "Completed updating default config for "
                    + (entity.user().isPresent() ? "users" : "clients")
                    + " in the cluster.";
        }
        return Stream.of(
                        entity.user().map(name -> "user " + orDefault(name)),
                        entity.clientId().map(name -> "client " + orDefault(name)))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", ", "Completed updating config for ", "."));
    }

    private static String orDefault(String name) {
        return name.equals(QuotaEntity.DEFAULT) ? "<default>" : name;
    }

    private String json(QuotaEntity entity, Map<String, Optional<Double>> changes) {
        JsonText json = new JsonText();
        json.beginObject().name("entity");
        QuotaListing.write(json, entity);
        json.name("changes")
                .array(
                        changes.entrySet(),
                        change -> {
                            json.beginObject().name("name").value(change.getKey()).name("value");
                            change.getValue()
                                    .ifPresentOrElse(
                                            value -> QuotaListing.write(json, value),
                                            () -> json.value((String) null));
                            json.endObject();
                        });
        json.name("changed").value(!options.dryRun);
        return json.endObject().toString();
    }
}
