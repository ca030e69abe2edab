/**
 * Fetching and acknowledging records in share groups, for both protocols: sessions, authorization,
 * quotas, and the routing of state, dead letters and queries. Entry type: {@link
 * io.kq.broker.request.share.ShareRequests}. Any thread; never blocks. Imports {@code broker.share}
 * and the rest of the request layer.
 */
@NullMarked
package io.kq.broker.request.share;

import org.jspecify.annotations.NullMarked;
