package io.kq.protocol.rpc;

import static io.kq.protocol.KnownValues.requireKnown;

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
import io.kq.v1.AclNameFilter;
import io.kq.v1.AclPatternType;
import io.kq.v1.AclResourceType;
import java.util.Locale;
import java.util.Optional;

/**
 * Bindings and filters as messages and back. The words of both sides are the same but for the
 * enum's name that protobuf wants before them. What this version has no word for is refused or, in
 * a response, UNKNOWN, and never taken for "any". Any thread.
 */
public final class AclCodec {

    private static final String TYPE = "ACL_RESOURCE_TYPE_";
    private static final String PATTERN = "ACL_PATTERN_TYPE_";
    private static final String NAMES = "ACL_NAME_FILTER_";
    private static final String OPERATION = "ACL_OPERATION_";
    private static final String PERMISSION = "ACL_PERMISSION_";
    private static final String UNSPECIFIED = "UNSPECIFIED";

    private AclCodec() {}

    public static io.kq.v1.AclBinding toProto(AclBinding binding) {
        return io.kq.v1.AclBinding.newBuilder()
                .setResourceType(AclResourceType.valueOf(TYPE + requireKnown(binding.type())))
                .setResourceName(binding.name())
                .setPatternType(AclPatternType.valueOf(PATTERN + requireKnown(binding.pattern())))
                .setPrincipal(binding.principal().toString())
                .setOperation(
                        io.kq.v1.AclOperation.valueOf(
                                OPERATION + requireKnown(binding.operation())))
                .setPermission(
                        io.kq.v1.AclPermission.valueOf(
                                PERMISSION + requireKnown(binding.permission())))
                // Nodes before 0.3.0 stop at a stored ACL that has the field.
                .setHost(binding.isForAllHosts() ? "" : binding.host())
                .build();
    }

    /**
     * The binding, as it is: whether it makes sense says {@link AclBinding#problem}.
     *
     * @throws RejectedException INVALID_ARGUMENT (metadata field): a part is missing or not known
     */
    public static AclBinding fromProto(io.kq.v1.AclBinding binding) {
        return new AclBinding(
                required(ResourceType.class, TYPE, binding.getResourceType()),
                binding.getResourceName(),
                required(PatternType.class, PATTERN, binding.getPatternType()),
                principal(binding.getPrincipal()),
                required(AclOperation.class, OPERATION, binding.getOperation()),
                required(AclPermission.class, PERMISSION, binding.getPermission()),
                optional(binding.getHost()).orElse(AclBinding.ANY_HOST));
    }

    /** The binding in a response. A part that this version does not know is UNKNOWN. */
    public static AclBinding fromResponse(io.kq.v1.AclBinding binding) {
        return new AclBinding(
                find(ResourceType.class, TYPE, binding.getResourceType())
                        .orElse(ResourceType.UNKNOWN),
                binding.getResourceName(),
                find(PatternType.class, PATTERN, binding.getPatternType())
                        .orElse(PatternType.UNKNOWN),
                principal(binding.getPrincipal()),
                find(AclOperation.class, OPERATION, binding.getOperation())
                        .orElse(AclOperation.UNKNOWN),
                find(AclPermission.class, PERMISSION, binding.getPermission())
                        .orElse(AclPermission.UNKNOWN),
                optional(binding.getHost()).orElse(AclBinding.ANY_HOST));
    }

    public static io.kq.v1.AclFilter toProto(AclFilter filter) {
        io.kq.v1.AclFilter.Builder proto = io.kq.v1.AclFilter.newBuilder();
        filter.type()
                .ifPresent(t ->
                        proto.setResourceType(AclResourceType.valueOf(TYPE + requireKnown(t))));
        filter.name().ifPresent(proto::setResourceName);
        if (filter.names() != NameFilter.ANY) {
            proto.setNameFilter(AclNameFilter.valueOf(NAMES + filter.names()));
        }
        filter.principal().ifPresent(principal -> proto.setPrincipal(principal.toString()));
        filter.operation()
                .ifPresent(o ->
                        proto.setOperation(
                                io.kq.v1.AclOperation.valueOf(OPERATION + requireKnown(o))));
        filter.permission()
                .ifPresent(p ->
                        proto.setPermission(
                                io.kq.v1.AclPermission.valueOf(PERMISSION + requireKnown(p))));
        filter.host().ifPresent(proto::setHost);
        return proto.build();
    }

    /**
     * The filter.
     *
     * @throws RejectedException INVALID_ARGUMENT (metadata field): a part is not known
     */
    public static AclFilter fromProto(io.kq.v1.AclFilter filter) {
        return new AclFilter(
                optional(ResourceType.class, TYPE, filter.getResourceType()),
                optional(filter.getResourceName()),
                optional(NameFilter.class, NAMES, filter.getNameFilter()).orElse(NameFilter.ANY),
                optional(filter.getPrincipal()).map(AclCodec::principal),
                optional(AclOperation.class, OPERATION, filter.getOperation()),
                optional(AclPermission.class, PERMISSION, filter.getPermission()),
                optional(filter.getHost()));
    }

    private static Optional<String> optional(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    /** Empty if it is not set. */
    private static <E extends Enum<E>> Optional<E> optional(
            Class<E> words, String prefix, Enum<?> proto) {
        return proto.name().equals(prefix + UNSPECIFIED)
                ? Optional.empty()
                : Optional.of(required(words, prefix, proto));
    }

    private static <E extends Enum<E>> Optional<E> find(
            Class<E> words, String prefix, Enum<?> proto) {
        return KnownValues.find(words, proto.name().replace(prefix, ""));
    }

    private static <E extends Enum<E>> E required(Class<E> words, String prefix, Enum<?> proto) {
        return find(words, prefix, proto).orElseThrow(() -> missingOrUnknown(prefix, proto));
    }

    private static RejectedException missingOrUnknown(String prefix, Enum<?> proto) {
        String field =
                prefix.substring("ACL_".length(), prefix.length() - 1).toLowerCase(Locale.ROOT);
        String missing = proto.name().equals(prefix + UNSPECIFIED) ? "is missing" : "is not known";
        return refusal(field, "the " + field.replace('_', ' ') + " of an ACL " + missing);
    }

    private static Principal principal(String text) {
        try {
            return Principal.parse(text);
        } catch (IllegalArgumentException e) {
            throw refusal("principal", String.valueOf(e.getMessage()));
        }
    }

    private static RejectedException refusal(String field, String problem) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, problem).with("field", field);
    }
}
