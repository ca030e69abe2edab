package io.kq.protocol.rpc;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceCommand.Action;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.balance.BalanceStatus.BrokerLoad;
import io.kq.protocol.balance.BalanceStatus.Load;
import io.kq.protocol.balance.BalanceStatus.Move;
import io.kq.protocol.balance.BalanceStatus.Progress;
import io.kq.protocol.balance.BalanceStatus.State;
import io.kq.protocol.balance.MoveReason;
import io.kq.v1.AlterBalanceRequest;
import io.kq.v1.BalanceAction;
import io.kq.v1.BalanceLoad;
import io.kq.v1.BalanceMove;
import io.kq.v1.BalanceProgress;
import io.kq.v1.BalanceReason;
import io.kq.v1.BalanceState;
import io.kq.v1.BrokerBalance;
import io.kq.v1.GetBalanceResponse;
import io.kq.v1.PartitionRef;
import java.util.Arrays;
import java.util.Optional;

/** The balancer's commands and status as messages. Enum constants correspond by name. Pure. */
public final class BalanceCodec {

    private static final String ACTION = "BALANCE_ACTION_";
    private static final String REASON = "BALANCE_REASON_";
    private static final String STATE = "BALANCE_STATE_";

    private BalanceCodec() {}

    public static AlterBalanceRequest toProto(BalanceCommand command, String requestId) {
        return AlterBalanceRequest.newBuilder()
                .setRequestId(requestId)
                .setAction(BalanceAction.valueOf(ACTION + command.action().name()))
                .setTopic(command.topic())
                .addAllBrokerIds(command.brokerIds())
                .build();
    }

    /**
     * The command of a request.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static BalanceCommand fromProto(AlterBalanceRequest request) {
        Action action =
                named(Action.values(), ACTION, request.getAction())
                        .orElseThrow(() ->
                                new RejectedException(
                                                ErrorCode.INVALID_ARGUMENT,
                                                "The action is missing or unknown.")
                                        .with("field", "action"));
        return new BalanceCommand(action, request.getTopic(), request.getBrokerIdsList());
    }

    public static BalanceReason toProto(MoveReason reason) {
        return reason == MoveReason.UNKNOWN
                ? BalanceReason.BALANCE_REASON_UNSPECIFIED
                : BalanceReason.valueOf(REASON + reason.name());
    }

    public static MoveReason fromProto(BalanceReason reason) {
        return named(MoveReason.values(), REASON, reason).orElse(MoveReason.UNKNOWN);
    }

    public static GetBalanceResponse toProto(BalanceStatus status) {
        Progress progress = status.progress();
        return GetBalanceResponse.newBuilder()
                .setState(
                        status.state() == State.UNKNOWN
                                ? BalanceState.BALANCE_STATE_UNSPECIFIED
                                : BalanceState.valueOf(STATE + status.state().name()))
                .setAutomatic(status.automatic())
                .setSummary(status.summary())
                .setProgress(
                        BalanceProgress.newBuilder()
                                .setRunning(progress.running())
                                .setCompletedMoves(progress.completedMoves())
                                .setCompletedBytes(progress.completedBytes())
                                .setRemainingMoves(progress.remainingMoves())
                                .setRemainingBytes(progress.remainingBytes())
                                .setTruncated(progress.truncated()))
                .addAllMoves(status.moves().stream().map(BalanceCodec::encodeMove).toList())
                .addAllBrokers(status.brokers().stream().map(BalanceCodec::encodeBroker).toList())
                .addAllNotes(status.notes())
                .build();
    }

    public static BalanceStatus fromProto(GetBalanceResponse response) {
        BalanceProgress progress = response.getProgress();
        return new BalanceStatus(
                named(State.values(), STATE, response.getState()).orElse(State.UNKNOWN),
                response.getAutomatic(),
                response.getSummary(),
                new Progress(
                        progress.getRunning(),
                        progress.getCompletedMoves(),
                        progress.getCompletedBytes(),
                        progress.getRemainingMoves(),
                        progress.getRemainingBytes(),
                        progress.getTruncated()),
                response.getMovesList().stream().map(BalanceCodec::decodeMove).toList(),
                response.getBrokersList().stream().map(BalanceCodec::decodeBroker).toList(),
                response.getNotesList());
    }

    private static BalanceMove encodeMove(Move move) {
        return BalanceMove.newBuilder()
                .setPartition(
                        PartitionRef.newBuilder()
                                .setTopic(move.partition().topic())
                                .setPartition(move.partition().partition()))
                .addAllBeforeIds(move.before())
                .addAllAfterIds(move.after())
                .setReason(toProto(move.reason()))
                .setExplanation(move.explanation())
                .setSizeBytes(move.bytes())
                .setInProgress(move.inProgress())
                .build();
    }

    private static Move decodeMove(BalanceMove move) {
        return new Move(
                new TopicPartition(
                        move.getPartition().getTopic(), move.getPartition().getPartition()),
                move.getBeforeIdsList(),
                move.getAfterIdsList(),
                fromProto(move.getReason()),
                move.getExplanation(),
                move.getSizeBytes(),
                move.getInProgress());
    }

    private static BrokerBalance encodeBroker(BrokerLoad broker) {
        return BrokerBalance.newBuilder()
                .setBrokerId(broker.brokerId())
                .setBefore(encodeLoad(broker.before()))
                .setAfter(encodeLoad(broker.after()))
                .build();
    }

    private static BrokerLoad decodeBroker(BrokerBalance broker) {
        return new BrokerLoad(
                broker.getBrokerId(),
                decodeLoad(broker.getBefore()),
                decodeLoad(broker.getAfter()));
    }

    private static BalanceLoad encodeLoad(Load load) {
        return BalanceLoad.newBuilder()
                .setReplicaCount(load.replicas())
                .setLeaderCount(load.leaders())
                .setSizeBytes(load.bytes())
                .build();
    }

    private static Load decodeLoad(BalanceLoad load) {
        return new Load(load.getReplicaCount(), load.getLeaderCount(), load.getSizeBytes());
    }

    private static <E extends Enum<E>> Optional<E> named(E[] values, String prefix, Enum<?> proto) {
        return Arrays.stream(values)
                .filter(value -> proto.name().equals(prefix + value.name()))
                .findFirst();
    }
}
