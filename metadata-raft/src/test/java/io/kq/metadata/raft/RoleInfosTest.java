package io.kq.metadata.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.DivisionInfo;
import org.junit.jupiter.api.Test;

class RoleInfosTest {

    @Test
    void aLeaderThatStepsDownDuringTheReadIsAFollower() {
        assertThat(RoleInfos.of(failing(1)).getRole()).isEqualTo(RaftPeerRole.FOLLOWER);
    }

    @Test
    void aLastingFailureIsNotHidden() {
        assertThatIllegalStateException().isThrownBy(() -> RoleInfos.of(failing(2)));
    }

    private static DivisionInfo failing(int times) {
        AtomicInteger calls = new AtomicInteger();
        return (DivisionInfo)
                Proxy.newProxyInstance(
                        DivisionInfo.class.getClassLoader(),
                        new Class<?>[] {DivisionInfo.class},
                        (proxy, method, arguments) -> {
                            if (calls.incrementAndGet() <= times) {
                                throw new IllegalStateException("currentTerm: expected == 2");
                            }
                            return RoleInfoProto.newBuilder()
                                    .setRole(RaftPeerRole.FOLLOWER)
                                    .build();
                        });
    }
}
