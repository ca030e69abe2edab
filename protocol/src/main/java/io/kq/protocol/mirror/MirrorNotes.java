package io.kq.protocol.mirror;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.mirror.MirrorNote.Kind;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.scram.ScramMechanism;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The stored keys and values of {@linkplain MirrorNote notes}.
 *
 * <p>Released versions have written these texts to the metadata and to backups, so none may change.
 * A changed key would orphan its note: a mirror would, for example, no longer delete an ACL that
 * the source revokes. Some keys read like sentences, but messages must not be built from them.
 */
public final class MirrorNotes {

    /** The name of a note whose value has the type {@code V}. */
    public record Key<V>(Kind kind, String text, Format<V> format) {
        public MirrorNote note(String mirror, V value) {
            return new MirrorNote(mirror, kind, text, format.write().apply(value));
        }

        public MirrorNote removal(String mirror) {
            return MirrorNote.removal(mirror, kind, text);
        }

        public V parse(String value) {
            return format.read().apply(value);
        }
    }

    /** How a value is stored. The empty text is reserved for removals. */
    public record Format<V>(Function<V, String> write, Function<String, V> read) {}

    /** What a partition lacked at its failover. */
    public record Loss(long sourceEndOffset, long lagMillis, String detail) {}

    /** How an entry, such as an ACL, has come to follow the source. */
    public enum Origin {
        /** Either way. The only value below {@code metadata.version} 10. */
        UNKNOWN("true"),
        /** The mirror has created it. */
        CREATED("created"),
        /** It was here before. */
        ADOPTED("adopted");

        private final String text;

        Origin(String text) {
            this.text = text;
        }

        private static Origin parse(String text) {
            return Stream.of(values())
                    .filter(one -> one.text.equals(text))
                    .findAny()
                    .orElse(UNKNOWN);
        }
    }

    private static final String ACCEPTED_PREFIX = "Accepted ";

    private static final int LOSS_LENGTH_MAX = 1_000;

    private static final Format<Boolean> FLAG = new Format<>(set -> set ? "true" : "", any -> true);
    private static final Format<Origin> ORIGIN = new Format<>(one -> one.text, Origin::parse);
    private static final Format<String> TEXT = new Format<>(text -> text, text -> text);
    private static final Format<Long> NUMBER = new Format<>(String::valueOf, Long::valueOf);
    private static final Format<Loss> LOSS =
            new Format<>(MirrorNotes::formatLoss, MirrorNotes::parseLoss);
    private static final Format<List<String>> LIST =
            new Format<>(values -> String.join(";", values), text -> List.of(text.split(";", -1)));

    /** The mirror has put the schema registry in IMPORT mode. */
    public static final Key<Boolean> REGISTRY_IMPORTING = flag(Kind.REGISTRY, "mode");

    /** The registry had no schemas before that. */
    public static final Key<Boolean> REGISTRY_WAS_EMPTY = flag(Kind.REGISTRY, "empty");

    /** A reverse has handed the registry's subjects to the source. */
    public static final Key<Boolean> REGISTRY_REVERSED = flag(Kind.REGISTRY, "reversed");

    /** The registry also has the versions of another source. */
    public static final Key<Boolean> REGISTRY_SHARED = flag(Kind.REGISTRY, "shared");

    /** The source's registry has not been read since a failover. */
    public static final Key<Boolean> LATE_SCHEMAS = flag(Kind.LATE_SCHEMAS, "registry");

    /** Tells a {@link #sourceStart} from the other notes of its kind. */
    public static final String SOURCE_START_SUFFIX = " log.start.offset";

    private MirrorNotes() {}

    /** The ACL follows the source. */
    public static Key<Origin> acl(AclBinding acl) {
        return entry(
                Kind.ACL,
                String.format(
                        Locale.ROOT,
                        "The ACL %s %s:%s %s on %s %s '%s' from %s",
                        acl.permission().name(),
                        acl.principal().type(),
                        acl.principal().name(),
                        acl.operation().name(),
                        acl.pattern().name(),
                        acl.type().name(),
                        acl.name(),
                        acl.host()));
    }

    /** The membership follows the source. */
    public static Key<Origin> membership(UserMembership one) {
        return entry(
                Kind.ACL,
                "The membership of user '" + one.user() + "' in group '" + one.group() + "'");
    }

    /** The quota follows the source. */
    public static Key<Origin> quota(QuotaEntity entity, String name) {
        String user = entity.user().map(one -> quotaPart("user-principal", one)).orElse("");
        String client = entity.clientId().map(one -> quotaPart("client-id", one)).orElse("");
        String separator = user.isEmpty() || client.isEmpty() ? "" : ", ";
        String ip = entity.ip().map(one -> quotaPart("ip", one)).orElse("");
        return entry(Kind.QUOTA, "The quota " + name + " of " + user + separator + client + ip);
    }

    /** The group's config follows the source. */
    public static Key<Origin> groupConfig(String group, String name) {
        return entry(Kind.GROUP_CONFIG, "The config " + name + " of group '" + group + "'");
    }

    /** The user is deleted with the source's. Its passwords are not copied. */
    public static Key<Origin> user(String user) {
        return entry(Kind.USER, "User '" + user + "'");
    }

    /** The credential is deleted with the source's. Its password is not copied. */
    public static Key<Origin> mechanism(String user, ScramMechanism mechanism) {
        return entry(
                Kind.USER, "The mechanism " + mechanism.saslName() + " of user '" + user + "'");
    }

    /** The credential follows the source, including its password. */
    public static Key<Origin> credential(String user, ScramMechanism mechanism) {
        return entry(
                Kind.USER, "The " + mechanism.saslName() + " credential of user '" + user + "'");
    }

    /**
     * The operator has accepted a difference in access. Needs {@code metadata.version} 10. It has
     * an older kind, because released clients parse the notes in a backup.
     */
    public static Key<Boolean> accepted(String name) {
        return flag(Kind.ACL, ACCEPTED_PREFIX + name);
    }

    /** The reverse of {@link #accepted}; empty for another key of its kind. */
    public static Optional<String> acceptedName(String key) {
        return key.startsWith(ACCEPTED_PREFIX)
                ? Optional.of(key.substring(ACCEPTED_PREFIX.length()))
                : Optional.empty();
    }

    /** A promotion has fenced the topic on the source. */
    public static Key<Boolean> fence(String topic) {
        return flag(Kind.FENCE, topic);
    }

    /** A topic of this name has had its cutover. */
    public static Key<Boolean> cutover(String topic) {
        return flag(Kind.CUTOVER, topic);
    }

    /** The source's topic has partitions without a copy. */
    public static Key<Boolean> uncopied(String topic) {
        return flag(Kind.UNCOPIED, topic);
    }

    /** A difference that the last comparison found. Each comparison replaces all of them. */
    public static Key<Boolean> deviation(String description) {
        return flag(Kind.DEVIATION, description);
    }

    /** The copy has matched the source's log. */
    public static Key<Boolean> matched(TopicIdPartition partition) {
        return flag(Kind.MATCHED, text(partition));
    }

    /** Why the partition is stopped. */
    public static Key<String> stop(TopicIdPartition partition) {
        return new Key<>(Kind.STOP, text(partition), TEXT);
    }

    /** Which records the source deleted before they were copied. */
    public static Key<String> gap(TopicPartition partition) {
        return new Key<>(Kind.GAP, text(partition), TEXT);
    }

    public static Key<Loss> loss(TopicPartition partition) {
        return new Key<>(Kind.LOSS, text(partition), LOSS);
    }

    /** The offset below which the copy may be compacted. */
    public static Key<Long> compactable(TopicIdPartition partition) {
        return new Key<>(Kind.COMPACTABLE, text(partition), NUMBER);
    }

    /** The source's last value of a retention config. */
    public static Key<Long> retention(String topic, String config) {
        return new Key<>(Kind.RETENTION, topic + " " + config, NUMBER);
    }

    /** The source's log start offset. Version 0.5.0 keeps this note, and ignores it. */
    public static Key<Long> sourceStart(TopicIdPartition partition) {
        return new Key<>(Kind.RETENTION, text(partition) + SOURCE_START_SUFFIX, NUMBER);
    }

    /**
     * The values of the cleanup configs under which a topic that has failed over is not cleaned.
     */
    public static Key<List<String>> failoverHold(UUID topicId) {
        return new Key<>(Kind.FAILOVER_HOLD, topicId.toString(), LIST);
    }

    private static Key<Origin> entry(Kind kind, String text) {
        return new Key<>(kind, text, ORIGIN);
    }

    private static Key<Boolean> flag(Kind kind, String text) {
        return new Key<>(kind, text, FLAG);
    }

    private static String text(TopicIdPartition partition) {
        return partition.topicId() + "-" + partition.partition();
    }

    private static String text(TopicPartition partition) {
        return partition.topic() + "-" + partition.partition();
    }

    private static String quotaPart(String part, String name) {
        return name.equals(QuotaEntity.DEFAULT) ? "the default " + part : part + " '" + name + "'";
    }

    private static String formatLoss(Loss loss) {
        String value = loss.sourceEndOffset() + " " + loss.lagMillis() + " " + loss.detail();
        return value.substring(0, Math.min(value.length(), LOSS_LENGTH_MAX));
    }

    private static Loss parseLoss(String value) {
        String[] fields = value.split(" ", 3);
        return new Loss(Long.parseLong(fields[0]), Long.parseLong(fields[1]), fields[2]);
    }
}
