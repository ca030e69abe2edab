package io.kq.client.admin;

import java.util.List;

/**
 * A part of the cluster's topics.
 *
 * @param topics sorted by name
 * @param nextPageToken asks for the next page; empty if this is the last
 */
public record TopicPage(List<TopicDescription> topics, String nextPageToken) {

    public TopicPage {
        topics = List.copyOf(topics);
    }
}
