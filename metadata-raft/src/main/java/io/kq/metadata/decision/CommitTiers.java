package io.kq.metadata.decision;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Optional;

/**
 * Commits one broker's changes to tiered storage. The response has an entry for each commit: its
 * error, or empty if it was accepted.
 *
 * <p>Errors of a commit: FENCED_LEADER_EPOCH, PARTITION_NOT_FOUND, FAILED_PRECONDITION.
 */
public record CommitTiers(int brokerId, List<TierCommit> commits)
        implements MetadataOperation<List<Optional<RejectedException>>> {

    /** The limit per operation, so that its records fit in one batch. */
    public static final int COMMITS_MAX = 1_000;

    public CommitTiers {
        commits = List.copyOf(commits);
        if (commits.size() > COMMITS_MAX) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "more than " + COMMITS_MAX + " commits in one request");
        }
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
        return visitor.onCommitTiers(this);
    }
}
