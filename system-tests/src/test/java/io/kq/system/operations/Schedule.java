package io.kq.system.operations;

import io.kq.system.faults.transaction.TransactionClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run. The features are completed with what they and the operations need.
 *
 * @param seed chooses the nodes of each step, and the clients' actions
 * @param client of the transactional workload
 */
record Schedule(
        long seed, Set<Feature> features, TransactionClient client, List<Operation> operations) {
    static final int NODES = 3;

    /** So many consecutive seeds have every operation that seeds choose from. */
    static final int SEEDS_PER_CYCLE = 20;

    private static final int STEPS = 5;

    /**
     * @param victim the node that the operation is about
     * @param second another node, for operations that need one
     */
    record Step(Operation operation, int victim, int second) {
        int third() {
            return NODES * (NODES - 1) / 2 - victim - second;
        }
    }

    Schedule {
        features = completed(features, operations);
        operations = List.copyOf(operations);
        Optional<String> conflict = conflict(features, operations);
        if (conflict.isPresent()) {
            throw new IllegalArgumentException(conflict.get());
        }
        int restore = operations.indexOf(Operations.RESTORE_METADATA);
        if (restore >= 0 && restore < operations.size() - 1) {
            throw new IllegalArgumentException(
                    Operations.RESTORE_METADATA + " must be the last operation");
        }
    }

    private static Set<Feature> completed(Set<Feature> features, List<Operation> operations) {
        Set<Feature> all = new TreeSet<>(features);
        operations.forEach(operation -> all.addAll(operation.needs()));
        List.copyOf(all).forEach(feature -> feature.prerequisite().ifPresent(all::add));
        return Collections.unmodifiableSet(all);
    }

    private static Optional<String> conflict(Set<Feature> features, List<Operation> operations) {
        Set<Feature> all = completed(features, operations);
        return operations.stream()
                .flatMap(
                        one ->
                                all.stream()
                                        .filter(one.excludes()::contains)
                                        .map(feature -> one + " cannot run with " + feature))
                .findFirst();
    }

    /** The seed's share of the operations and random ones, with about half of the features. */
    static Schedule of(long seed, boolean asRoot) {
        SplittableRandom random = new SplittableRandom(seed).split();
        List<Operation> all = choices(asRoot);
        List<Operation> operations = new ArrayList<>();
        for (int i = Math.floorMod(seed, SEEDS_PER_CYCLE); i < all.size(); i += SEEDS_PER_CYCLE) {
            operations.add(random.nextInt(operations.size() + 1), all.get(i));
        }
        while (operations.size() < STEPS) {
            int position = random.nextInt(operations.size() + 1);
            operations.add(position, all.get(random.nextInt(all.size())));
            if (conflict(Set.of(), operations).isPresent()) {
                operations.remove(position);
            }
        }
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        for (Feature feature : Feature.optional()) {
            if (random.nextBoolean() && conflict(Set.of(feature), operations).isEmpty()) {
                features.add(feature);
            }
        }
        TransactionClient[] clients = TransactionClient.values();
        return new Schedule(seed, features, clients[random.nextInt(clients.length)], operations);
    }

    /** The operations that seeds choose from. */
    static List<Operation> choices(boolean asRoot) {
        return Operations.ALL.stream()
                .filter(
                        one ->
                                !one.equals(Operations.RESTORE_METADATA)
                                        && (asRoot || !one.needsRoot()))
                .toList();
    }

    /**
     * The named schedules. Those of one workload have short timeouts, so that clients retry during
     * each fault.
     */
    static Map<String, Schedule> named(long seed) {
        Set<Feature> quick = Set.of(Feature.SHORT_TIMEOUTS);
        Set<Feature> all = EnumSet.range(Feature.KAFKA_COOPERATIVE, Feature.QUOTAS);
        all.remove(Feature.KAFKA_CONSUMER); // the transactions have such a group
        TransactionClient kafka = TransactionClient.KAFKA_CONSUMER;
        Map<String, Schedule> named = new LinkedHashMap<>();
        named.put(
                "short", new Schedule(seed, all, kafka, select(Operations.ALL, "kill-controller")));
        named.put("processes", new Schedule(seed, all, kafka, Operations.PROCESSES));
        named.put("network", new Schedule(seed, all, kafka, Operations.NETWORK));
        named.put("disks", new Schedule(seed, all, kafka, Operations.DISKS));
        named.put("rollbacks", new Schedule(seed, quick, kafka, Operations.ROLLBACKS));
        named.put("maintenance", new Schedule(seed, quick, kafka, Operations.MAINTENANCE));
        named.put("transactions", new Schedule(seed, quick, kafka, Operations.TRANSACTIONS));
        named.put("queues", new Schedule(seed, quick, TransactionClient.GRPC, Operations.QUEUES));
        return named;
    }

    /** The choices with these comma-separated names. */
    static <T> List<T> select(List<T> choices, String names) {
        return Stream.of(names.split(",", -1))
                .filter(name -> !name.isEmpty())
                .map(name -> find(choices, name))
                .toList();
    }

    static <T> T find(Collection<T> choices, String name) {
        return choices.stream()
                .filter(choice -> choice.toString().equals(name))
                .findFirst()
                .orElseThrow(
                        () ->
                                new IllegalArgumentException(
                                        "'" + name + "' is not one of " + choices));
    }

    List<Step> steps() {
        SplittableRandom random = new SplittableRandom(seed);
        List<Step> steps = new ArrayList<>();
        for (Operation operation : operations) {
            int victim = random.nextInt(NODES);
            steps.add(new Step(operation, victim, (victim + random.nextInt(1, NODES)) % NODES));
        }
        return steps;
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** The arguments that repeat it. */
    @Override
    public String toString() {
        return "--seed="
                + seed
                + " --features="
                + names(features)
                + " --client="
                + client
                + " --operations="
                + names(operations);
    }

    private static String names(Collection<?> all) {
        return all.stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
