package io.kq.broker.rpc.admin;

import io.kq.broker.rpc.PageToken;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.protocol.TopicPartition;
import io.kq.v1.ListReassignmentsRequest;
import io.kq.v1.ListReassignmentsResponse;
import io.kq.v1.OngoingReassignment;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The pages of ListReassignments. Pure. */
final class ReassignmentPages {

    /** No topic name contains it. */
    private static final char SEPARATOR = ':';

    private ReassignmentPages() {}

    /**
     * One page.
     *
     * @param ongoing the reassignments from a partition on, or from the first
     */
    static ListReassignmentsResponse page(
            ListReassignmentsRequest request,
            Function<Optional<TopicPartition>, Stream<PartitionRef>> ongoing) {
        // Clients of version 0.1.0 set no size and follow no token.
        int size =
                request.getPageSize() == 0
                        ? Integer.MAX_VALUE
                        : PageToken.size(request.getPageSize());
        Optional<TopicPartition> from =
                Optional.of(request.getPageToken())
                        .filter(token -> !token.isEmpty())
                        .map(ReassignmentPages::first);
        List<PartitionRef> found = ongoing.apply(from).limit(size + 1L).toList();
        ListReassignmentsResponse.Builder page = ListReassignmentsResponse.newBuilder();
        found.stream().limit(size).forEach(partition -> page.addReassignments(toProto(partition)));
        if (found.size() > size) {
            PartitionRef next = found.get(size);
            page.setNextPageToken(PageToken.after(next.topic().name() + SEPARATOR + next.index()));
        }
        return page.build();
    }

    /** The token names the first partition of its page. */
    private static TopicPartition first(String token) {
        String text = PageToken.parse(token);
        int separator = text.lastIndexOf(SEPARATOR);
        if (separator < 1) {
            throw PageToken.unknown();
        }
        try {
            return new TopicPartition(
                    text.substring(0, separator), Integer.parseInt(text.substring(separator + 1)));
        } catch (IllegalArgumentException e) {
            throw PageToken.unknown();
        }
    }

    private static OngoingReassignment toProto(PartitionRef ref) {
        PartitionImage partition = ref.state();
        return OngoingReassignment.newBuilder()
                .setPartition(PartitionCodec.ref(ref.topic().name(), ref.index()))
                .addAllReplicaIds(partition.replicas())
                .addAllAddingIds(partition.adding())
                .addAllRemovingIds(partition.removing())
                .addAllIsrIds(partition.isr())
                .build();
    }
}
