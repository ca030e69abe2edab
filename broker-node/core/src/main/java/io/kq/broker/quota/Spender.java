package io.kq.broker.quota;

import io.kq.broker.quota.ClientQuotas.Account;
import io.kq.metadata.image.QuotasImage;
import io.kq.protocol.quota.QuotaKind;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * One call's part in a quota. Costs a comparison while its client has none, and finds out by itself
 * when that changes. Any thread.
 */
public final class Spender implements AutoCloseable {

    private final ClientQuotas all;
    private final QuotaKind kind;
    private final String user;
    private final String clientId;

    /** Written under the lock of this. */
    private volatile State state = new State(QuotasImage.EMPTY, null, 0);

    /** Guarded by this. */
    private boolean closed;

    /**
     * Where it stands.
     *
     * @param quotas by which the account was found
     * @param account null: nothing is counted
     * @param place in the account's line
     */
    private record State(QuotasImage quotas, @Nullable Account account, double place) {}

    Spender(ClientQuotas all, QuotaKind kind, String user, String clientId) {
        this.all = all;
        this.kind = kind;
        this.user = user;
        this.clientId = clientId;
    }

    /** Whether there is a quota: if not, nothing need be spent. */
    public boolean isBound() {
        return now().account() != null;
    }

    /** The quota; empty if there is none. */
    public OptionalDouble rate() {
        Account account = now().account();
        return account == null
                ? OptionalDouble.empty()
                : OptionalDouble.of(account.bucket().rate());
    }

    /** Takes so many units, whatever is owed. A negative amount gives them back. */
    public void spend(double amount) {
        if (now().account() != null) {
            take(amount);
        }
    }

    /**
     * Takes so many units unless the client owes any.
     *
     * @return how long the client has to wait; 0: they were taken
     */
    public long spendUnlessOwing(double amount) {
        Account account = now().account();
        return account == null ? 0 : account.bucket().takeUnlessOwing(amount, all.nowNanos());
    }

    private synchronized void take(double amount) {
        Account account = state.account();
        if (account != null) {
            double place = account.bucket().take(amount, all.nowNanos());
            if (kind == QuotaKind.REQUEST_PERCENTAGE) {
                // Its throttle is limited, so the debt could grow without end. Kafka forgets it
                // too.
                account.bucket().capDebt();
            }
            state = new State(state.quotas(), account, place);
        }
    }

    /** How long the call has to wait until it may go on; 0: it may. */
    public long waitNanos() {
        State at = now();
        Account account = at.account();
        return account == null ? 0 : account.bucket().waitNanos(at.place(), all.nowNanos());
    }

    /** The quotas are one object until they change: no message pays for looking into them. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Object one, Object other) {
        return one == other;
    }

    private State now() {
        State at = state;
        QuotasImage quotas = all.quotas();
        return isSame(quotas, at.quotas()) ? at : renewed(quotas);
    }

    private synchronized State renewed(QuotasImage quotas) {
        State old = state;
        if (closed || isSame(quotas, old.quotas())) {
            return old;
        }
        Account account =
                quotas.limit(kind, user, clientId).map(limit -> all.join(kind, limit)).orElse(null);
        Account before = old.account();
        if (before != null) {
            all.leave(before);
        }
        double place =
                account == null
                        ? 0
                        : account == before
                                ? old.place()
                                : account.bucket().take(0, all.nowNanos());
        State next = new State(quotas, account, place);
        state = next;
        return next;
    }

    /** Nothing is counted from now on. Idempotent. */
    @Override
    public synchronized void close() {
        Account account = state.account();
        if (!closed && account != null) {
            all.leave(account);
        }
        closed = true;
        state = new State(state.quotas(), null, 0);
    }
}
