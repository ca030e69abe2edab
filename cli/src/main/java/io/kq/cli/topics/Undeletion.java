package io.kq.cli.topics;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.KafkaProperties;
import io.kq.cli.shell.Moment;
import io.kq.cli.shell.Session;
import io.kq.client.admin.DeletedTopicDescription;
import io.kq.client.admin.TopicRestore;
import io.kq.protocol.RejectedException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --restore} and {@code --purge}, and the options about deleted topics. */
final class Undeletion {

    private static final String LIST = "kq topics list --deleted";
    private static final String OTHER_NAME = "restore it under another name with --as NAME";

    @Option(names = "--deleted", description = "With --list: those that can be restored.")
    boolean deleted;

    @Option(names = "--as", paramLabel = "NAME", description = "With --restore: another name.")
    @Nullable String newName;

    @Option(
            names = "--deleted-id",
            paramLabel = "ID",
            description = "With --restore, --purge: one of several with the same name.")
    @Nullable UUID topicId;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "With --restore: copy it from this restore point.")
    @Nullable String at;

    @Option(names = "--no-positions", description = "With --restore: give groups no offsets in it.")
    boolean noPositions;

    @Option(
            names = "--deleted-records",
            description = "With --purge: erase them from restore points.")
    boolean deletedRecords;

    @Option(
            names = "--force",
            description = "With --deleted-records: even if other records stay restorable.")
    boolean force;

    void check(TopicsCommand.Action action) {
        if (force && !deletedRecords) {
            throw CommandFailure.usage("--force requires --deleted-records");
        }
        if (deletedRecords && (!action.purge || topicId != null)) {
            throw CommandFailure.usage(
                    "--deleted-records requires --purge, and excludes --deleted-id");
        }
        if ((at != null || noPositions) && !action.restore) {
            throw CommandFailure.usage("--at and --no-positions require --restore");
        }
        if (at != null && topicId != null) {
            throw CommandFailure.usage("--at and --deleted-id exclude each other");
        }
        if (deleted && !action.list) {
            throw CommandFailure.usage("--deleted requires --list");
        }
        if (newName != null && !action.restore) {
            throw CommandFailure.usage("--as requires --restore");
        }
        if (topicId != null && !action.restore && !action.purge) {
            throw CommandFailure.usage("--deleted-id requires --restore or --purge");
        }
        if ("".equals(newName)) {
            throw CommandFailure.usage("--as requires a name");
        }
    }

    void restore(Session session, String name, TopicCreation overrides) {
        String target = newName == null ? name : newName;
        TopicRestore restore =
                new TopicRestore(
                        name,
                        Optional.ofNullable(topicId),
                        target,
                        PartitionOptions.positive(
                                "--replication-factor", overrides.replicationFactor),
                        KafkaProperties.parse("--config", overrides.configs),
                        noPositions);
        if (!target.equals(name)) {
            NewReaders.warn(session, name, target);
        }
        TopicRestore chosen =
                at == null ? restore : restore.withTopicId(copy(session, restore, at));
        Optional<DeletedTopicDescription> details = detailsOf(session, chosen);
        UUID id = await(session, session.admin().deletedTopics().restore(chosen));
        JsonText json =
                new JsonText()
                        .beginObject()
                        .name("restored")
                        .value(target)
                        .name("topicId")
                        .value(id.toString())
                        .endObject();
        print(
                session,
                json,
                target,
                "Restored topic " + name + (target.equals(name) ? "." : " as " + target + "."));
        details.ifPresent(known -> explain(session, known));
        session.notice("Unless it is tiered, it is available once its leaders have downloaded it.");
    }

    private static UUID copy(Session session, TopicRestore restore, String time) {
        Instant instant = Instant.ofEpochMilli(Moment.parse("--at", time));
        AtomicInteger shown = new AtomicInteger(-1);
        DoubleConsumer progress =
                fraction -> {
                    int percent = (int) (fraction * 100);
                    if (shown.getAndSet(percent) != percent) {
                        session.notice("Copying " + restore.name() + ": " + percent + "%");
                    }
                };
        try {
            return session.await(
                    session.admin().deletedTopics().copyFromPoint(restore, instant, progress));
        } catch (RejectedException e) {
            throw switch (e.code()) {
                case TOPIC_NOT_FOUND ->
                        CommandFailure.from(e).next("check the name, or choose another time");
                case TOPIC_ALREADY_EXISTS -> CommandFailure.from(e).next(OTHER_NAME);
                default -> Explanation.of(e);
            };
        }
    }

    /** Read before the restore, which takes the topic off the list. */
    private static Optional<DeletedTopicDescription> detailsOf(
            Session session, TopicRestore restore) {
        return await(session, session.admin().deletedTopics().describe()).stream()
                .filter(one -> one.topic().name().equals(restore.name()))
                .filter(one -> restore.topicId().map(one.topic().topicId()::equals).orElse(true))
                .min(Comparator.comparing(details -> details.pointAt().isPresent()));
    }

    private void explain(Session session, DeletedTopicDescription details) {
        details.pointAt()
                .ifPresent(point ->
                        session.notice("It is a copy from the restore point of " + point + "."));
        int groups = noPositions ? 0 : details.groupCount();
        if (groups > 0) {
            session.notice(
                    "Restored the positions of " + groups + (groups == 1 ? " group." : " groups."));
        }
        details.warnings().forEach(session::warn);
        if (details.pointAt().isPresent() && details.topic().offsetCount() == 0) {
            session.warn(
                    "The copy has no records. kq server restore --from-bucket --list-points shows"
                            + " the other points.");
        }
    }

    private void purgeRecords(Session session, String name) {
        List<String> remaining;
        try {
            remaining = session.await(session.admin().purgeDeletedRecords(name, force));
        } catch (RejectedException e) {
            throw "force".equals(e.metadata().get("field"))
                    ? CommandFailure.from(e)
                            .next("to purge the deleted records anyway, add --force")
                    : e;
        }
        JsonText json = new JsonText().beginObject().name("purgedRecordsOf").value(name);
        String scope = remaining.isEmpty() ? " from all restore points" : "";
        report(session, json, name, "Purged the deleted records of " + name + scope, remaining);
        session.notice(
                "Their objects leave the store within 15 minutes, at the default intervals.");
    }

    void purge(Session session, String name) {
        if (deletedRecords) {
            purgeRecords(session, name);
            return;
        }
        int count =
                await(
                        session,
                        session.admin().deletedTopics().purge(name, Optional.ofNullable(topicId)));
        JsonText json =
                new JsonText().beginObject().name("purged").value(name).name("count").value(count);
        String topics = count == 1 ? "deleted topic " : count + " deleted topics named ";
        report(session, json, name, "Purged " + topics + name, remainingCopies(session, name));
    }

    /** The purge has succeeded, so a failure here is only a warning. */
    private static List<String> remainingCopies(Session session, String name) {
        try {
            return session.await(session.admin().listRemainingCopies(name));
        } catch (RejectedException e) {
            session.warn("Could not check where else the records stay: " + e.getMessage());
            return List.of();
        }
    }

    /** {@code json} is an open object, and {@code purged} a sentence without its end. */
    private static void report(
            Session session, JsonText json, String name, String purged, List<String> remaining) {
        json.name("remaining").array(remaining, json::value).endObject();
        print(session, json, name, purged + (remaining.isEmpty() ? "." : ", but records stay."));
        remaining.forEach(session::warn);
        // No node knows the other nodes' directories, and some nodes may be down.
        session.notice(
                "A purge does not reach logs that were set aside. Delete this topic's"
                        + " partitions/*.kept and partitions/*.stray on each broker that has any.");
    }

    private static void print(Session session, JsonText json, String name, String sentence) {
        session.terminal()
                .println(
                        switch (session.format()) {
                            case JSON, JSONL -> json.toString();
                            case NAME -> name;
                            case TABLE, WIDE -> sentence;
                        });
    }

    private static <T> T await(Session session, CompletableFuture<T> call) {
        try {
            return session.await(call);
        } catch (RejectedException e) {
            throw switch (e.code()) {
                case TOPIC_NOT_FOUND -> CommandFailure.from(e).next(LIST);
                case INVALID_ARGUMENT ->
                        CommandFailure.from(e).next("add --deleted-id with an id from: " + LIST);
                case TOPIC_ALREADY_EXISTS -> CommandFailure.from(e).next(OTHER_NAME);
                case INSUFFICIENT_BROKERS ->
                        CommandFailure.from(e).next("add a smaller --replication-factor");
                default -> Explanation.of(e);
            };
        }
    }
}
