package io.kq.broker.rpc.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.rpc.PageToken;
import io.kq.broker.rpc.access.Access;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicPartition;
import io.kq.v1.ListReassignmentsRequest;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.ListTopicsResponse;
import io.kq.v1.PartitionSummary;
import io.kq.v1.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages of ListTopics and ListReassignments in a large cluster. */
class ListingPagesTest {

    private final HandMadeMetadata metadata = new HandMadeMetadata();

    private List<ListTopicsResponse> pages(ListTopicsRequest.Builder request) {
        List<ListTopicsResponse> pages = new ArrayList<>();
        do {
            ListTopicsResponse page =
                    TopicPages.page(request.build(), Access.full().context(), metadata.image());
            pages.add(page);
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return pages;
    }

    private static List<String> names(List<ListTopicsResponse> pages) {
        return pages.stream()
                .flatMap(page -> page.getTopicsList().stream())
                .map(Topic::getName)
                .toList();
    }

    @Test
    @Tag("heavy")
    void topicPagesEndAtTheirSizeLimitAndOmitNothing() {
        IntStream.range(0, 200).forEach(i -> metadata.topic("t" + i, Map.of(), new int[1_000]));

        List<ListTopicsResponse> pages = pages(ListTopicsRequest.newBuilder().setPageSize(1_000));

        assertThat(pages)
                .extracting(ListTopicsResponse::getSerializedSize)
                .hasSizeGreaterThan(2)
                .allMatch(bytes -> bytes < TopicPages.PAGE_BYTES_MAX + 100);
        assertThat(names(pages)).containsExactlyElementsOf(metadata.image().topics().keySet());
    }

    @Test
    void summaryCountsThePartitionsInsteadOfListingThem() {
        metadata.topic("t", Map.of(), new int[10_000]);
        metadata.lead("t", 1, -1, List.of(0), List.of(0));
        metadata.lead("t", 2, 0, List.of(0, 1));

        ListTopicsResponse page =
                pages(ListTopicsRequest.newBuilder().setExcludePartitions(true)).get(0);

        assertThat(page.getSerializedSize()).isLessThan(100);
        assertThat(page.getTopics(0).getPartitionSummary())
                .isEqualTo(
                        PartitionSummary.newBuilder()
                                .setPartitionCount(10_000)
                                .setOfflineCount(1)
                                .setUnderReplicatedCount(1)
                                .build());
    }

    @Test
    void searchIgnoresCaseAndIsPaged() {
        List.of("Orders", "old-orders", "payments", "reorder")
                .forEach(name -> metadata.topic(name, Map.of(), 0));

        List<ListTopicsResponse> pages =
                pages(ListTopicsRequest.newBuilder().setNameContains("ORDER").setPageSize(2));

        assertThat(pages).hasSize(2);
        assertThat(names(pages)).containsExactly("Orders", "old-orders", "reorder");
    }

    @Test
    void reassignmentsArePagedOnlyForClientsThatAsk() {
        metadata.topic("t", Map.of(), new int[1_500]);
        TopicImage topic = metadata.image().topic("t").orElseThrow();
        Function<Optional<TopicPartition>, Stream<PartitionRef>> ongoing =
                from ->
                        IntStream.range(from.map(TopicPartition::partition).orElse(0), 1_500)
                                .mapToObj(index -> new PartitionRef(topic, index));
        ListReassignmentsRequest.Builder request = ListReassignmentsRequest.newBuilder();

        var all = ReassignmentPages.page(request.build(), ongoing);
        var first = ReassignmentPages.page(request.setPageSize(5_000).build(), ongoing);
        var second =
                ReassignmentPages.page(
                        request.setPageToken(first.getNextPageToken()).build(), ongoing);

        assertThat(all.getReassignmentsList()).hasSize(1_500);
        assertThat(first.getReassignmentsList())
                .isEqualTo(all.getReassignmentsList().subList(0, 1_000));
        assertThat(second.getReassignmentsList())
                .isEqualTo(all.getReassignmentsList().subList(1_000, 1_500));
        assertThat(second.getNextPageToken()).isEmpty();
        for (String forged : List.of("t", "t:x", ":1")) {
            ListReassignmentsRequest bad = request.setPageToken(PageToken.after(forged)).build();
            assertThatThrownBy(() -> ReassignmentPages.page(bad, ongoing))
                    .hasMessageContaining("page_token");
        }
    }
}
