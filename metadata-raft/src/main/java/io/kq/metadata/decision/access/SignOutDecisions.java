package io.kq.metadata.decision.access;

import io.kq.metadata.decision.Decision;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.SignOut;
import io.kq.metadata.record.SignOutChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;

/** Keeps each user's last sign-out until its tokens have expired. Pure. */
public final class SignOutDecisions {
    static final int USERS_MAX = 10_000;

    /** Keeps a batch small. Each sign-out adds only one entry, so the removals keep up. */
    private static final int REMOVALS_MAX = 100;

    private SignOutDecisions() {}

    /** Idempotent. Also removes expired sign-outs. */
    public static Decision<Boolean> store(SignOut signOut, MetadataImage image, long nowMillis) {
        Map<String, SignOut> stored = image.users().signOuts();
        SignOut last = stored.get(signOut.user());
        SignOut merged =
                last == null
                        ? signOut
                        : new SignOut(
                                signOut.user(),
                                Math.max(last.issuedAtMillis(), signOut.issuedAtMillis()),
                                Math.max(last.expiresAtMillis(), signOut.expiresAtMillis()));
        if (merged.equals(last)) {
            return Decision.nothing(false);
        }
        List<MetadataRecord> removals =
                stored.values().stream()
                        .filter(one -> one.expiresAtMillis() < nowMillis)
                        .limit(REMOVALS_MAX)
                        .<MetadataRecord>map(one -> new SignOutChanged(one, false))
                        .toList();
        if (last == null && stored.size() - removals.size() >= USERS_MAX) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "The cluster already keeps the sign-outs of "
                            + USERS_MAX
                            + " users. Shorten the lifetime of ID tokens at the provider.");
        }
        return Decision.of(removals, true).and(new SignOutChanged(merged, true));
    }
}
