package io.kq.cli.consume;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.client.ClientProperties;
import io.kq.client.ConsumerConfig;
import io.kq.client.ConsumerConfig.Reset;
import io.kq.client.KqConsumer.Position;
import io.kq.client.group.GroupConfig;
import io.kq.client.properties.ClientRole;
import io.kq.client.share.ShareConfig;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Kafka's consumer settings as kq's. */
public final class ConsumerProperties {

    static final String ISOLATION = "isolation.level";
    private static final String GROUP = "group.id";

    private final ClientProperties properties;

    private ConsumerProperties(ClientProperties properties) {
        this.properties = properties;
    }

    /** Checks the session's. */
    static ConsumerProperties of(Session session) {
        ClientProperties properties = session.properties(ClientRole.CONSUMER);
        warnOfIgnored(session, "key.deserializer", "value.deserializer");
        return new ConsumerProperties(properties);
    }

    private static void warnOfIgnored(Session session, String... keys) {
        Stream.of(keys)
                .filter(session.settings().properties().values()::has)
                .forEach(key ->
                        session.notice("WARNING: '" + key + "' has no effect in this command."));
    }

    /**
     * Checks and translates the session's, for a command that is no member of a group.
     *
     * @param reset what follows when a position no longer exists, unless the settings say it
     */
    public static ConsumerConfig config(Session session, Reset reset) {
        ConsumerProperties known = of(session);
        warnOfIgnored(session, GROUP);
        return known.config(reset);
    }

    /** How records are fetched. */
    ConsumerConfig config(Reset reset) {
        return properties.consumer(reset);
    }

    /**
     * The group to be a member of, by the option or by {@code group.id}.
     *
     * @param typed the option
     */
    Optional<GroupConfig> group(@Nullable String typed) {
        if (typed == null) {
            return properties.group();
        }
        return Optional.of(properties.group(checkedGroup(typed)));
    }

    /** The settings of a member of the share group that the option or {@code group.id} names. */
    static ShareConfig share(Session session, @Nullable String typed, String topic) {
        ClientProperties properties = session.properties(ClientRole.SHARE_CONSUMER);
        warnOfIgnored(session, "key.deserializer", "value.deserializer");
        String group =
                typed == null
                        ? properties.get(GROUP).orElse(ShareOptions.DEFAULT_GROUP)
                        : new ConsumerProperties(properties).checkedGroup(typed);
        ShareConfig config = properties.share(group, Set.of(topic));
        // A slow reader of standard output must not use up the deliveries of records that wait.
        return config.withAutoRenew(config.pollInterval());
    }

    private String checkedGroup(String typed) {
        String set = properties.get(GROUP).orElse(typed);
        if (!set.equals(typed)) {
            throw CommandFailure.usage(
                    "--group '" + typed + "' conflicts with group.id '" + set + "'");
        }
        if (typed.isEmpty()) {
            throw CommandFailure.usage("--group must not be empty");
        }
        return typed;
    }

    /** Kafka refuses the same. */
    void requireNoOtherStart() {
        if (config(Reset.EARLIEST).reset() != Reset.EARLIEST) {
            throw CommandFailure.usage(
                    "--from-beginning conflicts with auto.offset.reset="
                            + properties.get("auto.offset.reset").orElse(""));
        }
    }

    /** Where reading starts if no option says it: at the end, unless the settings differ. */
    static Position start(Session session) {
        return session.settings().properties().consumer(Reset.LATEST).reset() == Reset.EARLIEST
                ? Position.EARLIEST
                : Position.LATEST;
    }
}
