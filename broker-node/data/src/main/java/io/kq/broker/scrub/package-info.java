/**
 * Finds damaged replicas by reading all of them slowly, before a failover or a consumer needs them.
 * Entry point: {@link io.kq.broker.scrub.Scrubber}, which blocks on an event loop of its own. May
 * import the log store and the metadata image.
 */
@NullMarked
package io.kq.broker.scrub;

import org.jspecify.annotations.NullMarked;
