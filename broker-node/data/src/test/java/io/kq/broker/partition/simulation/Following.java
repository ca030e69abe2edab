package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.follower.FollowedLeader;
import io.kq.broker.partition.core.follower.FollowerCore;
import io.kq.broker.partition.core.follower.FollowerEffect;
import io.kq.broker.partition.core.follower.FollowerEffect.Acknowledge;
import io.kq.broker.partition.core.follower.FollowerEffect.AdvanceLogStart;
import io.kq.broker.partition.core.follower.FollowerEffect.Cut;
import io.kq.broker.partition.core.follower.FollowerEffect.DeleteBefore;
import io.kq.broker.partition.core.follower.FollowerEffect.Halt;
import io.kq.broker.partition.core.follower.FollowerEffect.Restart;
import io.kq.broker.partition.core.follower.FollowerEffect.SaveMark;
import io.kq.broker.partition.core.follower.FollowerEffect.Subscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.Take;
import io.kq.broker.partition.core.follower.FollowerEffect.Unsubscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.WakeAt;
import io.kq.broker.partition.core.follower.FollowerInput;
import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.broker.partition.simulation.Message.Batches;
import io.kq.broker.partition.simulation.Message.Copied;
import io.kq.broker.partition.simulation.Message.Diverged;
import io.kq.broker.partition.simulation.Message.Refused;
import io.kq.protocol.history.HistoryMark;
import java.util.List;

/** The shell around a {@link FollowerCore}: reads, writes and sends. Decides nothing. */
final class Following {

    private final Replica replica;
    private final FollowerCore core;
    private final FollowerReadChecks reads = new FollowerReadChecks();
    private FollowerState state;

    /** Of the present subscription, or of the last. */
    private int connection = -1;

    /** The epoch after which a leader said that its log is another one. */
    private int divergedAfter = -1;

    /** The leader for which the last change of the log was begun. */
    private FollowedLeader changingFor = FollowedLeader.UNKNOWN;

    Following(Replica replica, FollowerCore core, FollowerState state) {
        this.replica = replica;
        this.core = core;
        this.state = state;
    }

    Following copy(Replica owner) {
        Following copy = new Following(owner, core, state);
        copy.connection = connection;
        return copy;
    }

    FollowerState state() {
        return state;
    }

    FollowerReadChecks reads() {
        return reads;
    }

    /** A consumer reads from it; returns whether it serves any record. */
    boolean read(PartitionTruth truth) {
        long end = core.readableEnd(state);
        reads.read(replica, state, end, truth);
        return end > replica.log().start();
    }

    void receive(int from, int on, Message message) {
        if (message instanceof Batches batches) {
            step(
                    new FollowerInput.Pushed(
                            batches.generation(),
                            batches.leaderEpoch(),
                            batches.baseOffset(),
                            batches.highWatermark(),
                            batches.logStart()),
                    batches);
        } else if (message instanceof Diverged diverged) {
            ReplicaLog.EpochEnd own = replica.log().endOf(diverged.epoch());
            divergedAfter = diverged.epoch();
            input(
                    new FollowerInput.Diverged(
                            diverged.generation(),
                            diverged.leaderEpoch(),
                            diverged.epoch(),
                            diverged.endOffset(),
                            own.epoch(),
                            own.endOffset()));
        } else if (message instanceof Refused refused) {
            input(new FollowerInput.SubscriptionLost(refused.generation()));
        }
    }

    void disconnected(int broken) {
        if (connection == broken) {
            input(new FollowerInput.SubscriptionLost(state.generation()));
        }
    }

    void input(FollowerInput input) {
        step(input, NOTHING);
    }

    private static final Batches NOTHING = new Batches(0, 0, 0, 0, 0, -1, List.of(), false);

    private void step(FollowerInput input, Batches pushed) {
        long before = state.highWatermark();
        FollowerCore.Step step = core.step(state, input, replica.ports().nowNanos());
        if (!step.effects().isEmpty() || !step.next().equals(state)) {
            if (input instanceof FollowerInput.Pushed said) {
                replica.ports().believed(replica, said.generation(), said.leaderEpoch());
            } else if (input instanceof FollowerInput.Diverged said) {
                replica.ports().believed(replica, said.generation(), said.leaderEpoch());
            }
        }
        state = step.next();
        boolean cut =
                step.effects().stream().anyMatch(e -> e instanceof Cut || e instanceof Restart);
        // A log start that was set for an earlier leader, or for none, is not the present one's
        // claim.
        boolean ofAnotherLeader =
                input instanceof FollowerInput.LogChanged && !state.leader().equals(changingFor);
        if (state.highWatermark() != before && !cut && !ofAnotherLeader) {
            replica.ports().watermarkMoved(replica, before, state.highWatermark());
        }
        for (FollowerEffect effect : step.effects()) {
            perform(effect, pushed);
        }
    }

    private void perform(FollowerEffect effect, Batches pushed) {
        ReplicaPorts ports = replica.ports();
        ReplicaLog log = replica.log();
        if (effect instanceof Subscribe subscribe) {
            subscribe(subscribe);
        } else if (effect instanceof Unsubscribe gone) {
            ports.send(
                    connection,
                    gone.leader(),
                    new Message.Unsubscribe(replica.partition(), gone.generation()));
        } else if (effect instanceof Acknowledge acknowledge) {
            if (!acknowledge.failed()) {
                log.activeIn(acknowledge.leaderEpoch());
            }
            ports.send(
                    connection,
                    acknowledge.leader(),
                    new Message.Progress(
                            replica.partition(),
                            acknowledge.leaderEpoch(),
                            ports.brokerEpoch(),
                            acknowledge.generation(),
                            replica.acknowledged(acknowledge.endOffset()),
                            acknowledge.logStartOffset(),
                            acknowledge.failed()));
        } else if (effect instanceof Take) {
            take(pushed);
        } else if (effect instanceof Cut cut) {
            ports.cutting(replica, cut.endOffset(), divergedAfter);
            change(() -> log.cut(cut.endOffset()));
        } else if (effect instanceof Restart restart) {
            change(() -> {
                log.restart(restart.startOffset());
                log.mark(HistoryMark.following(restart.leaderEpoch()));
            });
        } else if (effect instanceof SaveMark save) {
            change(() -> log.mark(HistoryMark.following(save.leaderEpoch())));
        } else if (effect instanceof DeleteBefore deletion) {
            change(() -> log.trim(deletion.startOffset()));
        } else if (effect instanceof AdvanceLogStart advance) {
            replica.log().trim(advance.startOffset());
            input(new FollowerInput.StartAdvanced(replica.log().start()));
        } else if (effect instanceof WakeAt wake) {
            ports.wakeAt(replica, wake.nanos());
        } else if (effect instanceof Halt halt) {
            ports.halted(replica, halt.cutOffset(), halt.highWatermark());
        }
    }

    private void subscribe(Subscribe asked) {
        connection = replica.ports().connect(asked.leader());
        replica.ports()
                .send(
                        connection,
                        asked.leader(),
                        new Message.Subscribe(
                                replica.partition(),
                                asked.leaderEpoch(),
                                replica.ports().brokerEpoch(),
                                asked.generation(),
                                asked.endOffset(),
                                asked.lastEpoch()));
    }

    private void change(Runnable work) {
        changingFor = state.leader().exists() ? state.leader() : FollowedLeader.UNKNOWN;
        replica.changeFiles(() -> {
            work.run();
            replica.ports().logChanged(replica);
            input(new FollowerInput.LogChanged(replica.log().ends()));
            if (replica.fsync()) {
                replica.ports().flush(replica);
            }
        });
    }

    private void take(Batches pushed) {
        ReplicaPorts ports = replica.ports();
        if (pushed.damaged()) {
            input(new FollowerInput.PushRefused());
            return;
        }
        if (!ports.takesWrites()) {
            input(new FollowerInput.StorageHealth(true));
            return;
        }
        for (Copied record : pushed.records()) {
            replica.log().append(record.epoch(), record.value());
        }
        input(new FollowerInput.Appended(replica.log().end(), replica.log().lastEpoch()));
        if (replica.fsync()) {
            ports.flush(replica);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Following that
                && state.equals(that.state)
                && connection == that.connection;
    }

    @Override
    public int hashCode() {
        return 31 * state.hashCode() + connection;
    }
}
