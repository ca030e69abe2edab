package io.kq.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.rpc.MirrorCodec;
import io.kq.protocol.schema.codec.SchemaCodec;
import io.kq.v1.MirrorSelection;
import io.kq.v1.RegisteredSchema;
import io.kq.v1.Schema;
import io.kq.v1.SchemaConfig;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Only responses may have unknown values. */
class KnownValuesTest {

    private static final int NEW = 999;

    @Test
    void unknownIsNoInput() {
        assertThat(KnownValues.of(AclPermission.class))
                .containsExactly(AclPermission.ALLOW, AclPermission.DENY);
        assertThat(KnownValues.find(AclPermission.class, "UNKNOWN")).isEmpty();
    }

    @Test
    void anAclWithAnUnknownPartIsNeitherStoredNorEvaluated() {
        AclBinding acl =
                new AclBinding(
                        ResourceType.TOPIC,
                        "t",
                        PatternType.LITERAL,
                        new Principal("alice"),
                        AclOperation.READ,
                        AclPermission.UNKNOWN);
        assertThat(acl.problem()).isPresent();
        assertThatIllegalArgumentException().isThrownBy(() -> AclBinding.parse(acl.toLine()));
        assertThatIllegalArgumentException().isThrownBy(() -> AclRules.of(List.of(acl)));
    }

    @Test
    void requestsAndStoredRecordsWithUnknownValuesAreRejected() {
        assertRejected(() -> SchemaCodec.fromProto(Schema.newBuilder().setTypeValue(NEW).build()));
        assertRejected(
                () -> SchemaCodec.fromProto(SchemaConfig.newBuilder().setModeValue(NEW).build()));
        assertRejected(() ->
                SchemaCodec.fromProto(
                        SchemaConfig.newBuilder().setCompatibilityValue(NEW).build()));
        assertRejected(
                () -> SchemaCodec.record(RegisteredSchema.newBuilder().setStateValue(NEW).build()));
        assertRejected(() ->
                MirrorCodec.fromProto(MirrorSelection.newBuilder().addSkipped("NEW").build()));
    }

    private static void assertRejected(ThrowingCallable decoding) {
        assertThatThrownBy(decoding).isInstanceOf(RejectedException.class);
    }
}
