package io.kq.mirror.source;

import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.Principal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The source's ACLs.
 *
 * @param unsupported those that kq cannot store, each with the reason
 * @param lacksDenial whether one of those denies something
 */
public record SourceAcls(
        Set<io.kq.protocol.acl.AclBinding> bindings,
        List<String> unsupported,
        boolean lacksDenial) {

    static SourceAcls of(Collection<AclBinding> acls) {
        Set<io.kq.protocol.acl.AclBinding> bindings = new TreeSet<>();
        List<String> unsupported = new ArrayList<>();
        boolean lacksDenial = false;
        for (AclBinding acl : acls) {
            try {
                bindings.add(fromKafka(acl));
            } catch (IllegalArgumentException e) {
                unsupported.add(acl + ": " + e.getMessage());
                lacksDenial |= acl.entry().permissionType() != AclPermissionType.ALLOW;
            }
        }
        return new SourceAcls(bindings, unsupported, lacksDenial);
    }

    private static io.kq.protocol.acl.AclBinding fromKafka(AclBinding acl) {
        var binding =
                new io.kq.protocol.acl.AclBinding(
                        io.kq.protocol.acl.ResourceType.valueOf(
                                acl.pattern().resourceType().name()),
                        acl.pattern().name(),
                        io.kq.protocol.acl.PatternType.valueOf(acl.pattern().patternType().name()),
                        Principal.parse(acl.entry().principal()),
                        io.kq.protocol.acl.AclOperation.valueOf(acl.entry().operation().name()),
                        AclPermission.valueOf(acl.entry().permissionType().name()),
                        acl.entry().host());
        if (binding.problem().isPresent()) {
            throw new IllegalArgumentException(binding.problem().get());
        }
        return binding;
    }

    static AclBinding kafkaFence(String topic) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:*", "*", AclOperation.WRITE, AclPermissionType.DENY));
    }

    /** The ACL that keeps producers from a topic. Open transactions can still end. */
    public static io.kq.protocol.acl.AclBinding fence(String topic) {
        return fromKafka(kafkaFence(topic));
    }
}
