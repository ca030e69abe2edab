package io.kq.protocol.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.KnownValues;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * The indexed decision against one that reads every binding, over random sets of rules whose names
 * are short and made of two letters, so that they meet each other in each way.
 */
class AclRulesSimulationTest {

    private static final List<Principal> PRINCIPALS =
            List.of(new Principal("a"), new Principal("b"), Principal.ANYBODY);
    private static final List<ResourceType> TYPES = List.of(ResourceType.TOPIC, ResourceType.GROUP);

    /** Stands in no binding's name: what it ends is a name that no binding gives. */
    private static final String STRANGE = "~";

    private static final List<String> NAMES = names(3);

    /** The hosts of bindings, with the client's address that each one means. */
    private static final Map<String, String> ADDRESSES =
            Map.of("10.0.0.1", "10.0.0.1", "::1", "0:0:0:0:0:0:0:1", "localhost", "none");

    private static final List<String> HOSTS =
            List.of("*", "*", "*", "10.0.0.1", "::1", "localhost");

    private int yes;
    private int no;

    @Test
    void decidesAsReadingEveryBindingDoes() {
        long seed = Long.getLong("kq.seed", 7);
        RandomSource random = RandomSource.seeded(seed);
        for (int turn = 0; turn < 400; turn++) {
            Set<AclBinding> bindings = new TreeSet<>();
            AclRules rules = AclRules.NONE;
            for (int change = random.nextInt(4); change >= 0; change--) {
                List<AclBinding> added = someBindings(random, 1 + random.nextInt(12));
                List<AclBinding> removed = someOf(bindings, random);
                removed.forEach(bindings::remove);
                bindings.addAll(added);
                rules = rules.with(added, removed);
            }
            try {
                compare(
                        rules,
                        bindings,
                        one(List.of("10.0.0.1", "10.0.0.2", "0:0:0:0:0:0:0:1"), random),
                        random.nextInt(2) == 0);
            } catch (AssertionError | RuntimeException difference) {
                throw new AssertionError(
                        "-Dkq.seed=" + seed + " turn " + turn + " " + bindings, difference);
            }
        }
        assertThat(yes).isGreaterThan(1000);
        assertThat(no).isGreaterThan(1000);
    }

    private void compare(AclRules rules, Set<AclBinding> bindings, String address, boolean open) {
        assertThat(rules.bindings()).containsExactlyElementsOf(bindings);
        for (Principal principal : PRINCIPALS) {
            AclClient who = new AclClient(principal, address, open);
            for (ResourceType type : TYPES) {
                Grants grants = rules.grants(rules.generalize(who), type);
                for (AclOperation operation : KnownValues.of(AclOperation.class)) {
                    List<String> expected =
                            NAMES.stream()
                                    .filter(name -> reads(bindings, who, operation, type, name))
                                    .toList();
                    List<String> allowed =
                            NAMES.stream().filter(name -> grants.allows(operation, name)).toList();
                    String asked = who + " " + operation + " " + type;
                    assertThat(allowed).as(asked).isEqualTo(expected);
                    assertThat(grants.allowsAny(operation))
                            .as(asked)
                            .isEqualTo(!expected.isEmpty());
                    for (String start : List.of("", "x", "xy")) {
                        assertThat(grants.allowsEach(operation, start))
                                .as(asked + " " + start + "*")
                                .isEqualTo(
                                        NAMES.stream()
                                                .filter(name -> name.startsWith(start))
                                                .allMatch(expected::contains));
                    }
                    yes += allowed.size();
                    no += NAMES.size() - allowed.size();
                }
            }
        }
    }

    /** The rule as Kafka's documentation has it, binding by binding. */
    private static boolean reads(
            Collection<AclBinding> bindings,
            AclClient who,
            AclOperation asked,
            ResourceType type,
            String name) {
        if (asked == AclOperation.ALL) {
            for (AclOperation each : asked.implied()) {
                if (!reads(bindings, who, each, type, name)) {
                    return false;
                }
            }
            return true;
        }
        boolean allowed = false;
        boolean hasAcl = false;
        for (AclBinding binding : bindings) {
            boolean onResource =
                    binding.type() == type
                            && (binding.pattern() == PatternType.PREFIXED
                                    ? name.startsWith(binding.name())
                                    : name.equals(binding.name()) || binding.name().equals("*"));
            hasAcl |= onResource;
            boolean concerned =
                    onResource
                            && (binding.principal().equals(who.principal())
                                    || binding.principal().name().equals("*"))
                            && (binding.host().equals("*")
                                    || who.address().equals(ADDRESSES.get(binding.host())));
            boolean same = binding.operation() == asked || binding.operation() == AclOperation.ALL;
            if (concerned && binding.permission() == AclPermission.DENY && same) {
                return false;
            }
            allowed |=
                    concerned
                            && binding.permission() == AclPermission.ALLOW
                            && (same || binding.operation().implied().contains(asked));
        }
        return allowed || (who.allowedIfNoAcl() && !hasAcl);
    }

    private static List<AclBinding> someBindings(RandomSource random, int count) {
        List<AclBinding> bindings = new ArrayList<>();
        List<String> names = NAMES.stream().filter(name -> !name.endsWith(STRANGE)).toList();
        for (int i = 0; i < count; i++) {
            bindings.add(
                    new AclBinding(
                            one(TYPES, random),
                            one(names, random),
                            one(KnownValues.of(PatternType.class), random),
                            one(PRINCIPALS, random),
                            one(KnownValues.of(AclOperation.class), random),
                            random.nextInt(3) == 0 ? AclPermission.DENY : AclPermission.ALLOW,
                            one(HOSTS, random)));
        }
        return bindings;
    }

    private static List<AclBinding> someOf(Collection<AclBinding> bindings, RandomSource random) {
        return bindings.stream().filter(binding -> random.nextInt(3) == 0).toList();
    }

    /** All names of up to so many letters, the empty one too, each with and without an end. */
    private static List<String> names(int length) {
        List<String> names = new ArrayList<>(List.of("", AclBinding.ANY_NAME));
        for (int i = 0; i < names.size(); i++) {
            if (names.get(i).length() < length) {
                names.add(names.get(i) + "x");
                names.add(names.get(i) + "y");
            }
        }
        for (String name : List.copyOf(names)) {
            names.add(name + STRANGE);
        }
        return names;
    }

    private static <T> T one(List<T> values, RandomSource random) {
        return values.get(random.nextInt(values.size()));
    }
}
