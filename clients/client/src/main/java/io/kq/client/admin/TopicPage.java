package io.kq.client.admin;

import java.util.List;

/**
 * One page of the cluster's topics.
 *
 * @param topics sorted by name
 * @param nextPageToken the token for the next page; empty if this is the last
 */
public record TopicPage(List<TopicDescription> topics, String nextPageToken) {

    public TopicPage {
        topics = List.copyOf(topics);
    }
}
