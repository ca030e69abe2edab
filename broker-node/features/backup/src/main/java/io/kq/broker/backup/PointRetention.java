package io.kq.broker.backup;

import io.kq.broker.backup.StoredPoints.Name;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Which restore points stay. Pure.
 *
 * @param ageMax of any but the newest
 */
record PointRetention(Duration ageMax) {

    private static final int RECENT_COUNT = 10;
    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /**
     * All but the recent points, the first of each hour for a day, and the first of each day.
     *
     * @param points of one cluster, newest first
     */
    List<Name> expired(List<Name> points) {
        List<Name> expired = new ArrayList<>();
        for (int i = 1; i < points.size(); i++) {
            long time = points.get(i).takenAtMillis();
            long age = points.get(0).takenAtMillis() - time;
            long period = age <= DAY_MILLIS ? HOUR_MILLIS : DAY_MILLIS;
            boolean first =
                    i == points.size() - 1
                            || points.get(i + 1).takenAtMillis() / period != time / period;
            if (age > ageMax.toMillis() || !(first || i < RECENT_COUNT)) {
                expired.add(points.get(i));
            }
        }
        return expired;
    }
}
