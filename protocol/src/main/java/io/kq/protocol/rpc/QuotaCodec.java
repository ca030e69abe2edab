package io.kq.protocol.rpc;

import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.v1.QuotaChange;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.LongConsumer;

/** Quotas as messages and back. Any thread. */
public final class QuotaCodec {

    private QuotaCodec() {}

    public static io.kq.v1.QuotaEntity toProto(QuotaEntity entity) {
        io.kq.v1.QuotaEntity.Builder proto = io.kq.v1.QuotaEntity.newBuilder();
        entity.user().ifPresent(proto::setUser);
        entity.clientId().ifPresent(proto::setClientId);
        entity.ip().ifPresent(proto::setIp);
        return proto.build();
    }

    /** The entity, as it is: whether it makes sense says {@link QuotaEntity#problem}. */
    public static QuotaEntity fromProto(io.kq.v1.QuotaEntity entity) {
        return new QuotaEntity(
                entity.hasUser() ? Optional.of(entity.getUser()) : Optional.empty(),
                entity.hasClientId() ? Optional.of(entity.getClientId()) : Optional.empty(),
                entity.hasIp() ? Optional.of(entity.getIp()) : Optional.empty());
    }

    public static io.kq.v1.Quota toProto(Quota quota) {
        io.kq.v1.Quota.Builder proto =
                io.kq.v1.Quota.newBuilder()
                        .setEntity(toProto(quota.entity()))
                        .setName(quota.name());
        write(quota.value(), proto::setValue, proto::setDecimalValue);
        return proto.build();
    }

    public static Quota fromProto(io.kq.v1.Quota quota) {
        return new Quota(
                fromProto(quota.getEntity()),
                quota.getName(),
                quota.hasDecimalValue() ? quota.getDecimalValue() : (double) quota.getValue());
    }

    /** The change of one quota; without a value, its removal. */
    public static QuotaChange toProto(String name, Optional<Double> value) {
        QuotaChange.Builder proto = QuotaChange.newBuilder().setName(name);
        value.ifPresent(exact -> write(exact, proto::setValue, proto::setDecimalValue));
        return proto.build();
    }

    /** The new value; empty if the quota is removed. */
    public static Optional<Double> value(QuotaChange change) {
        if (change.hasDecimalValue()) {
            return Optional.of(change.getDecimalValue());
        }
        return change.hasValue() ? Optional.of((double) change.getValue()) : Optional.empty();
    }

    /** Always sets the integer field: an older node takes a change without it for a removal. */
    public static void write(double value, LongConsumer roundedUp, DoubleConsumer exact) {
        roundedUp.accept((long) Math.ceil(value));
        if (!Quota.isWhole(value)) {
            exact.accept(value);
        }
    }
}
