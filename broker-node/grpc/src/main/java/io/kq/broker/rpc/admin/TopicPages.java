package io.kq.broker.rpc.admin;

import com.google.protobuf.CodedOutputStream;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.TopicCatalog;
import io.kq.broker.rpc.PageToken;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.ListTopicsResponse;
import io.kq.v1.Topic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/** The pages of ListTopics, bounded by count and by size. Pure. */
final class TopicPages {

    /** A page is larger only if it consists of one topic. */
    static final int PAGE_BYTES_MAX = 1 << 20;

    private TopicPages() {}

    static ListTopicsResponse page(
            ListTopicsRequest request, RequestContext context, MetadataImage image) {
        int size = PageToken.size(request.getPageSize());
        String after = PageToken.parse(request.getPageToken());
        String search = request.getNameContains().toLowerCase(Locale.ROOT);
        Iterator<TopicImage> found =
                TopicCatalog.visible(context, candidates(request.getNamesList(), after, image))
                        .filter(topic -> !(topic.internal() && request.getExcludeInternal()))
                        .filter(topic -> topic.name().toLowerCase(Locale.ROOT).contains(search))
                        .iterator();
        ListTopicsResponse.Builder page = ListTopicsResponse.newBuilder();
        long bytes = 0;
        String last = "";
        while (found.hasNext()) {
            if (page.getTopicsCount() == size) {
                return page.setNextPageToken(PageToken.after(last)).build();
            }
            TopicImage topic = found.next();
            Topic message =
                    request.getExcludePartitions()
                            ? ImageCodec.summary(topic)
                            : ImageCodec.topic(topic, image);
            bytes +=
                    CodedOutputStream.computeMessageSize(
                            ListTopicsResponse.TOPICS_FIELD_NUMBER, message);
            if (bytes > PAGE_BYTES_MAX && page.getTopicsCount() > 0) {
                return page.setNextPageToken(PageToken.after(last)).build();
            }
            page.addTopics(message);
            last = topic.name();
        }
        return page.build();
    }

    private static Collection<TopicImage> candidates(
            List<String> names, String after, MetadataImage image) {
        if (names.isEmpty()) {
            return after.isEmpty()
                    ? image.topics().values()
                    : image.topics().tailMap(after, false).values();
        }
        List<TopicImage> found = new ArrayList<>();
        for (String name : new TreeSet<>(names).tailSet(after, after.isEmpty())) {
            image.topic(name).ifPresent(found::add);
        }
        return found;
    }
}
