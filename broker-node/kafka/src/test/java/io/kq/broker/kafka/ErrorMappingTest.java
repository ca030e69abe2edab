package io.kq.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.kafka.shaded.common.errors.RetriableException;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ErrorMappingTest {

    @ParameterizedTest
    @EnumSource(ErrorMapping.class)
    void anUnknownOutcomeIsRetriable(ErrorMapping mapping) {
        for (ErrorCode code : ErrorCode.values()) {
            assertThat(mapping.of(new RejectedException(code, "").indefinite()).exception())
                    .as(code.name())
                    .isInstanceOf(RetriableException.class);
        }
        assertThat(mapping.of(new IllegalStateException()).exception())
                .isInstanceOf(RetriableException.class);
    }

    @ParameterizedTest
    @EnumSource(ErrorMapping.class)
    void aNodeThatCannotServeNowIsRetried(ErrorMapping mapping) {
        for (ErrorCode code : ErrorCode.values()) {
            assertThat(mapping.of(code)).as(code.name()).isNotEqualTo(Errors.NONE);
            if (code.status() == ErrorCode.Status.UNAVAILABLE
                    || code.status() == ErrorCode.Status.RESOURCE_EXHAUSTED) {
                assertThat(mapping.of(code).exception())
                        .as(code.name())
                        .isInstanceOf(RetriableException.class);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PARTITION,   NO_LEADER,             NOT_LEADER_OR_FOLLOWER",
        "CLUSTER,     NO_LEADER,             LEADER_NOT_AVAILABLE",
        "COORDINATOR, QUORUM_LOST,           COORDINATOR_NOT_AVAILABLE",
        "COORDINATOR, NOT_CONTROLLER,        COORDINATOR_NOT_AVAILABLE",
        "CLUSTER,     NOT_CONTROLLER,        NOT_CONTROLLER",
        "PARTITION,   FENCED_LEADER_EPOCH,   FENCED_LEADER_EPOCH",
        "PARTITION,   OUT_OF_ORDER_SEQUENCE, OUT_OF_ORDER_SEQUENCE_NUMBER",
        "CLUSTER,     INVALID_ARGUMENT,      INVALID_REQUEST",
        "COORDINATOR, PERMISSION_DENIED,     GROUP_AUTHORIZATION_FAILED",
    })
    void theCodeDependsOnWhomTheClientAsked(ErrorMapping mapping, ErrorCode code, Errors expected) {
        assertThat(mapping.of(new CompletionException(new RejectedException(code, ""))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"TOPIC", "GROUP", "CLUSTER", "TRANSACTIONAL_ID"})
    void aDenialNamesTheTypeOfItsResource(String type) {
        RejectedException denial =
                new RejectedException(ErrorCode.PERMISSION_DENIED, "").with("resource_type", type);

        assertThat(ErrorMapping.COORDINATOR.of(denial).name())
                .isEqualTo(type + "_AUTHORIZATION_FAILED");
    }
}
