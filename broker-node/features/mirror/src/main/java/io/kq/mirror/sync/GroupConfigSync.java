package io.kq.mirror.sync;

import static java.util.Objects.requireNonNull;

import io.kq.broker.config.GroupConfig;
import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.broker.share.codec.DeadLetterAuthor;
import io.kq.metadata.image.GroupConfigsImage;
import io.kq.mirror.source.SourceAdmin;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows the configs of the source's groups. */
record GroupConfigSync(Round round, Takeover takeover) {

    /**
     * A dead letter holds only what the user who chose its topic may read. The source does not tell
     * who that was, so this user stands in.
     */
    private static final AclClient AUTHOR =
            new AclClient(Principal.parse("User:kq-mirror"), "", false);

    private static final String DEAD_LETTER_TOPIC = GroupConfig.DEAD_LETTER_TOPIC.key();

    private record ConfigKey(String group, String name) {}

    void sync() {
        Map<ConfigKey, String> source = new HashMap<>();
        Map<ConfigKey, String> local = new HashMap<>();
        GroupConfigsImage image = round.target().image().groupConfigs();
        Map<String, SourceAdmin.Configs> described =
                round.source()
                        .admin()
                        .groupConfigs(
                                Names.groups(round.link().selection()),
                                image.byGroup().keySet(),
                                round.report()::differs);
        described.forEach((group, configs) -> {
            image.of(group).forEach((name, value) -> local.put(new ConfigKey(group, name), value));
            // The source never shows it.
            local.remove(new ConfigKey(group, DeadLetterAuthor.KEY));
            source.putAll(translate(group, configs));
            if (configs.own().contains(DEAD_LETTER_TOPIC) && round.local().enforcesAcls()) {
                warnOfAuthor(group, image.of(group));
            }
        });
        MirrorScope scope = MirrorScope.of(round, List.of());
        EntryType<ConfigKey, String> type =
                new EntryType<>(
                        key -> MirrorNotes.groupConfig(key.group(), key.name()),
                        key -> "The config " + key.name() + " of group '" + key.group() + "'",
                        key -> true,
                        key -> scope.conflictOfConsumerGroup(key.group()),
                        this::write);
        new OwnedEntries<>(round, type, source, local)
                .sync(key -> takeover.covers(source.containsKey(key)));
    }

    private Map<ConfigKey, String> translate(String group, SourceAdmin.Configs configs) {
        Map<ConfigKey, String> values = new HashMap<>();
        for (String name : configs.own()) {
            try {
                values.put(
                        new ConfigKey(group, name),
                        GroupConfig.require(name)
                                .normalize(requireNonNull(configs.values().get(name))));
            } catch (RejectedException e) {
                round.report()
                        .warn(
                                "Group '"
                                        + group
                                        + "' has a config that kq does not take: "
                                        + e.getMessage());
            }
        }
        return values;
    }

    private void warnOfAuthor(String group, Map<String, String> local) {
        if (!local.containsKey(DEAD_LETTER_TOPIC)
                || DeadLetterAuthor.of(local).equals(Optional.of(AUTHOR))) {
            round.report()
                    .warn(
                            "The dead letters of group '"
                                    + group
                                    + "' hold only records that "
                                    + AUTHOR.principal()
                                    + " may read, until you set its "
                                    + DEAD_LETTER_TOPIC
                                    + " again here.");
        }
    }

    private void write(ConfigKey key, Optional<String> value) {
        List<ConfigEdit> edits = new ArrayList<>();
        edits.add(
                value.map(text -> ConfigEdit.set(key.name(), text))
                        .orElse(ConfigEdit.delete(key.name())));
        boolean directsCopies =
                key.name().equals(DEAD_LETTER_TOPIC)
                        || key.name().equals(GroupConfig.DEAD_LETTER_COPY.key());
        if (directsCopies && round.local().enforcesAcls()) {
            edits.add(ConfigEdit.set(DeadLetterAuthor.KEY, DeadLetterAuthor.format(AUTHOR)));
        }
        round.local()
                .alterConfigs(new ConfigResource(ConfigResource.Type.GROUP, key.group()), edits);
    }
}
