package io.kq.cli.configs;

import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.cli.shell.TextTable;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.quota.QuotaKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** {@code --describe} of quotas: those of whom was asked for, in Kafka's lines. */
final class QuotaListing {

    private final Session session;

    QuotaListing(Session session) {
        this.session = session;
    }

    void print(QuotaChoice choice) {
        List<Quota> quotas =
                session.await(session.admin().listQuotas()).stream()
                        .filter(quota ->
                                session.isKafkaTool()
                                        ? choice.fitsExactly(quota.entity())
                                        : choice.fits(quota.entity()))
                        .toList();
        ScramListing scram = ScramListing.of(session, choice);
        Terminal terminal = session.terminal();
        switch (session.format()) {
            case JSON -> {
                JsonText json = session.markStale(new JsonText().beginObject());
                json.name("quotas").array(quotas, quota -> write(json, quota));
                scram.write(json);
                terminal.println(json.endObject().toString());
            }
            case JSONL ->
                    quotas.forEach(quota -> {
                        JsonText json = new JsonText();
                        write(json, quota);
                        terminal.println(json.toString());
                    });
            case NAME -> quotas.stream().map(Quota::name).distinct().forEach(terminal::println);
            case TABLE -> {
                lines(quotas).forEach(terminal::println);
                scram.lines().forEach(terminal::println);
            }
            case WIDE -> table(quotas).print(terminal);
        }
        if (quotas.isEmpty() && scram.credentials().isEmpty()) {
            session.notice("No quotas.");
        }
    }

    private String pair(Quota quota) {
        return quota.name()
                + "="
                + (session.isKafkaTool() ? Double.toString(quota.value()) : quota.valueText());
    }

    private List<String> lines(List<Quota> quotas) {
        Map<QuotaEntity, List<Quota>> byEntity = new TreeMap<>();
        quotas.forEach(quota ->
                byEntity.computeIfAbsent(quota.entity(), e -> new ArrayList<>()).add(quota));
        return byEntity.entrySet().stream()
                .map(of ->
                        of.getValue().stream()
                                .map(this::pair)
                                .collect(
                                        Collectors.joining(
                                                ", ",
                                                "Quota configs for " + of.getKey() + " are ",
                                                "")))
                .toList();
    }

    private static TextTable table(List<Quota> quotas) {
        if (quotas.stream().anyMatch(quota -> quota.entity().ip().isPresent())) {
            TextTable table = new TextTable("IP", "QUOTA", "VALUE");
            quotas.forEach(
                    quota -> table.row(cell(quota.entity().ip()), quota.name(), quota.valueText()));
            return table;
        }
        boolean bytes = quotas.stream().map(Quota::name).allMatch(QuotaKind::isByteRate);
        TextTable table = new TextTable("USER", "CLIENT-ID", "QUOTA", bytes ? "BYTES/S" : "VALUE");
        quotas.forEach(quota ->
                table.row(
                        cell(quota.entity().user()),
                        cell(quota.entity().clientId()),
                        quota.name(),
                        quota.valueText()));
        return table;
    }

    private static String cell(Optional<String> part) {
        return part.map(name -> name.equals(QuotaEntity.DEFAULT) ? "<default>" : name).orElse("-");
    }

    private static void write(JsonText json, Quota quota) {
        json.beginObject().name("entity");
        write(json, quota.entity());
        json.name("name").value(quota.name());
        write(json.name("value"), quota.value());
        json.endObject();
    }

    static void write(JsonText json, double value) {
        if (Quota.isWhole(value)) {
            json.value((long) value);
        } else {
            json.value(value);
        }
    }

    /** An empty name is the default, null is any: as on the wire. */
    static void write(JsonText json, QuotaEntity entity) {
        json.beginObject();
        json.name("user").value(entity.user().orElse(null));
        json.name("clientId").value(entity.clientId().orElse(null));
        entity.ip().ifPresent(ip -> json.name("ip").value(ip));
        json.endObject();
    }
}
