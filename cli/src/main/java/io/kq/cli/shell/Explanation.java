package io.kq.cli.shell;

import io.kq.cli.failure.CommandFailure;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.Suggestion;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.config.TopicConfig.Effect;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns a refusal into what a person can do about it. */
public final class Explanation {

    private Explanation() {}

    /** For any command. Without a next step, the caller adds the command's own help. */
    public static CommandFailure of(RejectedException rejected) {
        CommandFailure failure = CommandFailure.from(rejected);
        return switch (rejected.code()) {
            case DEADLINE_EXCEEDED -> timedOut(rejected);
            case UNREACHABLE ->
                    String.valueOf(rejected.getMessage()).contains("the KDC")
                            ? failure.next("check that the KDC in krb5.conf is up")
                            : unreachable(rejected);
            case OFFSET_OUT_OF_RANGE -> outOfRange(failure);
            case STORAGE_FAULT -> storageFault(rejected);
            case CORRUPT_BATCH -> corrupt(rejected, failure);
            case PERMISSION_DENIED -> denied(rejected.metadata(), failure);
            case NOT_COORDINATOR -> shardUnavailable(rejected);
            case QUORUM_LOST, NOT_CONTROLLER ->
                    rejected.metadata().containsKey("shard")
                            ? shardUnavailable(rejected)
                            : quorumLost(rejected);
            default -> withNext(failure, rejected);
        };
    }

    private static CommandFailure withNext(CommandFailure failure, RejectedException rejected) {
        String step = next(rejected);
        return step.isEmpty() ? failure : failure.next(step);
    }

    private static String next(RejectedException rejected) {
        return switch (rejected.code()) {
            case MESSAGE_TOO_LARGE ->
                    "raise the topic's limit, to at most 50MiB: kq configs --alter --topic T"
                            + " --add-config max.message.bytes=50MiB";
            case TOPIC_NOT_FOUND -> "kq topics --list";
            case LIMIT_EXCEEDED -> "see docs/reference/limits.md";
            case PARTITION_NOT_FOUND -> "kq topics --describe (lists the partitions)";
            case BROKER_NOT_FOUND,
                    INSUFFICIENT_BROKERS,
                    INVALID_REPLICATION_FACTOR,
                    INVALID_REPLICA_ASSIGNMENT ->
                    "kq cluster brokers (lists the brokers)";
            case UPGRADE_NEEDED ->
                    "once all nodes run the new version: kq cluster upgrade (--dry-run shows it)";
            case TOPIC_DELETION_DISABLED ->
                    "set delete.topic.enable=true on all nodes, and restart them";
            case UPGRADE_BLOCKED ->
                    "start the node; if it will never come back, remove it with kq node unregister"
                            + " (for a partition without a leader: kq cluster health)";
            case VOTER_NOT_ELIGIBLE ->
                    "kq cluster quorum (lists the voters); kq cluster brokers (shows which are up)";
            case QUORUM_TOO_SMALL -> "restart the voters that are down first: kq cluster quorum";
            case QUORUM_CHANGE_IN_PROGRESS ->
                    "kq cluster quorum, and run the command again when that change is done";
            case QUORUM_CHANGE_FAILED ->
                    "check that the voters can reach the node's metadata.listener, then retry";
            case TOPIC_NAME_COLLISION ->
                    "choose another name, or use the existing topic: kq topics --list";
            case INVALID_CONFIG -> configDefault(rejected);
            case UNKNOWN_CONFIG -> "correct the name; valid configs: " + configs();
            case UNSUPPORTED -> "kq --help (lists the supported commands)";
            case DISK_FULL ->
                    "free disk space on the node (kq records --delete, or lower the retention);"
                            + " writes resume automatically";
            case FENCED_MEMBER_EPOCH -> "give each running consumer a unique group.instance.id";
            case UNAUTHENTICATED, TOKEN_EXPIRED -> credentials(rejected);
            case INTERNAL -> "this is a bug in kq: see the nodes' logs for details";
            default -> SchemaAdvice.next(rejected).orElseGet(() -> general(rejected));
        };
    }

    private static String credentials(RejectedException rejected) {
        String message = String.valueOf(rejected.getMessage());
        if (message.contains("Kerberos") || message.contains("sasl.kerberos.")) {
            return "check the Kerberos login in --command-config; klist shows your tickets";
        }
        return message.contains("password is wrong")
                ? "check the user name in KQ_USER and the password in KQ_PASSWORD_FILE"
                : "set KQ_TOKEN_FILE to your token file, or KQ_TLS_CERT and KQ_TLS_KEY to your"
                        + " certificate and key, or KQ_USER and KQ_PASSWORD_FILE";
    }

    private static String general(RejectedException rejected) {
        return rejected.code().retry() == ErrorCode.Retry.NEVER
                ? ""
                : "kq cluster status (shows which brokers and partitions are down)";
    }

    /**
     * Whoever led the metadata is gone, and in all the time of the call nobody took its place: that
     * is what a lost quorum looks like to those who ask.
     */
    private static CommandFailure quorumLost(RejectedException rejected) {
        String what = rejected.getMessage().replaceFirst("\\.$", "");
        return CommandFailure.from(
                        rejected, what + ": the metadata quorum appears to be unavailable.")
                .next("kq cluster quorum (shows which voters are down)")
                .next("start them; the cluster recovers once a majority of the voters is up");
    }

    /** A shard is a Raft group of its own: it can fail while the metadata quorum is healthy. */
    private static CommandFailure shardUnavailable(RejectedException rejected) {
        String what = rejected.getMessage().replaceFirst("\\.$", "");
        return CommandFailure.from(
                        rejected, what + ": the coordination shard has no leader or no majority.")
                .next("kq doctor (shows the state of the shards, and what to do)");
    }

    /** A node does not tell why: that would show its rules to those whom they keep out. */
    private static CommandFailure denied(Map<String, String> facts, CommandFailure failure) {
        failure.next(whoMayAllow(facts));
        return facts.containsKey("principal")
                ? failure.next(
                        "if an ACL denies it, remove that ACL first: kq acls --list (look for"
                                + " DENY)")
                : failure;
    }

    /** The command that an administrator would type; only the node's refusals have these facts. */
    private static String whoMayAllow(Map<String, String> facts) {
        String name = facts.getOrDefault("name", "");
        boolean isStart = name.length() > 1 && name.endsWith("*");
        if (isStart) {
            name = name.substring(0, name.length() - 1);
        }
        // Without a name, any topic would do. Hints replaces T with the one that was given.
        String resource =
                switch (facts.getOrDefault("resource_type", "")) {
                    case "TOPIC" -> name.isEmpty() ? " --topic T" : " --topic '" + name + "'";
                    case "GROUP" -> " --group '" + name + "'";
                    case "SUBJECT" -> " --subject '" + name + "'";
                    case "CLUSTER" -> " --cluster";
                    default -> "";
                };
        return resource.isEmpty()
                ? "ask the cluster administrator"
                : "an administrator can allow it: kq acls --add --allow-principal '"
                        + facts.getOrDefault("principal", "")
                        + "' --operation "
                        + facts.getOrDefault("operation", "")
                        + resource
                        + (isStart ? " --resource-pattern-type prefixed" : "");
    }

    private static String configDefault(RejectedException rejected) {
        String name = rejected.metadata().getOrDefault("name", "");
        if (name.equals(TopicConfig.REMOTE_STORAGE_ENABLE.key())) {
            // Its default can be the very value that was refused.
            return "see docs/operate/tiered-storage.md for the configs of a tiered topic";
        }
        return TopicConfig.of(name)
                .map(config -> name + "=" + config.defaultValue() + " is its default")
                .orElse("correct the value");
    }

    /** Those that do something. */
    private static String configs() {
        return Arrays.stream(TopicConfig.values())
                .filter(config -> config.effect() == Effect.APPLIED)
                .map(TopicConfig::key)
                .collect(Collectors.joining(", "));
    }

    private static CommandFailure timedOut(RejectedException rejected) {
        return CommandFailure.from(rejected, "timed out: " + rejected.getMessage())
                .next("kq cluster status, or wait longer with --request-timeout 60s");
    }

    /** The client names each address it tried, and why it did not answer. */
    private static CommandFailure unreachable(RejectedException rejected) {
        String tried =
                rejected.metadata().entrySet().stream()
                        .map(fact -> fact.getKey() + " " + fact.getValue())
                        .collect(Collectors.joining("; "));
        if (tried.isEmpty()) {
            // A node answered, and could not reach another one.
            return CommandFailure.from(rejected)
                    .next("kq cluster status (shows which brokers are down)");
        }
        if (rejected.metadata().values().stream().allMatch(Timeouts::isTimeout)) {
            return CommandFailure.from(rejected, "timed out waiting for a broker.")
                    .withDetail(tried)
                    .next("try again: the node or this machine may be overloaded")
                    .next(
                            "if it persists, check that the node is not paused, and that the"
                                    + " address is its client port");
        }
        CommandFailure failure =
                CommandFailure.from(rejected, "no broker answered.").withDetail(tried);
        if (tried.contains("another host")) {
            return failure.next(
                    "connect with a host name that is in the certificate, or issue one for this"
                            + " name");
        }
        if (tried.contains("TLS") || tried.contains("closes the connection")) {
            return failure.next(
                    "if the nodes use TLS, set KQ_TLS_CA to their CA certificate; for mutual"
                            + " TLS also set KQ_TLS_CERT and KQ_TLS_KEY");
        }
        return failure.next(
                "kq dev (local), kubectl port-forward svc/kq 9092 (cluster),"
                        + " or set KQ_BOOTSTRAP_SERVER");
    }

    /** Nothing heals it by itself: where to look, and what is left. */
    private static CommandFailure storageFault(RejectedException rejected) {
        Map<String, String> facts = rejected.metadata();
        String partition = facts.getOrDefault("partition", "");
        String offset = facts.containsKey("offset") ? " from offset " + facts.get("offset") : "";
        String place = partition.isEmpty() ? "" : "cannot read " + partition + offset + ": ";
        if (facts.containsKey("remote_end_offset")) {
            CommandFailure failure =
                    CommandFailure.from(rejected, place + rejected.getMessage())
                            .next("restore the object from the bucket's versions or a backup");
            return withSkip(failure, facts);
        }
        return CommandFailure.from(rejected, place + rejected.getMessage())
                .next("kq cluster brokers -o wide (shows which data directories have a problem)")
                .next(
                        "on its node, run kq inspect --verify on the data directory (shows what is"
                                + " damaged; --records shows the intact records)");
    }

    /** Only a consumer is at the damage. After a lookup, the commands would skip intact records. */
    private static CommandFailure withSkip(CommandFailure failure, Map<String, String> facts) {
        String end = facts.getOrDefault("remote_end_offset", "");
        String partition = facts.getOrDefault("partition", "");
        int dash = partition.lastIndexOf('-');
        if (dash < 0 || !facts.containsKey("offset")) {
            return failure.next("or continue after its records, at offset " + end);
        }
        String topic = partition.substring(0, dash);
        String index = partition.substring(dash + 1);
        String from = " --partition " + index + " --offset " + end;
        String to = " --topic " + topic + ":" + index + " --to-offset " + end + " --execute";
        return failure.next("or skip its records: kq consume --topic " + topic + from)
                .next("for a stopped group: kq groups --reset-offsets --group G" + to);
    }

    /** Found by the reader, or in what a client sent. */
    private static CommandFailure corrupt(RejectedException rejected, CommandFailure failure) {
        return rejected.metadata().containsKey("partition")
                ? storageFault(rejected)
                        .next(
                                "use --offset to skip the batch; another replica may have an"
                                        + " intact copy")
                : withNext(failure, rejected);
    }

    private static CommandFailure outOfRange(CommandFailure failure) {
        Map<String, String> facts = failure.metadata();
        if (facts.containsKey("log_start") && facts.containsKey("log_end")) {
            failure.withDetail(
                    "offsets " + facts.get("log_start") + " to " + facts.get("log_end") + " exist");
        }
        if (facts.containsKey("diverged_at")) {
            return failure.next(
                    "without auto.offset.reset=none the consumer resumes at offset "
                            + facts.get("diverged_at"));
        }
        return failure.next("use --from-beginning, or see kq offsets --time earliest");
    }

    /**
     * A topic that was named does not exist: says which one may have been meant.
     *
     * @param next what to try
     */
    public static CommandFailure noTopic(
            Session session, RejectedException rejected, String topic, String next) {
        String suggestion =
                Optional.ofNullable(rejected.metadata().get("suggestion"))
                        .or(() -> Suggestion.nearest(topic, topicNames(session)))
                        .orElse("");
        String caller = rejected.metadata().get("principal");
        if (caller == null) {
            return CommandFailure.from(rejected, "Topic '" + topic + "' does not exist.")
                    .didYouMean(suggestion)
                    .next(next);
        }
        // There are topics that this caller may not see: to make it anew would be no help.
        return CommandFailure.from(rejected)
                .didYouMean(suggestion)
                .next("kq topics --list (lists the topics visible to " + caller + ")")
                .next("if it exists, an administrator can grant access: kq acls --help");
    }

    /** The same, found by looking at the list. */
    public static CommandFailure noTopic(Session session, String topic, String next) {
        return noTopic(
                session, new RejectedException(ErrorCode.TOPIC_NOT_FOUND, topic), topic, next);
    }

    /** A suggestion is worth one more call, and never a second failure. */
    private static List<String> topicNames(Session session) {
        try {
            return session.await(session.admin().listTopicNames(true));
        } catch (RejectedException e) {
            return List.of();
        }
    }
}
