package io.kq.client.admin;

import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Optional;

/**
 * The result of creating one of several topics.
 *
 * @param created false without an error if the topic already existed, or the request was only
 *     validated
 * @param warnings human-readable warnings
 * @param refusal the error, if any. Unless it is {@code definite}, the topic may have been created
 */
public record CreationOutcome(
        boolean created, List<String> warnings, Optional<RejectedException> refusal) {}
