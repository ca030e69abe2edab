package io.kq.metadata.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

class AppendRepliesTest {

    private final List<String> handled = new ArrayList<>();
    private final Queue<Runnable> pool = new ArrayDeque<>();
    private final ClientCall.Listener<AppendEntriesReplyProto> stream =
            new AppendReplies.Dispatch<>(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onMessage(AppendEntriesReplyProto reply) {
                            handled.add(reply.getResult().name());
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            handled.add("closed");
                        }
                    },
                    pool::add);

    private void receive(AppendResult result) {
        stream.onMessage(AppendEntriesReplyProto.newBuilder().setResult(result).build());
    }

    private void runPool() {
        while (!pool.isEmpty()) {
            pool.remove().run();
        }
    }

    @Test
    void acknowledgementIsHandledOnTheNetworkThread() {
        receive(AppendResult.SUCCESS);

        assertThat(handled).containsExactly("SUCCESS");
        assertThat(pool).isEmpty();
    }

    @Test
    void nothingElseIsHandledThereAndNothingOvertakesIt() {
        receive(AppendResult.INCONSISTENCY);
        receive(AppendResult.SUCCESS);
        receive(AppendResult.NOT_LEADER);
        stream.onClose(Status.UNAVAILABLE, new Metadata());
        assertThat(handled).isEmpty();

        runPool();

        assertThat(handled).containsExactly("INCONSISTENCY", "SUCCESS", "NOT_LEADER", "closed");
    }

    @Test
    void acknowledgementsReturnToTheNetworkThreadAfterARejection() {
        receive(AppendResult.INCONSISTENCY);
        runPool();

        receive(AppendResult.SUCCESS);

        assertThat(handled).containsExactly("INCONSISTENCY", "SUCCESS");
    }
}
