package io.kq.protocol.rpc;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.v1.Mirror;
import io.kq.v1.MirrorAction;
import io.kq.v1.StartMirrorTaskRequest;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The messages of {@code kq.v1.MirrorService}. */
public final class MirrorCodec {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration TIMEOUT_MAX = Duration.ofDays(7);

    private MirrorCodec() {}

    public static io.kq.v1.MirrorSelection toProto(MirrorSelection selection) {
        return io.kq.v1.MirrorSelection.newBuilder()
                .addAllTopics(selection.topics())
                .addAllExcludedTopics(selection.excludedTopics())
                .addAllGroups(selection.groups())
                .addAllExcludedGroups(selection.excludedGroups())
                .addAllSkipped(skipped(selection, false))
                .addAllAlsoSkipped(skipped(selection, true))
                .setKeepDeleted(selection.keepDeleted())
                .setBytesPerSecond(selection.bytesPerSecond())
                .build();
    }

    public static io.kq.v1.MirrorPartition toProto(MirrorPartition one) {
        return io.kq.v1.MirrorPartition.newBuilder()
                .setTopic(one.partition().topic())
                .setPartition(one.partition().partition())
                .setState(one.state().name())
                .setEndOffset(one.endOffset())
                .setStableOffset(one.stableOffset())
                .setSourceEndOffset(one.sourceEndOffset())
                .setLagMs(one.lagMillis())
                .setDetail(one.detail())
                .build();
    }

    public static Mirror toProto(MirrorDescription mirror) {
        return Mirror.newBuilder()
                .setName(mirror.name())
                .setSourceClusterId(mirror.sourceClusterId())
                .setState(KnownValues.requireKnown(mirror.state()).name())
                .setSelection(toProto(mirror.selection()))
                .addAllPartitions(mirror.partitions().stream().map(MirrorCodec::toProto).toList())
                .addAllProblems(mirror.problems())
                .setGroupsAgeMs(mirror.groupsAgeMillis())
                .build();
    }

    public static io.kq.v1.MirrorTask toProto(MirrorTask task) {
        return io.kq.v1.MirrorTask.newBuilder()
                .setDone(task.done())
                .setSummary(task.summary())
                .setCompleted(task.completed())
                .setTotal(task.total())
                .addAllDifferences(task.differences())
                .addAllWarnings(task.warnings())
                .addAllUnchecked(task.unchecked())
                .addAllPartitions(task.partitions().stream().map(MirrorCodec::toProto).toList())
                .build();
    }

    public static StartMirrorTaskRequest toProto(UUID id, String name, MirrorCommand command) {
        StartMirrorTaskRequest.Builder request =
                StartMirrorTaskRequest.newBuilder().setRequestId(id.toString()).setName(name);
        if (command instanceof MirrorCommand.Create create) {
            request.setAction(
                            create.reverse()
                                    ? MirrorAction.MIRROR_ACTION_REVERSE
                                    : MirrorAction.MIRROR_ACTION_CREATE)
                    .setSelection(toProto(create.selection()))
                    .setReplace(create.replace())
                    .setValidateOnly(create.validateOnly())
                    .addAllAccepted(create.accepted());
        } else if (command instanceof MirrorCommand.Pause) {
            request.setAction(MirrorAction.MIRROR_ACTION_PAUSE);
        } else if (command instanceof MirrorCommand.Resume resume) {
            request.setAction(MirrorAction.MIRROR_ACTION_RESUME);
            resume.bytesPerSecond().ifPresent(request::setBytesPerSecond);
        } else if (command instanceof MirrorCommand.Resync resync) {
            request.setAction(MirrorAction.MIRROR_ACTION_RESYNC).addAllTopics(resync.topics());
        } else if (command instanceof MirrorCommand.Verify verify) {
            request.setAction(MirrorAction.MIRROR_ACTION_VERIFY)
                    .addAllTopics(verify.topics())
                    .addAllAccepted(verify.accepted());
        } else if (command instanceof MirrorCommand.Promote promote) {
            request.setAction(MirrorAction.MIRROR_ACTION_PROMOTE)
                    .addAllTopics(promote.topics())
                    .setFence(promote.fence())
                    .addAllAccepted(promote.accepted())
                    .setTimeoutMs(promote.timeout().toMillis());
        } else if (command instanceof MirrorCommand.Failover failover) {
            request.setAction(MirrorAction.MIRROR_ACTION_FAILOVER)
                    .addAllTopics(failover.topics())
                    .setTimeoutMs(failover.timeout().toMillis());
        } else if (command instanceof MirrorCommand.Delete delete) {
            request.setAction(MirrorAction.MIRROR_ACTION_DELETE)
                    .setDeleteTopics(delete.deleteTopics())
                    .setForce(delete.force());
        }
        return request.build();
    }

    public static MirrorSelection fromProto(io.kq.v1.MirrorSelection selection) {
        return new MirrorSelection(
                selection.getTopicsList(),
                selection.getExcludedTopicsList(),
                selection.getGroupsList(),
                selection.getExcludedGroupsList(),
                allSkipped(selection)
                        .map(name -> named(MirrorSelection.Part.class, name))
                        .collect(Collectors.toSet()),
                selection.getKeepDeleted(),
                selection.getBytesPerSecond());
    }

    /**
     * A state of a later version becomes UNAVAILABLE, which blocks a cutover. The controller
     * forwards its leaders' states, and a client of 0.4.0 fails on a new one.
     */
    public static MirrorPartition fromProto(io.kq.v1.MirrorPartition one) {
        Optional<MirrorPartition.State> state =
                KnownValues.find(MirrorPartition.State.class, one.getState());
        String detail =
                state.isPresent()
                        ? one.getDetail()
                        : String.format(
                                        Locale.ROOT,
                                        "This version of kq does not know the state %s. %s",
                                        one.getState(),
                                        one.getDetail())
                                .strip();
        return new MirrorPartition(
                new TopicPartition(one.getTopic(), one.getPartition()),
                state.orElse(MirrorPartition.State.UNAVAILABLE),
                one.getEndOffset(),
                one.getStableOffset(),
                one.getSourceEndOffset(),
                one.getLagMs(),
                detail);
    }

    public static MirrorDescription fromProto(Mirror mirror) {
        return new MirrorDescription(
                mirror.getName(),
                mirror.getSourceClusterId(),
                KnownValues.find(MirrorLink.State.class, mirror.getState())
                        .orElse(MirrorLink.State.UNKNOWN),
                fromProto(withKnownParts(mirror.getSelection())),
                mirror.getPartitionsList().stream().map(MirrorCodec::fromProto).toList(),
                mirror.getProblemsList(),
                mirror.getGroupsAgeMs());
    }

    public static MirrorTask fromProto(io.kq.v1.MirrorTask task) {
        return new MirrorTask(
                task.getDone(),
                task.getSummary(),
                task.getCompleted(),
                task.getTotal(),
                task.getDifferencesList(),
                task.getWarningsList(),
                task.getPartitionsList().stream().map(MirrorCodec::fromProto).toList(),
                task.getUncheckedList());
    }

    /**
     * The command of a request.
     *
     * @throws RejectedException INVALID_ARGUMENT, also for a field that its action would ignore
     */
    public static MirrorCommand fromProto(StartMirrorTaskRequest request) {
        MirrorCommand command = command(request);
        StartMirrorTaskRequest used = toProto(new UUID(0, 0), request.getName(), command);
        // An ignored validate_only or list of topics would do more than the caller meant.
        for (var field : request.getAllFields().keySet()) {
            if (!used.getAllFields().containsKey(field)) {
                throw invalid(field.getName() + " does not apply to " + request.getAction() + ".");
            }
        }
        return command;
    }

    private static List<String> skipped(MirrorSelection selection, boolean extended) {
        return selection.skipped().stream()
                .filter(part -> part.isExtended() == extended)
                .map(Enum::name)
                .toList();
    }

    private static Stream<String> allSkipped(io.kq.v1.MirrorSelection selection) {
        return Stream.concat(
                selection.getSkippedList().stream(), selection.getAlsoSkippedList().stream());
    }

    private static io.kq.v1.MirrorSelection withKnownParts(io.kq.v1.MirrorSelection selection) {
        List<String> known =
                allSkipped(selection)
                        .filter(name ->
                                KnownValues.find(MirrorSelection.Part.class, name).isPresent())
                        .toList();
        return selection.toBuilder().clearSkipped().clearAlsoSkipped().addAllSkipped(known).build();
    }

    private static MirrorCommand command(StartMirrorTaskRequest request) {
        List<String> topics = List.copyOf(request.getTopicsList());
        List<String> accepted = List.copyOf(request.getAcceptedList());
        return switch (request.getAction()) {
            case MIRROR_ACTION_CREATE, MIRROR_ACTION_REVERSE ->
                    new MirrorCommand.Create(
                            fromProto(request.getSelection()),
                            request.getAction() == MirrorAction.MIRROR_ACTION_REVERSE,
                            request.getReplace(),
                            request.getValidateOnly(),
                            List.copyOf(request.getAcceptedList()));
            case MIRROR_ACTION_PAUSE -> new MirrorCommand.Pause();
            case MIRROR_ACTION_RESUME ->
                    new MirrorCommand.Resume(
                            request.hasBytesPerSecond()
                                    ? OptionalLong.of(request.getBytesPerSecond())
                                    : OptionalLong.empty());
            case MIRROR_ACTION_RESYNC -> new MirrorCommand.Resync(topics);
            case MIRROR_ACTION_VERIFY -> new MirrorCommand.Verify(topics, accepted);
            case MIRROR_ACTION_PROMOTE ->
                    new MirrorCommand.Promote(
                            topics, request.getFence(), timeout(request), accepted);
            case MIRROR_ACTION_FAILOVER -> new MirrorCommand.Failover(topics, timeout(request));
            case MIRROR_ACTION_DELETE ->
                    new MirrorCommand.Delete(request.getDeleteTopics(), request.getForce());
            case MIRROR_ACTION_UNSPECIFIED, UNRECOGNIZED ->
                    throw invalid("The action is missing or unknown.");
        };
    }

    private static Duration timeout(StartMirrorTaskRequest request) {
        long millis = request.getTimeoutMs();
        if (millis < 0 || millis > TIMEOUT_MAX.toMillis()) {
            throw invalid("The timeout must be 0 to 7 days, not " + millis + " ms.");
        }
        return millis == 0 ? DEFAULT_TIMEOUT : Duration.ofMillis(millis);
    }

    private static <E extends Enum<E>> E named(Class<E> type, String name) {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException unknown) {
            throw invalid("'" + name + "' is not one of " + EnumSet.allOf(type) + ".");
        }
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, message);
    }
}
