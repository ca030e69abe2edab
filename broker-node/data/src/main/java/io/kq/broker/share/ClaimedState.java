package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.core.share.ParkedPage;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.broker.share.codec.SnapshotCodec;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.ShareStates;
import io.kq.broker.share.state.StateCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The complete stored state of a share partition while it is being loaded: after the leader has
 * claimed it, and before the first delivery. Each step returns a new instance.
 *
 * @param owner the owner, with the sequence number of its last write
 */
record ClaimedState(
        ShareStates states,
        ShareKey key,
        StateOwner owner,
        ShareSnapshot snapshot,
        List<ParkedPage> pages) {

    private static final int PAGES_PER_WRITE = 512;

    /**
     * Reads pages of parked records until they hold as many records as the snapshot counts. The
     * pages are parsed on {@code parser}.
     */
    CompletableFuture<ClaimedState> withPages(Executor parser) {
        if (recordCount(pages) == snapshot.parked()) {
            return completedFuture(this);
        }
        int next = pages.isEmpty() ? 0 : pages.get(pages.size() - 1).id() + 1;
        return states.apply(StateCommand.readPages(key, owner, next))
                .thenComposeAsync(
                        read -> {
                            if (read.pages().isEmpty()) {
                                throw ParkedPage.damaged();
                            }
                            List<ParkedPage> more = new ArrayList<>(pages);
                            new TreeMap<>(read.pages())
                                    .forEach((id, bytes) -> more.add(ParkedPage.parse(id, bytes)));
                            return new ClaimedState(states, key, owner, snapshot, more)
                                    .withPages(parser);
                        },
                        parser);
    }

    /**
     * Removes the records from this offset on, and stores the result. That can take several writes.
     * Only the last one lowers the end offset, so that the next owner finishes an interrupted
     * truncation.
     */
    CompletableFuture<ClaimedState> truncatedTo(long offset) {
        if (offset >= snapshot.coveredEnd()) {
            return completedFuture(this);
        }
        Map<Integer, byte[]> changes = new TreeMap<>();
        List<ParkedPage> rest = new ArrayList<>();
        for (ParkedPage page : pages) {
            ParkedPage kept = page;
            if (page.endOffset() > offset && changes.size() < PAGES_PER_WRITE) {
                kept = page.truncatedTo(offset);
                changes.put(page.id(), kept == null ? new byte[0] : kept.bytes());
            }
            if (kept != null) {
                rest.add(kept);
            }
        }
        ShareSnapshot next =
                changes.size() < PAGES_PER_WRITE ? snapshot.truncatedTo(offset) : snapshot;
        return new ClaimedState(states, key, owner, next.withParked(recordCount(rest)), rest)
                .store(changes)
                .thenCompose(stored -> stored.truncatedTo(offset));
    }

    CompletableFuture<ClaimedState> store(Map<Integer, byte[]> changedPages) {
        StateOwner next = owner.at(owner.sequence() + 1);
        return states.apply(
                        StateCommand.write(key, next, SnapshotCodec.bytes(snapshot), changedPages))
                .thenApply(done -> new ClaimedState(states, key, next, snapshot, pages));
    }

    private static long recordCount(List<ParkedPage> pages) {
        return pages.stream().mapToLong(ParkedPage::recordCount).sum();
    }
}
