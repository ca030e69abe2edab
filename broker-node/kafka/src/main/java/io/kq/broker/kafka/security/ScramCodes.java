package io.kq.broker.kafka.security;

import io.kq.protocol.scram.ScramMechanism;
import java.util.Arrays;
import java.util.Optional;

/** SCRAM mechanisms in Kafka's wire codes (KIP-554). */
final class ScramCodes {

    private ScramCodes() {}

    static byte code(ScramMechanism mechanism) {
        return switch (mechanism) {
            case SCRAM_SHA_256 -> 1;
            case SCRAM_SHA_512 -> 2;
        };
    }

    static Optional<ScramMechanism> mechanism(byte code) {
        return Arrays.stream(ScramMechanism.values()).filter(one -> code(one) == code).findFirst();
    }
}
