package io.kq.system.check.rule.transaction;

import io.kq.system.check.ledger.Findings;
import io.kq.system.check.rule.Rule;
import io.kq.system.history.Event;
import io.kq.system.history.TransactionEvent.ClientError;

/** A5: no client is told of a bug in the server. */
record NoInternalErrors(Findings findings) implements Rule {

    @Override
    public void see(Event event, int line) {
        if (event instanceof ClientError error && error.code().equals("INTERNAL")) {
            findings.violation("A5", "%s: %s (line %d)", error.client(), error.message(), line);
        }
    }
}
