package io.kq.broker.kafka.security;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.quota.QuotaEntity;
import java.util.Arrays;
import java.util.Optional;

/** The parts of a quota entity in Kafka's protocol, where a null name is the default entity. */
enum QuotaEntityType {
    USER("user"),
    CLIENT_ID("client-id"),
    IP("ip");

    private final String wireName;

    QuotaEntityType(String wireName) {
        this.wireName = wireName;
    }

    /**
     * The type with this name.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static QuotaEntityType named(String wireName) {
        return Arrays.stream(values())
                .filter(type -> type.wireName.equals(wireName))
                .findFirst()
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.INVALID_ARGUMENT,
                                "A quota entity's type must be 'user', 'client-id' or" + " 'ip'."));
    }

    String wireName() {
        return wireName;
    }

    /** This part of the entity; {@link QuotaEntity#DEFAULT} for the default. */
    Optional<String> of(QuotaEntity entity) {
        return switch (this) {
            case USER -> entity.user();
            case CLIENT_ID -> entity.clientId();
            case IP -> entity.ip();
        };
    }

    RejectedException repeated() {
        return new RejectedException(
                ErrorCode.INVALID_ARGUMENT,
                "The entity type '" + wireName + "' is specified twice.");
    }
}
