package io.kq.client.rpc.group;

import io.kq.client.admin.StreamsDescription;
import io.kq.client.admin.StreamsDescription.Member;
import io.kq.client.admin.StreamsDescription.Subtopology;
import io.kq.client.admin.StreamsDescription.Task;
import io.kq.client.admin.StreamsDescription.Tasks;
import io.kq.v1.StreamsGroup;
import io.kq.v1.StreamsMember;
import io.kq.v1.StreamsSubtopology;
import io.kq.v1.StreamsTask;
import java.util.List;

/** Converts the description of a streams group from protobuf. */
final class StreamsMapping {
    private StreamsMapping() {}

    static StreamsDescription description(StreamsGroup proto) {
        return new StreamsDescription(
                proto.getStatus(),
                proto.getStatusDetail(),
                proto.getShutdownRequester(),
                proto.getTopologyEpoch(),
                proto.getSubtopologiesList().stream().map(StreamsMapping::subtopology).toList(),
                proto.getMembersList().stream().map(StreamsMapping::member).toList());
    }

    private static Subtopology subtopology(StreamsSubtopology proto) {
        return new Subtopology(
                proto.getId(),
                proto.getTaskCount(),
                proto.getSourceTopicsList(),
                proto.getRepartitionTopicsList(),
                proto.getChangelogTopicsList());
    }

    private static Member member(StreamsMember proto) {
        return new Member(
                proto.getMemberId(),
                proto.getProcessId(),
                proto.getEndpoint(),
                new Tasks(tasks(proto.getActiveList()), tasks(proto.getStandbyList())),
                new Tasks(tasks(proto.getTargetActiveList()), tasks(proto.getTargetStandbyList())));
    }

    private static List<Task> tasks(List<StreamsTask> proto) {
        return proto.stream()
                .map(one -> new Task(one.getSubtopology(), one.getPartition()))
                .toList();
    }
}
