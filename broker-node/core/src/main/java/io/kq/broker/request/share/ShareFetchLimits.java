package io.kq.broker.request.share;

import java.time.Duration;

/**
 * The limits of a share fetch, and how its client behaves.
 *
 * @param recordsMax the limit over all partitions. Below 1, the fetch completes at once, without
 *     records.
 * @param exact whether {@code recordsMax} also applies within a batch
 * @param bytesMax the size limit, which only the first batch may exceed
 * @param acquiresMarkers whether the member acquires transaction markers, and acknowledges them as
 *     gaps. Otherwise the node skips them.
 * @param fannedOut whether the client fetches from all leaders at once, and starts to work on the
 *     first response
 */
public record ShareFetchLimits(
        int recordsMax,
        boolean exact,
        int bytesMin,
        int bytesMax,
        Duration waitMax,
        boolean acquiresMarkers,
        boolean fannedOut) {}
