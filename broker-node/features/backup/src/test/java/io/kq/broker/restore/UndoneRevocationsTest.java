package io.kq.broker.restore;

import static io.kq.protocol.acl.AclPermission.ALLOW;
import static io.kq.protocol.acl.AclPermission.DENY;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.protocol.backup.ClusterBackup.UserCredential;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UndoneRevocationsTest {

    private static AclBinding acl(AclPermission permission, String who) {
        return new AclBinding(
                ResourceType.TOPIC,
                "orders",
                PatternType.LITERAL,
                Principal.parse(who),
                AclOperation.READ,
                permission);
    }

    private static UserCredential password(String user, int salt) {
        ScramMechanism mechanism = ScramMechanism.SCRAM_SHA_256;
        byte[] key = new byte[mechanism.keyBytes()];
        return new UserCredential(
                user,
                new ScramCredential(
                        mechanism,
                        ScramCredential.ITERATIONS_MIN,
                        new byte[] {(byte) salt},
                        key,
                        key));
    }

    private static Rules rules(
            List<AclBinding> acls, List<UserCredential> users, List<UserMembership> members) {
        return new Rules(
                new TreeMap<>(),
                acls,
                List.of(),
                List.of(),
                users,
                List.of(),
                Rules.NONE.balancing(),
                members,
                List.of());
    }

    @Test
    void namesWhatTookAccessAwayAndNothingThatGaveIt() {
        Rules point =
                rules(
                        List.of(acl(ALLOW, "User:ann"), acl(DENY, "User:bob")),
                        List.of(password("ann", 1), password("bob", 1), password("eve", 1)),
                        List.of(new UserMembership("staff", "eve")));
        Rules newest =
                rules(
                        List.of(acl(ALLOW, "User:dan"), acl(DENY, "Group:guests")),
                        List.of(password("ann", 2), password("bob", 1), password("dan", 1)),
                        List.of(
                                new UserMembership("staff", "dan"),
                                new UserMembership("guests", "ann")));

        assertThat(UndoneRevocations.between(point, newest))
                .containsExactly(
                        "deleted the ACL ALLOW User:ann READ on LITERAL TOPIC 'orders' from *",
                        "added the ACL DENY Group:guests READ on LITERAL TOPIC 'orders' from *",
                        "changed or deleted the password of ann",
                        "changed or deleted the password of eve",
                        "removed eve from group staff",
                        "added ann to group guests");
    }
}
