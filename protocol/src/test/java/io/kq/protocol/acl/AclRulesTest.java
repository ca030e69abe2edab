package io.kq.protocol.acl;

import static io.kq.protocol.acl.AclOperation.ALL;
import static io.kq.protocol.acl.AclOperation.ALTER;
import static io.kq.protocol.acl.AclOperation.ALTER_CONFIGS;
import static io.kq.protocol.acl.AclOperation.CREATE;
import static io.kq.protocol.acl.AclOperation.DELETE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE_CONFIGS;
import static io.kq.protocol.acl.AclOperation.READ;
import static io.kq.protocol.acl.AclOperation.WRITE;
import static io.kq.protocol.acl.AclPermission.ALLOW;
import static io.kq.protocol.acl.AclPermission.DENY;
import static io.kq.protocol.acl.PatternType.LITERAL;
import static io.kq.protocol.acl.PatternType.PREFIXED;
import static io.kq.protocol.acl.ResourceType.GROUP;
import static io.kq.protocol.acl.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.KnownValues;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class AclRulesTest {

    private static final Principal ALICE = new Principal("alice");
    private static final Principal BOB = new Principal("bob");

    @ParameterizedTest
    @EnumSource(AclOperation.class)
    void withoutBindingsNothingIsAllowed(AclOperation operation) {
        assertThat(AclRules.NONE.allows(ALICE, operation, TOPIC, "orders")).isFalse();
        assertThat(AclRules.NONE.allowsAny(ALICE, operation, TOPIC)).isFalse();
    }

    @Test
    void bindingHoldsForItsPrincipalResourceAndOperationOnly() {
        AclRules rules = AclRules.of(List.of(topic("orders", LITERAL, ALICE, WRITE, ALLOW)));

        assertThat(rules.allows(ALICE, WRITE, TOPIC, "orders")).isTrue();
        assertThat(rules.allows(ALICE, READ, TOPIC, "orders")).isFalse();
        assertThat(rules.allows(BOB, WRITE, TOPIC, "orders")).isFalse();
        assertThat(rules.allows(ALICE, WRITE, TOPIC, "orders2")).isFalse();
        assertThat(rules.allows(ALICE, WRITE, GROUP, "orders")).isFalse();
    }

    @Test
    void denialIsStrongerThanWhateverAllows() {
        List<AclBinding> allowed =
                List.of(
                        topic("orders", LITERAL, ALICE, ALL, ALLOW),
                        topic("*", LITERAL, Principal.ANYBODY, ALL, ALLOW));
        for (AclBinding denial :
                List.of(
                        topic("orders", LITERAL, ALICE, READ, DENY),
                        topic("or", PREFIXED, ALICE, READ, DENY),
                        topic("*", LITERAL, ALICE, READ, DENY),
                        topic("orders", LITERAL, Principal.ANYBODY, READ, DENY),
                        topic("*", LITERAL, Principal.ANYBODY, ALL, DENY))) {
            AclRules rules = AclRules.of(allowed).with(List.of(denial), List.of());

            assertThat(rules.allows(ALICE, READ, TOPIC, "orders")).as("%s", denial).isFalse();
        }
    }

    @Test
    void whoMayChangeOrUseSomethingMayLookAtIt() {
        assertThat(grantedBy(READ)).containsExactlyInAnyOrder(READ, DESCRIBE);
        assertThat(grantedBy(WRITE)).containsExactlyInAnyOrder(WRITE, DESCRIBE);
        assertThat(grantedBy(DELETE)).containsExactlyInAnyOrder(DELETE, DESCRIBE);
        assertThat(grantedBy(ALTER)).containsExactlyInAnyOrder(ALTER, DESCRIBE);
        assertThat(grantedBy(ALTER_CONFIGS))
                .containsExactlyInAnyOrder(ALTER_CONFIGS, DESCRIBE_CONFIGS);
        assertThat(grantedBy(CREATE)).containsExactly(CREATE);
        assertThat(grantedBy(ALL))
                .containsExactlyInAnyOrderElementsOf(KnownValues.of(AclOperation.class));
    }

    @Test
    void denialImpliesNothing() {
        AclRules rules =
                AclRules.of(
                        List.of(
                                topic("orders", LITERAL, ALICE, ALL, ALLOW),
                                topic("orders", LITERAL, ALICE, READ, DENY)));

        assertThat(rules.allows(ALICE, DESCRIBE, TOPIC, "orders")).isTrue();
        assertThat(rules.allows(ALICE, ALL, TOPIC, "orders")).isFalse();
    }

    @Test
    void bindingForEverybodyHoldsForWhoSaidNothingToo() {
        AclRules rules =
                AclRules.of(List.of(topic("news", LITERAL, Principal.ANYBODY, READ, ALLOW)));

        assertThat(rules.allows(Principal.ANONYMOUS, READ, TOPIC, "news")).isTrue();
        assertThat(rules.allows(ALICE, READ, TOPIC, "news")).isTrue();
        assertThat(rules.allows(ALICE, READ, TOPIC, "old")).isFalse();
    }

    @Test
    void prefixesOfEachOtherAllCount() {
        AclRules rules =
                AclRules.of(
                        List.of(
                                topic("a", PREFIXED, ALICE, READ, ALLOW),
                                topic("a.b", PREFIXED, ALICE, WRITE, ALLOW),
                                topic("a.b.c", PREFIXED, ALICE, READ, DENY),
                                topic("a.b.a", PREFIXED, ALICE, CREATE, ALLOW)));

        assertThat(rules.allows(ALICE, READ, TOPIC, "a.b.b")).isTrue();
        assertThat(rules.allows(ALICE, WRITE, TOPIC, "a.b.b")).isTrue();
        assertThat(rules.allows(ALICE, CREATE, TOPIC, "a.b.b")).isFalse();
        assertThat(rules.allows(ALICE, READ, TOPIC, "a.b.c.d")).isFalse();
        assertThat(rules.allows(ALICE, WRITE, TOPIC, "a.b.c.d")).isTrue();
        assertThat(rules.allows(ALICE, WRITE, TOPIC, "a.c")).isFalse();
        assertThat(rules.allows(ALICE, READ, TOPIC, "b")).isFalse();
    }

    @Test
    void prefixedStarIsNoWildcard() {
        AclRules rules = AclRules.of(List.of(topic("*", PREFIXED, ALICE, READ, ALLOW)));

        assertThat(rules.allows(ALICE, READ, TOPIC, "orders")).isFalse();
    }

    @Test
    void someResourceIsEnoughForCallsWithoutOne() {
        AclRules rules =
                AclRules.of(
                        List.of(
                                topic("orders", LITERAL, ALICE, WRITE, ALLOW),
                                topic("logs.", PREFIXED, BOB, WRITE, ALLOW),
                                topic("logs", PREFIXED, Principal.ANYBODY, WRITE, DENY)));

        assertThat(rules.allowsAny(ALICE, WRITE, TOPIC)).isTrue();
        assertThat(rules.allowsAny(ALICE, READ, TOPIC)).isFalse();
        assertThat(rules.allowsAny(ALICE, WRITE, GROUP)).isFalse();
        assertThat(rules.allowsAny(BOB, WRITE, TOPIC)).isFalse();
        assertThat(rules.allowsAny(BOB, DESCRIBE, TOPIC)).isTrue();
    }

    @Test
    void changeLeavesTheOldRulesAsTheyWere() {
        AclBinding first = topic("orders", LITERAL, ALICE, READ, ALLOW);
        AclBinding second = topic("orders", LITERAL, ALICE, WRITE, ALLOW);
        AclRules before = AclRules.of(List.of(first));

        AclRules after = before.with(List.of(second), List.of(first));

        assertThat(before.bindings()).containsExactly(first);
        assertThat(before.allows(ALICE, READ, TOPIC, "orders")).isTrue();
        assertThat(after.bindings()).containsExactly(second);
        assertThat(after.allows(ALICE, READ, TOPIC, "orders")).isFalse();
        assertThat(after.allows(ALICE, WRITE, TOPIC, "orders")).isTrue();
        assertThat(after.with(List.of(), List.of(second))).isEqualTo(AclRules.NONE);
    }

    @Test
    void principalsAreWrittenAsKafkaWritesThem() {
        assertThat(Principal.parse("User:alice")).isEqualTo(ALICE).hasToString("User:alice");
        assertThat(Principal.parse("User:CN=a,O=b:c").name()).isEqualTo("CN=a,O=b:c");
        assertThat(Principal.parse("User:*")).isEqualTo(Principal.ANYBODY);
        assertThat(Principal.ANONYMOUS).hasToString("User:ANONYMOUS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "alice", "User:", ":alice"})
    void otherSpellingsArePointedOut(String text) {
        assertThatThrownBy(() -> Principal.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("User:name")
                .hasMessageContaining("'" + text + "'");
    }

    private static Set<AclOperation> grantedBy(AclOperation granted) {
        AclRules rules = AclRules.of(List.of(topic("orders", LITERAL, ALICE, granted, ALLOW)));
        Set<AclOperation> allowed = EnumSet.noneOf(AclOperation.class);
        for (AclOperation operation : KnownValues.of(AclOperation.class)) {
            if (rules.allows(ALICE, operation, TOPIC, "orders")) {
                allowed.add(operation);
            }
        }
        return allowed;
    }

    private static AclBinding topic(
            String name,
            PatternType pattern,
            Principal principal,
            AclOperation operation,
            AclPermission permission) {
        return new AclBinding(TOPIC, name, pattern, principal, operation, permission);
    }
}
