package io.kq.cli.doctor.survey;

import io.kq.client.KqAdmin;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.TopicDescription;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * How much of a large cluster the doctor examines from the client's side. The cluster's own health
 * report always covers all of it.
 *
 * @param addressesMax advertised addresses that are tried, each with a client of its own
 * @param partitionsMax partitions whose leaders and open transactions are checked; whole topics
 *     count, so the last one may exceed it
 */
public record SurveyLimits(int addressesMax, int partitionsMax) {

    /** What fits into the doctor's default five seconds. */
    public static final SurveyLimits DEFAULT = new SurveyLimits(32, 20_000);

    public static final SurveyLimits NONE = new SurveyLimits(Integer.MAX_VALUE, Integer.MAX_VALUE);

    /** The brokers whose addresses are tried: first those that do not answer the other nodes. */
    List<BrokerDescription> brokers(List<BrokerDescription> all) {
        return all.size() <= addressesMax
                ? all
                : all.stream()
                        .sorted(Comparator.comparing(node -> !node.directories().isEmpty()))
                        .limit(addressesMax)
                        .toList();
    }

    /** The first topics by name, up to the limit. */
    CompletableFuture<List<TopicDescription>> topics(KqAdmin admin) {
        return topics(admin, "", new ArrayList<>(), partitionsMax);
    }

    private static CompletableFuture<List<TopicDescription>> topics(
            KqAdmin admin, String token, List<TopicDescription> found, int partitionsLeft) {
        return admin.listTopicPage(token)
                .thenCompose(page -> {
                    int left = partitionsLeft;
                    for (TopicDescription topic : page.topics()) {
                        if (left > 0) {
                            found.add(topic);
                            left -= topic.partitions().size();
                        }
                    }
                    return left <= 0 || page.nextPageToken().isEmpty()
                            ? CompletableFuture.completedFuture(found)
                            : topics(admin, page.nextPageToken(), found, left);
                });
    }
}
