package io.kq.broker.rpc.group;

import io.kq.broker.request.group.DescribedStreams;
import io.kq.metadata.streams.Task;
import io.kq.metadata.streams.Tasks;
import io.kq.v1.StreamsGroup;
import io.kq.v1.StreamsMember;
import io.kq.v1.StreamsSubtopology;
import io.kq.v1.StreamsTask;
import java.util.List;
import java.util.Set;

/** Converts the description of a streams group, in both directions. Any thread. */
final class StreamsGroupCodec {
    private StreamsGroupCodec() {}

    static StreamsGroup toProto(DescribedStreams streams) {
        StreamsGroup.Builder proto =
                StreamsGroup.newBuilder()
                        .setStatus(streams.status())
                        .setStatusDetail(streams.statusDetail())
                        .setShutdownRequester(streams.shutdownRequester())
                        .setTopologyEpoch(streams.topologyEpoch());
        for (DescribedStreams.Subtopology one : streams.subtopologies()) {
            proto.addSubtopologiesBuilder()
                    .setId(one.id())
                    .setTaskCount(one.taskCount())
                    .addAllSourceTopics(one.sourceTopics())
                    .addAllRepartitionTopics(one.repartitionTopics())
                    .addAllChangelogTopics(one.changelogTopics());
        }
        for (DescribedStreams.Member one : streams.members()) {
            proto.addMembersBuilder()
                    .setMemberId(one.id())
                    .setProcessId(one.processId())
                    .setEndpoint(one.endpoint())
                    .addAllActive(toProto(one.running().active()))
                    .addAllStandby(toProto(one.running().standby()))
                    .addAllTargetActive(toProto(one.target().active()))
                    .addAllTargetStandby(toProto(one.target().standby()));
        }
        return proto.build();
    }

    private static List<StreamsTask> toProto(Set<Task> tasks) {
        return tasks.stream()
                .map(task ->
                        StreamsTask.newBuilder()
                                .setSubtopology(task.subtopology())
                                .setPartition(task.partition())
                                .build())
                .toList();
    }

    static DescribedStreams fromProto(StreamsGroup proto) {
        return new DescribedStreams(
                proto.getStatus(),
                proto.getStatusDetail(),
                proto.getShutdownRequester(),
                proto.getTopologyEpoch(),
                proto.getSubtopologiesList().stream().map(StreamsGroupCodec::fromProto).toList(),
                proto.getMembersList().stream().map(StreamsGroupCodec::fromProto).toList());
    }

    private static DescribedStreams.Subtopology fromProto(StreamsSubtopology proto) {
        return new DescribedStreams.Subtopology(
                proto.getId(),
                proto.getTaskCount(),
                List.copyOf(proto.getSourceTopicsList()),
                List.copyOf(proto.getRepartitionTopicsList()),
                List.copyOf(proto.getChangelogTopicsList()));
    }

    private static DescribedStreams.Member fromProto(StreamsMember proto) {
        return new DescribedStreams.Member(
                proto.getMemberId(),
                proto.getProcessId(),
                proto.getEndpoint(),
                Tasks.running(tasks(proto.getActiveList()), tasks(proto.getStandbyList())),
                Tasks.running(
                        tasks(proto.getTargetActiveList()), tasks(proto.getTargetStandbyList())));
    }

    private static List<Task> tasks(List<StreamsTask> proto) {
        return proto.stream()
                .map(one -> new Task(one.getSubtopology(), one.getPartition()))
                .toList();
    }
}
