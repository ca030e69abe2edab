package io.kq.client.admin;

import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Optional;

/**
 * What the creation of one topic among others came to.
 *
 * @param created false without a refusal: it existed, or was only validated
 * @param warnings for a person
 * @param refusal if it is not {@code definite}, it may have been created
 */
public record CreationOutcome(
        boolean created, List<String> warnings, Optional<RejectedException> refusal) {}
