package io.kq.broker.rpc.node;

import io.kq.internal.v1.BrokerOutage;
import io.kq.internal.v1.LeaderEpochStart;
import io.kq.internal.v1.ReplicaEnd;
import io.kq.internal.v1.ReplicaHistory;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.decision.ReplicaReport.EpochStart;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.metadata.decision.ReplicaReport.Outage;
import io.kq.protocol.history.HistoryMark;
import java.util.Optional;
import java.util.OptionalInt;

/** A replica's report to protobuf and back. Empty stands for a log that is not open yet. */
final class ReplicaReportCodec {

    private ReplicaReportCodec() {}

    static ReplicaEnd toProto(Optional<ReplicaReport> found) {
        if (found.isEmpty()) {
            return ReplicaEnd.getDefaultInstance();
        }
        ReplicaReport report = found.get();
        ReplicaEnd.Builder proto =
                ReplicaEnd.newBuilder()
                        .setKnown(report.readable())
                        .setUnreadable(!report.readable())
                        .setLogStartOffset(report.startOffset())
                        .setEndOffset(report.endOffset())
                        .setLastEpoch(report.lastEpoch())
                        .setHighWatermark(report.knowledge().highWatermark())
                        .setHighWatermarkEpoch(report.knowledge().watermarkEpoch());
        for (EpochStart epoch : report.epochs()) {
            proto.addEpochs(
                    LeaderEpochStart.newBuilder()
                            .setLeaderEpoch(epoch.leaderEpoch())
                            .setStartOffset(epoch.startOffset()));
        }
        for (Outage outage : report.knowledge().outages()) {
            proto.addOutages(
                    BrokerOutage.newBuilder()
                            .setBrokerId(outage.brokerId())
                            .setSinceMillis(outage.sinceMillis()));
        }
        report.mark()
                .ifPresent(mark ->
                        proto.setHistory(
                                ReplicaHistory.newBuilder()
                                        .setAcceptedEpoch(mark.acceptedEpoch())
                                        .setCompleteEpoch(mark.completeEpoch())
                                        .setStartInferred(mark.startInferred())));
        report.leaderEpoch().ifPresent(proto::setLeaderEpoch);
        return proto.build();
    }

    static Optional<ReplicaReport> fromProto(ReplicaEnd proto) {
        if (!proto.getKnown() && !proto.getUnreadable()) {
            return Optional.empty();
        }
        return Optional.of(
                new ReplicaReport(
                        proto.getKnown(),
                        proto.getLogStartOffset(),
                        proto.getEndOffset(),
                        proto.getLastEpoch(),
                        proto.getEpochsList().stream()
                                .map(e -> new EpochStart(e.getLeaderEpoch(), e.getStartOffset()))
                                .toList(),
                        new Knowledge(
                                proto.getHighWatermark(),
                                proto.getHighWatermarkEpoch(),
                                proto.getOutagesList().stream()
                                        .map(o -> new Outage(o.getBrokerId(), o.getSinceMillis()))
                                        .toList()),
                        proto.hasHistory()
                                ? Optional.of(mark(proto.getHistory()))
                                : Optional.empty(),
                        proto.hasLeaderEpoch()
                                ? OptionalInt.of(proto.getLeaderEpoch())
                                : OptionalInt.empty()));
    }

    private static HistoryMark mark(ReplicaHistory proto) {
        return new HistoryMark(
                proto.getAcceptedEpoch(), proto.getCompleteEpoch(), proto.getStartInferred());
    }
}
