package io.kq.mirror.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.mirror.compare.AccessModel.Resource;
import io.kq.mirror.source.AccessSettings;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.Grants;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserGroups;
import io.kq.protocol.acl.UserMembership;
import io.kq.runtime.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the comparison against what kq's authorizer decides for every request. */
class AccessDiffTest {
    private static final List<String> TOPICS = List.of("a", "ab", "b");
    private static final List<String> HOSTS =
            List.of("*", "*", "10.0.0.1", "10.0.0.0/31", "10.0.0.3/30", "::1", "::/126", "name");
    private static final List<String> ADDRESSES =
            List.of(
                    "10.0.0.0",
                    "10.0.0.1",
                    "10.0.0.2",
                    "10.0.0.4",
                    "0:0:0:0:0:0:0:1",
                    "0:0:0:0:0:0:0:2");
    private static final List<UserMembership> MEMBERS =
            List.of(new UserMembership("staff", "alice"));

    private record Side(List<AclBinding> acls, boolean open, boolean groups, boolean ranges) {
        AccessModel model() {
            return new AccessModel(
                    acls,
                    MEMBERS,
                    new AccessSettings(
                            Optional.of(open),
                            Optional.of(Set.of()),
                            Optional.of(groups),
                            Optional.of(ranges)));
        }

        List<Boolean> decisions() {
            AclRules rules = AclRules.of(acls).with(new UserGroups(MEMBERS));
            List<Boolean> all = new ArrayList<>();
            for (String user : List.of("alice", "token", "other")) {
                for (String address : ADDRESSES) {
                    List<Principal> claimed =
                            user.equals("token") ? List.of(Principal.group("staff")) : List.of();
                    Grants grants =
                            rules.grants(
                                    new AclClient(
                                            new Principal(user),
                                            address,
                                            open,
                                            groups,
                                            claimed,
                                            ranges),
                                    ResourceType.TOPIC);
                    for (AclOperation operation : ResourceType.TOPIC.operations()) {
                        TOPICS.forEach(topic ->
                                all.add(
                                        operation != AclOperation.ALL
                                                && grants.allows(operation, topic)));
                    }
                }
            }
            return all;
        }
    }

    @Test
    void findsADifferenceExactlyIfARequestIsDecidedDifferently() {
        List<Resource> resources =
                TOPICS.stream().map(name -> new Resource(ResourceType.TOPIC, name)).toList();
        Random random = new Random(1);
        Set<Boolean> outcomes = new HashSet<>();
        for (int i = 0; i < Seeds.count(2_000); i++) {
            List<AclBinding> acls = Stream.generate(() -> acl(random)).limit(6).toList();
            Side source = side(acls, random);
            Side local = side(acls, random);
            boolean equal = source.decisions().equals(local.decisions());
            assertThat(
                            new AccessDiff(
                                            source.model(),
                                            local.model(),
                                            resources,
                                            (who, resource, operation, wider) -> true)
                                    .byPrincipal()
                                    .isEmpty())
                    .as("%s%n%s", source, local)
                    .isEqualTo(equal);
            outcomes.add(equal);
        }
        assertThat(outcomes).hasSize(2);
    }

    private static Side side(List<AclBinding> acls, Random random) {
        return new Side(
                acls.stream().filter(acl -> random.nextInt(10) > 0).toList(),
                random.nextInt(5) == 0,
                random.nextInt(5) > 0,
                random.nextInt(5) > 0);
    }

    private static AclBinding acl(Random random) {
        return new AclBinding(
                ResourceType.TOPIC,
                pick(List.of("a", "ab", "b", "*"), random),
                pick(List.of(PatternType.LITERAL, PatternType.PREFIXED), random),
                Principal.parse(pick(List.of("User:alice", "User:*", "Group:staff"), random)),
                pick(List.copyOf(ResourceType.TOPIC.operations()), random),
                pick(List.of(AclPermission.ALLOW, AclPermission.DENY), random),
                pick(HOSTS, random));
    }

    private static <T> T pick(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }
}
