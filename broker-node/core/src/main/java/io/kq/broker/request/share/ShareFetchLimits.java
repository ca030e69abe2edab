package io.kq.broker.request.share;

import java.time.Duration;

/**
 * When a fetch completes, and with how much.
 *
 * @param recordsMax over all partitions; less than 1: it completes at once, without records
 * @param exact whether {@code recordsMax} also applies within a batch
 * @param bytesMax exceeded only by the first batch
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
