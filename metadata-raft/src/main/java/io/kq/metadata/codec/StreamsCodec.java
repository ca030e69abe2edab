package io.kq.metadata.codec;

import io.kq.internal.v1.CopartitionGroupRecord;
import io.kq.internal.v1.InternalTopicRecord;
import io.kq.internal.v1.StreamsGroupChangedRecord;
import io.kq.internal.v1.StreamsMemberRecord;
import io.kq.internal.v1.SubtopologyRecord;
import io.kq.internal.v1.SubtopologyTasksRecord;
import io.kq.internal.v1.TaskClaimsRecord;
import io.kq.internal.v1.TextPairRecord;
import io.kq.internal.v1.TopologyRecord;
import io.kq.metadata.streams.MemberTasks;
import io.kq.metadata.streams.StreamsProfile;
import io.kq.metadata.streams.StreamsState;
import io.kq.metadata.streams.Task;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.TopicProblem;
import io.kq.metadata.streams.Topology;
import io.kq.metadata.streams.Topology.InternalTopic;
import io.kq.metadata.streams.Topology.Subtopology;
import io.kq.protocol.SortedCopy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts the parts of streams groups to protobuf and back. Equal values give equal bytes. */
final class StreamsCodec {
    private StreamsCodec() {}

    static StreamsGroupChangedRecord encode(Optional<StreamsState> streams) {
        StreamsGroupChangedRecord.Builder proto = StreamsGroupChangedRecord.newBuilder();
        if (streams.isEmpty()) {
            return proto.build();
        }
        StreamsState state = streams.get();
        state.problem()
                .ifPresent(
                        one -> proto.setProblem(one.kind().name()).setProblemDetail(one.detail()));
        return proto.setTopology(
                        TopologyRecord.newBuilder()
                                .setEpoch(state.topology().epoch())
                                .addAllSubtopologies(
                                        state.topology().subtopologies().stream()
                                                .map(StreamsCodec::encode)
                                                .toList()))
                .setCreationError(state.creationError())
                .setShutdownRequester(state.shutdownRequester())
                .build();
    }

    private static SubtopologyRecord encode(Subtopology subtopology) {
        SubtopologyRecord.Builder proto =
                SubtopologyRecord.newBuilder()
                        .setId(subtopology.id())
                        .addAllSourceTopics(subtopology.sourceTopics())
                        .addAllRepartitionSinks(subtopology.repartitionSinks());
        subtopology.repartitionSources().forEach(one -> proto.addRepartitionSources(encode(one)));
        subtopology.changelogs().forEach(one -> proto.addChangelogs(encode(one)));
        for (Set<String> group : subtopology.copartitionGroups()) {
            proto.addCopartitionGroups(CopartitionGroupRecord.newBuilder().addAllTopics(group));
        }
        return proto.build();
    }

    private static InternalTopicRecord encode(InternalTopic topic) {
        return InternalTopicRecord.newBuilder()
                .setName(topic.name())
                .setPartitions(topic.partitions())
                .setReplicationFactor(topic.replicationFactor())
                .addAllConfigs(encodePairs(topic.configs()))
                .build();
    }

    static StreamsMemberRecord encode(StreamsProfile profile, MemberTasks tasks) {
        StreamsMemberRecord.Builder proto = StreamsMemberRecord.newBuilder();
        profile.endpoint()
                .ifPresent(one -> proto.setEndpointHost(one.host()).setEndpointPort(one.port()));
        return proto.setProcessId(profile.processId())
                .setRackId(profile.rackId())
                .addAllClientTags(encodePairs(profile.clientTags()))
                .setStandbyReplicas(profile.standbyReplicas())
                .setAssigned(encode(tasks.assigned()))
                .setRevoking(encode(tasks.revoking()))
                .setTarget(encode(tasks.target()))
                .build();
    }

    private static TaskClaimsRecord encode(Tasks tasks) {
        return TaskClaimsRecord.newBuilder()
                .addAllOpen(encodeTasks(tasks.open()))
                .addAllActive(encodeTasks(tasks.active()))
                .build();
    }

    private static List<SubtopologyTasksRecord> encodeTasks(Set<Task> tasks) {
        return Tasks.bySubtopology(tasks).entrySet().stream()
                .map(one ->
                        SubtopologyTasksRecord.newBuilder()
                                .setSubtopology(one.getKey())
                                .addAllPartitions(one.getValue())
                                .build())
                .toList();
    }

    private static List<TextPairRecord> encodePairs(Map<String, String> sorted) {
        return sorted.entrySet().stream()
                .map(one ->
                        TextPairRecord.newBuilder()
                                .setKey(one.getKey())
                                .setValue(one.getValue())
                                .build())
                .toList();
    }

    static Optional<StreamsState> decode(StreamsGroupChangedRecord proto) {
        if (!proto.hasTopology()) {
            return Optional.empty();
        }
        Topology topology =
                new Topology(
                        proto.getTopology().getEpoch(),
                        proto.getTopology().getSubtopologiesList().stream()
                                .map(StreamsCodec::decode)
                                .toList());
        Optional<TopicProblem> problem =
                Optional.of(proto.getProblem())
                        .filter(name -> !name.isEmpty())
                        .map(name -> new TopicProblem(kind(name), proto.getProblemDetail()));
        return Optional.of(
                new StreamsState(
                        topology, problem, proto.getCreationError(), proto.getShutdownRequester()));
    }

    private static TopicProblem.Kind kind(String name) {
        return Arrays.stream(TopicProblem.Kind.values())
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new UnknownRecordException("a streams group has the status " + name));
    }

    private static Subtopology decode(SubtopologyRecord proto) {
        return new Subtopology(
                proto.getId(),
                SortedCopy.setOf(proto.getSourceTopicsList()),
                SortedCopy.setOf(proto.getRepartitionSinksList()),
                proto.getRepartitionSourcesList().stream().map(StreamsCodec::decode).toList(),
                proto.getChangelogsList().stream().map(StreamsCodec::decode).toList(),
                proto.getCopartitionGroupsList().stream()
                        .map(group -> SortedCopy.setOf(group.getTopicsList()))
                        .toList());
    }

    private static InternalTopic decode(InternalTopicRecord proto) {
        return new InternalTopic(
                proto.getName(),
                proto.getPartitions(),
                proto.getReplicationFactor(),
                decodePairs(proto.getConfigsList()));
    }

    static StreamsProfile decodeProfile(StreamsMemberRecord proto) {
        return new StreamsProfile(
                proto.getProcessId(),
                proto.hasEndpointHost()
                        ? Optional.of(
                                new StreamsProfile.Endpoint(
                                        proto.getEndpointHost(), proto.getEndpointPort()))
                        : Optional.empty(),
                proto.getRackId(),
                decodePairs(proto.getClientTagsList()),
                proto.getStandbyReplicas());
    }

    static MemberTasks decodeTasks(StreamsMemberRecord proto) {
        return new MemberTasks(
                decode(proto.getAssigned()),
                decode(proto.getRevoking()),
                decode(proto.getTarget()));
    }

    private static Tasks decode(TaskClaimsRecord proto) {
        return new Tasks(decodeTasks(proto.getOpenList()), decodeTasks(proto.getActiveList()));
    }

    private static Set<Task> decodeTasks(List<SubtopologyTasksRecord> proto) {
        Set<Task> tasks = new TreeSet<>();
        for (SubtopologyTasksRecord one : proto) {
            one.getPartitionsList()
                    .forEach(partition -> tasks.add(new Task(one.getSubtopology(), partition)));
        }
        return tasks;
    }

    private static Map<String, String> decodePairs(List<TextPairRecord> proto) {
        Map<String, String> pairs = new TreeMap<>();
        proto.forEach(pair -> pairs.put(pair.getKey(), pair.getValue()));
        return pairs;
    }
}
