package io.kq.broker.rpc.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.internal.v1.BrokerRegistration;
import io.kq.metadata.decision.Registration;
import io.kq.metadata.image.BrokerImage.Endpoint;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a node's role reaches the controller. */
class RegistrationCodecTest {

    private static Registration registration(boolean controllerOnly) {
        List<Endpoint> endpoints =
                List.of(
                        new Endpoint("CLIENT", "h", 1, "PLAINTEXT"),
                        new Endpoint("NODE", "h", 2, "PLAINTEXT"));
        return new Registration(
                1,
                new UUID(1, 1),
                "c",
                endpoints,
                "",
                List.of(),
                true,
                OptionalLong.of(3),
                "test",
                controllerOnly);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRoleSurvivesTheWire(boolean controllerOnly) {
        Registration sent = registration(controllerOnly);

        assertThat(RegistrationCodec.fromProto(RegistrationCodec.toProto(sent))).isEqualTo(sent);
    }

    @Test
    void aControllerThatDoesNotKnowTheRoleRejectsTheNode() {
        BrokerRegistration understood =
                RegistrationCodec.toProto(registration(true)).toBuilder()
                        .clearControllerOnlyEndpoints()
                        .build();

        assertThatThrownBy(() -> RegistrationCodec.fromProto(understood))
                .hasMessageContaining("there is no endpoint");
    }
}
