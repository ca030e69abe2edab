package io.kq.metadata.raft;

import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumSet;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.util.ProtoUtils;

/**
 * Makes a vote durable before the candidate hears of it. Ratis renames the file with term and vote
 * into place and never syncs the directory, so after a power cut a voter could vote twice in one
 * term (Raft §5.2). A vote that cannot be synced is not sent.
 */
final class VoteSync implements GrpcServices.Customizer, ServerInterceptor {

    private final Path raftDirectory;
    private final GrpcServices.Customizer next;

    /**
     * Creates the interceptor.
     *
     * @param next another customizer, which is chained here because Ratis accepts only one
     */
    VoteSync(Path raftDirectory, GrpcServices.Customizer next) {
        this.raftDirectory = raftDirectory;
        this.next = next;
    }

    @Override
    public NettyServerBuilder customize(
            NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        return next.customize(builder.intercept(this), types);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> handler) {
        return handler.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendMessage(R message) {
                        if (message instanceof RequestVoteReplyProto vote
                                && vote.getServerReply().getSuccess()) {
                            sync(ProtoUtils.toRaftGroupId(vote.getServerReply().getRaftGroupId()));
                        }
                        super.sendMessage(message);
                    }
                },
                headers);
    }

    private void sync(RaftGroupId group) {
        try {
            DurableFile.syncDirectory(GroupDirectory.of(raftDirectory, group).log());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot sync the vote", e);
        }
    }
}
