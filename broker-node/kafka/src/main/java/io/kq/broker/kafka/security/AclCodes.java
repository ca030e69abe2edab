package io.kq.broker.kafka.security;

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
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** ACLs and ACL filters in Kafka's wire codes. */
final class AclCodes {

    private static final byte UNKNOWN = 0;
    private static final byte ANY = 1;
    private static final byte MATCH = 2;

    /** The fields of an ACL or of a filter, as a request has them. In a filter, null is any. */
    record Fields(
            byte type,
            @Nullable String name,
            byte pattern,
            @Nullable String principal,
            @Nullable String host,
            byte operation,
            byte permission) {}

    private AclCodes() {}

    /**
     * The ACL that the fields describe.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static AclBinding binding(Fields fields) {

        AclBinding binding =
                new AclBinding(
                        type(fields.type())
                                .orElseThrow(() -> unsupported("resource type", fields.type())),
                        Objects.requireNonNullElse(fields.name(), ""),
                        find(PatternType.class, AclCodes::code, fields.pattern())
                                .orElseThrow(() -> unsupported("pattern type", fields.pattern())),
                        principal(fields.principal())
                                .orElseThrow(
                                        () -> invalid("A principal must have the form User:name.")),
                        operation(fields.operation())
                                .orElseThrow(() -> unsupported("operation", fields.operation())),
                        permission(fields.permission())
                                .orElseThrow(
                                        () -> unsupported("permission type", fields.permission())),
                        Objects.requireNonNullElse(fields.host(), ""));
        Optional<String> problem = binding.problem();
        if (problem.isPresent()) {
            throw invalid(problem.get());
        }
        return binding;
    }

    /**
     * The filter that the fields describe.
     *
     * @return empty: it selects only what cannot be stored, such as a principal without a type
     * @throws RejectedException INVALID_ARGUMENT
     */
    static Optional<AclFilter> filter(Fields fields) {
        if (fields.type() == UNKNOWN
                || fields.operation() == UNKNOWN
                || fields.permission() == UNKNOWN) {
            throw invalid("An ACL filter must not contain UNKNOWN.");
        }
        AclFilter filter =
                new AclFilter(
                        type(fields.type()),
                        Optional.ofNullable(fields.name()),
                        names(fields.pattern()),
                        principal(fields.principal()),
                        operation(fields.operation()),
                        permission(fields.permission()),
                        Optional.ofNullable(fields.host()));
        // An empty part means any, so a value that kq does not know must not become one.
        // Nor must an empty text, which means any in a forwarded filter.
        boolean isComplete =
                (filter.type().isPresent() || fields.type() == ANY)
                        && (filter.principal().isPresent() || fields.principal() == null)
                        && (filter.operation().isPresent() || fields.operation() == ANY)
                        && (filter.permission().isPresent() || fields.permission() == ANY)
                        && !"".equals(fields.name())
                        && !"".equals(fields.host());
        return isComplete ? Optional.of(filter) : Optional.empty();
    }

    static byte code(ResourceType type) {
        return switch (type) {
            case TOPIC -> 2;
            case GROUP -> 3;
            case CLUSTER -> 4;
            case TRANSACTIONAL_ID -> 5;
            case DELEGATION_TOKEN -> 6;
            case USER -> 7;
            case SUBJECT, UNKNOWN -> UNKNOWN;
        };
    }

    static byte code(PatternType pattern) {
        return switch (pattern) {
            case LITERAL -> 3;
            case PREFIXED -> 4;
            case UNKNOWN -> UNKNOWN;
        };
    }

    static byte code(AclPermission permission) {
        return switch (permission) {
            case DENY -> 2;
            case ALLOW -> 3;
            case UNKNOWN -> UNKNOWN;
        };
    }

    private static NameFilter names(byte code) {
        if (code == ANY || code == MATCH) {
            return code == ANY ? NameFilter.ANY : NameFilter.MATCH;
        }
        PatternType pattern =
                find(PatternType.class, AclCodes::code, code)
                        .orElseThrow(() -> unsupported("pattern type", code));
        return pattern == PatternType.LITERAL ? NameFilter.LITERAL : NameFilter.PREFIXED;
    }

    private static Optional<ResourceType> type(byte code) {
        return find(ResourceType.class, AclCodes::code, code).filter(AclCodes::isKafkas);
    }

    /** Kafka clients fail on a resource type that Kafka lacks, so they never see such ACLs. */
    static boolean isKafkas(ResourceType type) {
        return code(type) != UNKNOWN;
    }

    /** Filters that select what {@code filter} does, among the ACLs that Kafka clients see. */
    static Stream<AclFilter> visible(AclFilter filter) {
        return filter.type().isPresent()
                ? Stream.of(filter)
                : Arrays.stream(ResourceType.values())
                        .filter(AclCodes::isKafkas)
                        .map(type ->
                                new AclFilter(
                                        Optional.of(type),
                                        filter.name(),
                                        filter.names(),
                                        filter.principal(),
                                        filter.operation(),
                                        filter.permission(),
                                        filter.host()));
    }

    private static Optional<AclOperation> operation(byte code) {
        return find(AclOperation.class, AuthorizedOperations::code, code);
    }

    private static Optional<AclPermission> permission(byte code) {
        return find(AclPermission.class, AclCodes::code, code);
    }

    private static Optional<Principal> principal(@Nullable String text) {
        try {
            return Optional.ofNullable(text).map(Principal::parse);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static <E extends Enum<E>> Optional<E> find(
            Class<E> type, Function<E, Byte> codeOf, byte code) {
        return KnownValues.of(type).stream()
                .filter(value -> codeOf.apply(value) == code)
                .findFirst();
    }

    private static RejectedException unsupported(String field, byte code) {
        return invalid("kq does not support ACLs with the " + field + " " + code + ".");
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, message);
    }
}
