package io.kq.cli.configs;

import io.kq.cli.failure.CommandFailure;
import io.kq.protocol.quota.QuotaEntity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Whose quotas are meant: a user's, a client id's, both at once, or an IP address's. */
record QuotaChoice(List<Part> parts) {

    enum Type {
        USER,
        CLIENT_ID,
        IP
    }

    /**
     * One type of entity.
     *
     * @param name empty: the default; null: any
     */
    record Part(Type type, @Nullable String name) {

        boolean isUser() {
            return type == Type.USER;
        }

        Optional<String> of(QuotaEntity entity) {
            return switch (type) {
                case USER -> entity.user();
                case CLIENT_ID -> entity.clientId();
                case IP -> entity.ip();
            };
        }

        private boolean fits(QuotaEntity entity) {
            return of(entity).filter(its -> name == null || name.equals(its)).isPresent();
        }
    }

    QuotaChoice {
        if ((parts.size() > 1 && parts.stream().anyMatch(part -> part.type() == Type.IP))
                || parts.stream().map(Part::type).distinct().count() < parts.size()) {
            throw CommandFailure.usage(
                    "a quota applies to one user, one client id, or one of each, or else to one IP"
                            + " address");
        }
    }

    /** From Kafka's long form: names belong to types in their order. */
    static QuotaChoice of(List<Type> types, List<String> names) {
        if (names.size() > types.size()) {
            throw CommandFailure.usage("more entity names than --entity-type options")
                    .next("put an --entity-type before each --entity-name");
        }
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < types.size(); i++) {
            parts.add(new Part(types.get(i), i < names.size() ? names.get(i) : null));
        }
        return new QuotaChoice(parts);
    }

    /** Whether a quota of {@code entity} is one of these, be it for more than was asked for. */
    boolean fits(QuotaEntity entity) {
        return parts.stream().allMatch(part -> part.fits(entity));
    }

    /** The same without the entities that have a further part. */
    boolean fitsExactly(QuotaEntity entity) {
        boolean ofBoth = entity.user().isPresent() && entity.clientId().isPresent();
        return fits(entity) && ofBoth == (parts.size() == 2);
    }

    /** The one that is to be changed. */
    QuotaEntity entity() {
        if (parts.stream().anyMatch(part -> part.name() == null)) {
            throw CommandFailure.usage(
                    "--alter requires --entity-name or --entity-default for each entity type");
        }
        return new QuotaEntity(name(Type.USER), name(Type.CLIENT_ID), name(Type.IP));
    }

    private Optional<String> name(Type type) {
        return parts.stream().filter(part -> part.type() == type).findFirst().map(Part::name);
    }
}
