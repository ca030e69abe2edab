package io.kq.broker.rpc.node;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.kq.broker.birth.Birth;
import io.kq.broker.birth.VoterDirectory.Self;
import io.kq.broker.config.HostPort;
import io.kq.broker.move.Announcements;
import io.kq.broker.move.NodeProbe.Announcement;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.BirthServiceGrpc.BirthServiceImplBase;
import io.kq.internal.v1.FoundRequest;
import io.kq.internal.v1.FoundResponse;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.internal.v1.IdentifyResponse;
import io.kq.metadata.record.FeatureLevel;
import java.util.List;
import java.util.UUID;

/** Says who this node is, and hears that a cluster was founded. */
public final class BirthService extends BirthServiceImplBase {

    private final Birth birth;
    private final UUID incarnationId;
    private final Announcements announced;

    /** Answers for {@code birth}; {@code incarnationId} names this process. */
    public BirthService(Birth birth, UUID incarnationId, Announcements announced) {
        this.announced = announced;
        this.birth = birth;
        this.incarnationId = incarnationId;
    }

    @Override
    public void identify(IdentifyRequest request, StreamObserver<IdentifyResponse> observer) {
        Self self = birth.self();
        if (request.hasVoter()) {
            VoterCodec.fromProto(List.of(request.getVoter()))
                    .forEach(voter ->
                            announced.add(new Announcement(request.getClusterId(), voter), self));
        }
        Answers.one(
                observer,
                IdentifyResponse.newBuilder()
                        .setNodeId(self.nodeId())
                        .setDirectoryId(
                                self.directoryId().map(UuidBytes::of).orElse(ByteString.EMPTY))
                        .setClusterId(self.clusterId())
                        .addAllVoters(VoterCodec.toProto(self.voters()))
                        .setVotersVersion(self.votersVersion())
                        .setIncarnationId(UuidBytes.of(incarnationId))
                        .setRaftAddress(self.raftAddress().map(HostPort::toString).orElse(""))
                        .setMetadataVersionMax(FeatureLevel.METADATA_LATEST)
                        .build());
    }

    @Override
    public void found(FoundRequest request, StreamObserver<FoundResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        birth.onFounded(
                                request.getClusterId(),
                                VoterCodec.fromProto(request.getVotersList()),
                                request.getFounderId()),
                refusal ->
                        FoundResponse.newBuilder()
                                .setAccepted(refusal.isEmpty())
                                .setRefusal(refusal.orElse(""))
                                .build());
    }
}
