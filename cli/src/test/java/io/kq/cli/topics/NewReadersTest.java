package io.kq.cli.topics;

import static io.kq.protocol.acl.AclOperation.ALL;
import static io.kq.protocol.acl.AclOperation.READ;
import static io.kq.protocol.acl.AclOperation.WRITE;
import static io.kq.protocol.acl.AclPermission.ALLOW;
import static io.kq.protocol.acl.AclPermission.DENY;
import static io.kq.protocol.acl.PatternType.LITERAL;
import static io.kq.protocol.acl.PatternType.PREFIXED;
import static io.kq.protocol.acl.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.Principal;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewReadersTest {

    @Test
    void namesThoseWithAGrantOnTheNewNameOrADenialOnTheOldOne() {
        Principal denied = new Principal("denied");
        List<AclBinding> acls =
                List.of(
                        new AclBinding(TOPIC, "pay", PREFIXED, new Principal("both"), READ, ALLOW),
                        new AclBinding(TOPIC, "*", LITERAL, denied, READ, ALLOW),
                        new AclBinding(TOPIC, "pay", LITERAL, denied, READ, DENY),
                        new AclBinding(TOPIC, "pay-", PREFIXED, Principal.group("new"), ALL, ALLOW),
                        new AclBinding(TOPIC, "pay-", PREFIXED, new Principal("lan"), READ, ALLOW)
                                .withHost("10.0.0.0/8"),
                        new AclBinding(TOPIC, "pay-", PREFIXED, new Principal("w"), WRITE, ALLOW));

        assertThat(NewReaders.of(acls, "pay", "pay-old"))
                .containsExactly("Group:new", "User:denied", "User:lan");
    }
}
