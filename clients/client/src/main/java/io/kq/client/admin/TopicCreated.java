package io.kq.client.admin;

import java.util.List;

/**
 * The result of creating a topic.
 *
 * @param created false if the topic already existed, or the request was only validated
 * @param warnings human-readable warnings
 */
public record TopicCreated(TopicDescription topic, boolean created, List<String> warnings) {}
