package io.kq.system.check.rule.group;

import io.kq.system.history.Event;
import io.kq.system.history.Event.Share;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What members have, as far as they know, and their commits that are not answered yet. */
final class Holdings {

    private final List<Holding> present = new ArrayList<>();
    private final Map<Long, Commit> open = new HashMap<>();

    /** The commit that is acknowledged by this event, if one is. */
    @Nullable Commit take(Event event, int line) {
        if (event instanceof Event.ShareTold told) {
            present.removeIf(each ->
                    each.member().equals(told.member())
                            && told.partitions().contains(each.partition()));
            if (told.share() == Share.ASSIGNED) {
                for (int partition : told.partitions()) {
                    present.add(new Holding(told.member(), partition, told.nanos(), line));
                }
            }
        } else if (event instanceof Event.CommitAsked asked) {
            open.put(asked.commit(), new Commit(asked, line, of(asked)));
        } else if (event instanceof Event.CommitTold told) {
            Commit commit = open.remove(told.commit());
            return told.code().equals("OK") ? commit : null;
        }
        return null;
    }

    private @Nullable Holding of(Event.CommitAsked asked) {
        return present.stream()
                .filter(each -> each.member().equals(asked.member()))
                .filter(each -> each.partition() == asked.partition())
                .findFirst()
                .orElse(null);
    }

    /** What others than {@code member} have not let go of the partition, as far as they know. */
    List<Holding> ofOthers(int partition, String member) {
        return present.stream()
                .filter(each -> each.partition() == partition && !each.member().equals(member))
                .toList();
    }
}
