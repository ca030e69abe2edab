package io.kq.protocol.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AclCodecTest {

    private static final Principal ALICE = new Principal("alice");

    private static final AclBinding BINDING =
            new AclBinding(
                    ResourceType.TOPIC,
                    "orders",
                    PatternType.LITERAL,
                    ALICE,
                    AclOperation.READ,
                    AclPermission.ALLOW);

    @Test
    void everyWordHasItsNumber() {
        for (ResourceType type : KnownValues.of(ResourceType.class)) {
            for (PatternType pattern : KnownValues.of(PatternType.class)) {
                for (AclOperation operation : KnownValues.of(AclOperation.class)) {
                    for (AclPermission permission : KnownValues.of(AclPermission.class)) {
                        AclBinding binding =
                                new AclBinding(type, "n", pattern, ALICE, operation, permission);

                        assertThat(AclCodec.fromProto(AclCodec.toProto(binding)))
                                .isEqualTo(binding);
                    }
                }
            }
        }
    }

    @Test
    void filterPassesTheSameAfterwards() {
        for (NameFilter names : NameFilter.values()) {
            AclFilter filter = AclFilter.of(ResourceType.GROUP, "g", names);
            AclFilter full = filter.with(ALICE).with(AclOperation.ALL).with(AclPermission.DENY);

            assertThat(AclCodec.fromProto(AclCodec.toProto(filter))).isEqualTo(filter);
            assertThat(AclCodec.fromProto(AclCodec.toProto(full))).isEqualTo(full);
        }
        assertThat(AclCodec.toProto(AclFilter.ALL))
                .isEqualTo(io.kq.v1.AclFilter.getDefaultInstance());
        assertThat(AclCodec.fromProto(io.kq.v1.AclFilter.getDefaultInstance()))
                .isEqualTo(AclFilter.ALL);
    }

    @Test
    void whatIsMissingInABindingIsNamed() {
        var whole = AclCodec.toProto(BINDING);

        assertRefused("resource_type", () -> AclCodec.fromProto(clear(whole, "resource_type")));
        assertRefused("pattern_type", () -> AclCodec.fromProto(clear(whole, "pattern_type")));
        assertRefused("principal", () -> AclCodec.fromProto(clear(whole, "principal")));
        assertRefused("operation", () -> AclCodec.fromProto(clear(whole, "operation")));
        assertRefused("permission", () -> AclCodec.fromProto(clear(whole, "permission")));
    }

    /** Else a newer client's filter for some would delete all. */
    @Test
    void wordsOfANewerClientAreNotTakenForAny() {
        var newer = AclCodec.toProto(AclFilter.ALL).toBuilder();

        assertRefused("operation", () -> AclCodec.fromProto(newer.setOperationValue(99).build()));
        newer.clearOperation().setNameFilterValue(99);
        assertRefused("name_filter", () -> AclCodec.fromProto(newer.build()));
        newer.clearNameFilter().setPrincipal("admins");
        assertRefused("principal", () -> AclCodec.fromProto(newer.build()));
    }

    private static io.kq.v1.AclBinding clear(io.kq.v1.AclBinding binding, String field) {
        return binding.toBuilder()
                .clearField(binding.getDescriptorForType().findFieldByName(field))
                .build();
    }

    private static void assertRefused(String field, Runnable reading) {
        RejectedException refusal = catchThrowableOfType(RejectedException.class, reading::run);

        assertThat(refusal.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(Optional.ofNullable(refusal.metadata().get("field"))).contains(field);
    }
}
