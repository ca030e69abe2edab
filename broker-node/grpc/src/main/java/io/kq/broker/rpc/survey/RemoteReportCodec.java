package io.kq.broker.rpc.survey;

import io.kq.broker.health.RemoteReport;
import io.kq.internal.v1.DamagedRemoteObject;
import io.kq.internal.v1.RemoteStorageReport;
import io.kq.protocol.TopicPartition;

/** The remote storage's part of a node report. An absent message means that nothing is wrong. */
final class RemoteReportCodec {

    private RemoteReportCodec() {}

    static RemoteStorageReport toProto(RemoteReport report) {
        RemoteStorageReport.Builder proto =
                RemoteStorageReport.newBuilder()
                        .setFailure(report.failure())
                        .setBlocker(report.blocker());
        if (report.diskSeconds() >= 0) {
            proto.setDiskSeconds(report.diskSeconds());
        }
        for (RemoteReport.Damage damage : report.damaged()) {
            proto.addDamaged(
                    DamagedRemoteObject.newBuilder()
                            .setTopic(damage.partition().topic())
                            .setPartition(damage.partition().partition())
                            .setProblem(damage.problem()));
        }
        return proto.build();
    }

    static RemoteReport fromProto(RemoteStorageReport proto) {
        return new RemoteReport(
                proto.getFailure(),
                proto.getBlocker(),
                proto.hasDiskSeconds() ? proto.getDiskSeconds() : -1,
                proto.getDamagedList().stream().map(RemoteReportCodec::damage).toList());
    }

    private static RemoteReport.Damage damage(DamagedRemoteObject proto) {
        return new RemoteReport.Damage(
                new TopicPartition(proto.getTopic(), proto.getPartition()), proto.getProblem());
    }
}
