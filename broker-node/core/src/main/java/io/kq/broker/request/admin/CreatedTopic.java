package io.kq.broker.request.admin;

import io.kq.metadata.image.TopicImage;
import java.util.List;

/**
 * The result of creating one topic.
 *
 * @param topic the topic. If it was only validated or is already deleted, this is the planned
 *     topic, without leaders.
 * @param created false if it existed already, or was only validated
 */
public record CreatedTopic(TopicImage topic, boolean created, List<String> warnings) {
    public CreatedTopic {
        warnings = List.copyOf(warnings);
    }
}
