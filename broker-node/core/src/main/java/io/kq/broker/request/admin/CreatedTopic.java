package io.kq.broker.request.admin;

import io.kq.metadata.image.TopicImage;
import java.util.List;

/**
 * The result of creating one topic.
 *
 * @param topic as it would be, without leaders, if it was only validated or is already deleted
 * @param created false: it existed, or was only validated
 */
public record CreatedTopic(TopicImage topic, boolean created, List<String> warnings) {
    public CreatedTopic {
        warnings = List.copyOf(warnings);
    }
}
