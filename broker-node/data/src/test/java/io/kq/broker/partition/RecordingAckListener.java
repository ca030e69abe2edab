package io.kq.broker.partition;

import io.kq.broker.partition.ack.AckListener;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.protocol.RejectedException;
import java.util.List;

/** Describes each callback in a list that several listeners share, so a test sees their order. */
record RecordingAckListener(String name, List<String> events) implements AckListener {
    @Override
    public void onAcknowledged(AppendOutcome outcome, long logStartOffset) {
        events.add(name + "@" + outcome.baseOffset() + (outcome.duplicate() ? " again" : ""));
    }

    @Override
    public void onAbandoned(RejectedException reason) {
        events.add(name + " " + reason.code() + (reason.definite() ? " definite" : ""));
    }

    @Override
    public void onTurnEnd() {
        events.add("sent");
    }
}
