package io.kq.client.group;

import io.kq.client.metadata.ClusterView;
import io.kq.client.metadata.NodeAddress;
import io.kq.runtime.Backoff;
import java.time.Duration;
import java.util.List;

/** Where a member looks for its coordinator, and how long it waits between tries. On the loop. */
final class CoordinatorSearch {

    private final ClusterView view;
    private final String groupId;
    private int cursor;
    private int failures;

    CoordinatorSearch(ClusterView view, String groupId) {
        this.view = view;
        this.groupId = groupId;
    }

    boolean isKnown() {
        return view.snapshot().coordinator(groupId) != null;
    }

    /** The coordinator itself, if it is known: any other node only passes on what is said. */
    NodeAddress next() {
        List<NodeAddress> candidates = view.candidatesAfter(view.snapshot().coordinator(groupId));
        return candidates.get(Math.floorMod(cursor, candidates.size()));
    }

    /** Another one is to be tried. */
    void lost() {
        cursor++;
    }

    void found() {
        cursor = 0;
        failures = 0;
    }

    /** Before the next try; longer each time. */
    Duration pause() {
        return Backoff.REQUEST.delay(failures++);
    }
}
