package io.kq.broker.config;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes docs/reference/config.md. A test holds the file equal to this. */
public final class ConfigReference {

    /** A setting belongs to the last section whose pattern matches the start of its name. */
    private enum Section {
        NODE("Node and quorum", ""),
        LISTENERS(
                "Listeners", ".*listener|kafka|socket|connections|forward|reflection|num.network"),
        SECURITY("Security", "tls|ssl|sasl|security|auth|allow|super|connections.max.reauth"),
        LIMITS("Limits", "max|memory"),
        TOPICS(
                "Topics and logs",
                "log\\.|flush|disk|compression|producer|num.partitions|max.message|.*topics?.enable"),
        REPLICATION("Replication and balancing", ".*replica|unclean|balancer"),
        GROUPS("Groups and transactions", "group|offsets|transaction"),
        MIRRORS("Mirroring", "mirror"),
        QUEUES("Queues", "group.share|share|errors"),
        TIERS("Tiered storage", "remote|log.local|log.remote"),
        HTTP(
                "Console, registry and monitoring",
                "admin|http|console|schema|metrics|logging|log.format");

        private final String title;
        private final Pattern names;

        Section(String title, String names) {
            this.title = title;
            this.names = Pattern.compile(names);
        }

        static Section of(ConfigKey<?> key) {
            return Stream.of(values())
                    .filter(section -> section.names.matcher(key.name()).lookingAt())
                    .reduce(NODE, (earlier, later) -> later);
        }
    }

    /** The description of a setting that is nothing but a topic config's default. */
    private static final Pattern TOPIC_DEFAULT =
            Pattern.compile(
                    "The default of the topic config (`\\S+`(?:, which has no effect)?)\\.");

    private ConfigReference() {}

    /** The whole page. */
    public static String markdown() {
        return page(KeyCatalog.ALL);
    }

    private static String page(List<ConfigKey<?>> keys) {
        StringBuilder page = new StringBuilder();
        page.append(
                """
                # Node settings

                Generated from `NodeKeys`; a test keeps this page current. Settings are `key=value` lines in one
                file, `kq.properties`. The order of precedence is `--override key=value`, then the environment
                variable, then the file, then the default. The variable's name is `KQ_CONF_` followed by the key in
                upper case with `_` for `.`, for example `KQ_CONF_NODE_ID`. A node does not start with an unknown key
                or `KQ_CONF_` variable.

                Settings marked *live* can be changed at runtime, for one node or for all, and persist across
                restarts: `kq configs --alter --entity-type brokers --entity-default --add-config log.retention=3d`.
                A live value overrides all of the above; `kq configs --describe --broker 0` shows the source of each
                value.

                Settings marked *per listener* can be overridden for one listener: `listener.name.external.ssl.client.auth`, or
                `KQ_CONF_LISTENER_NAME_EXTERNAL_SSL_CLIENT_AUTH`. The value of a `secret` is never logged or returned.

                Sizes accept `B`, `KiB`, `MiB`, `GiB`, `TiB` (also `kB`, `MB`, `GB`); a plain number is bytes.
                Durations accept `ms`, `s`, `m`, `h`, `d`; a plain number is milliseconds.

                Most clusters set only `node.id`, `data.dirs`, `metadata.peers`, the listeners and their advertised
                addresses, `rack.id`, `log.retention`, and the `tls.*` files.
                """);
        for (Section section : Section.values()) {
            page.append("\n## ").append(section.title).append("\n\n");
            appendTable(
                    page,
                    keys.stream()
                            .filter(key -> Section.of(key) == section)
                            .filter(key -> !TOPIC_DEFAULT.matcher(key.doc()).matches())
                            .toList());
        }
        appendTopicDefaults(page, keys);
        return page.toString();
    }

    /** Their types, defaults and ranges stand once, in the reference of the topic configs. */
    private static void appendTopicDefaults(StringBuilder page, List<ConfigKey<?>> keys) {
        page.append(
                """

                ## Defaults of topic configs

                Each of these sets the default of a [topic config](topic-configs.md), and has that config's type, default and range.
                The defaults of retention, segment size, batch size, durability and replication are among the settings above.

                | key | topic config |
                |---|---|
                """);
        for (ConfigKey<?> key : keys) {
            Matcher doc = TOPIC_DEFAULT.matcher(key.doc());
            if (doc.matches()) {
                page.append("| `" + key.name() + "`" + mark(key) + " | " + doc.group(1) + " |\n");
            }
        }
    }

    private static void appendTable(StringBuilder page, List<ConfigKey<?>> keys) {
        page.append("| key | type | default | range | meaning |\n|---|---|---|---|---|\n");
        for (ConfigKey<?> key : keys) {
            String byDefault =
                    key.defaultNote().isEmpty() ? "`" + key.defaultText() + "`" : key.defaultNote();
            page.append(
                    String.format(
                            Locale.ROOT,
                            "| `%s`%s | %s | %s | %s | %s |\n",
                            key.name(),
                            mark(key),
                            key.type().name(),
                            byDefault,
                            key.type().range(),
                            key.doc()));
        }
    }

    private static String mark(ConfigKey<?> key) {
        if (SecurityKeys.PER_LISTENER.contains(key)) {
            return " *per listener*";
        }
        return KeyCatalog.LIVE.contains(key) ? " *live*" : "";
    }
}
