package io.kq.broker.rpc.admin;

import io.kq.broker.rpc.PageToken;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.TopicPartition;
import io.kq.v1.ListReassignmentsRequest;
import io.kq.v1.ListReassignmentsResponse;
import io.kq.v1.OngoingReassignment;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Predicate;

/** The pages of ListReassignments. Pure. */
final class ReassignmentPages {

    /** No topic name contains it. */
    private static final char SEPARATOR = ':';

    private ReassignmentPages() {}

    /** One page of those of {@code ongoing} whose topic is wanted. */
    static ListReassignmentsResponse page(
            ListReassignmentsRequest request,
            SortedMap<TopicPartition, PartitionImage> ongoing,
            Predicate<String> wanted) {
        // Clients of version 0.1.0 set no size and follow no token.
        int size =
                request.getPageSize() == 0
                        ? Integer.MAX_VALUE
                        : PageToken.size(request.getPageSize());
        String token = request.getPageToken();
        SortedMap<TopicPartition, PartitionImage> rest =
                token.isEmpty() ? ongoing : ongoing.tailMap(first(token));
        ListReassignmentsResponse.Builder page = ListReassignmentsResponse.newBuilder();
        for (Map.Entry<TopicPartition, PartitionImage> entry : rest.entrySet()) {
            TopicPartition id = entry.getKey();
            if (!wanted.test(id.topic())) {
                continue;
            }
            if (page.getReassignmentsCount() == size) {
                page.setNextPageToken(PageToken.after(id.topic() + SEPARATOR + id.partition()));
                break;
            }
            page.addReassignments(toProto(id, entry.getValue()));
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

    private static OngoingReassignment toProto(TopicPartition id, PartitionImage partition) {
        return OngoingReassignment.newBuilder()
                .setPartition(PartitionCodec.ref(id.topic(), id.partition()))
                .addAllReplicaIds(partition.replicas())
                .addAllAddingIds(partition.adding())
                .addAllRemovingIds(partition.removing())
                .addAllIsrIds(partition.isr())
                .build();
    }
}
