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
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    /** So many seeds, from a multiple of it on, have every operation that seeds choose from. */
    static final int SEEDS_PER_CYCLE = 20;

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
        if (operations.stream().map(Operation::isOnOneNode).distinct().count() > 1) {
            throw new IllegalArgumentException("one-node operations cannot run with others");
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
        return all.addAll(all.stream().flatMap(feature -> feature.prerequisite().stream()).toList())
                ? completed(all, operations)
                : Collections.unmodifiableSet(all);
    }

    private static Optional<String> conflict(Set<Feature> features, List<Operation> operations) {
        Set<Feature> all = completed(features, operations);
        return operations.stream()
                .flatMap(one ->
                        all.stream()
                                .filter(one.excludes()::contains)
                                .map(feature -> one + " cannot run with " + feature))
                .findFirst();
    }

    /** The seed's share of the operations, with about half of the features. */
    static Schedule of(long seed, boolean asRoot) {
        SplittableRandom random = new SplittableRandom(seed).split();

        List<Operation> operations =
                deal(Math.floorDiv(seed, SEEDS_PER_CYCLE), asRoot)
                        .get(Math.floorMod(seed, SEEDS_PER_CYCLE));
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        for (Feature feature : Feature.optional()) {
            if (random.nextBoolean() && conflict(Set.of(feature), operations).isEmpty()) {
                features.add(feature);
            }
        }
        // They differ only in their group protocol, and each costs as much as the gRPC workload.
        List<Feature> kafka =
                List.of(Feature.KAFKA_EAGER, Feature.KAFKA_COOPERATIVE, Feature.KAFKA_CONSUMER);
        if (features.removeAll(kafka)) {
            features.add(kafka.get(Math.floorMod(seed, kafka.size())));
        }
        TransactionClient[] clients = TransactionClient.values();
        TransactionClient client = clients[random.nextInt(clients.length)];
        if (completed(features, operations).contains(Feature.QUEUES) && random.nextBoolean()) {
            features.add(Feature.ORDERED_QUEUE);
        }
        return new Schedule(seed, features, client, operations);
    }

    /** Shuffles the operations, and deals them to the seeds of a cycle. */
    private static List<List<Operation>> deal(long cycle, boolean asRoot) {
        SplittableRandom random = new SplittableRandom(cycle);
        List<Operation> deck = new ArrayList<>(choices(asRoot));
        List<List<Operation>> hands =
                Stream.<List<Operation>>generate(ArrayList::new).limit(SEEDS_PER_CYCLE).toList();
        for (int turn = 0; !deck.isEmpty(); turn++) {
            List<Operation> hand = hands.get(turn % SEEDS_PER_CYCLE);
            hand.add(deck.remove(random.nextInt(deck.size())));
            if (conflict(Set.of(), hand).isPresent()) {
                deck.add(hand.remove(hand.size() - 1));
            }
        }
        return hands;
    }

    /** The operations that seeds choose from. */
    static List<Operation> choices(boolean asRoot) {
        return Operations.ALL.stream()
                .filter(one -> !one.isOnOneNode())
                .filter(one -> !Operations.NAMED_ONLY.contains(one) && (asRoot || !one.needsRoot()))
                .toList();
    }

    /**
     * The named schedules. Those of one workload have short timeouts, so that clients retry during
     * each fault.
     */
    static Map<String, Schedule> named(long seed) {
        Set<Feature> quick = Set.of(Feature.SHORT_TIMEOUTS, Feature.FAST_WRITES);
        Set<Feature> all = EnumSet.range(Feature.KAFKA_COOPERATIVE, Feature.QUOTAS);
        all.remove(Feature.KAFKA_CONSUMER); // the transactions have such a group
        TransactionClient kafka = TransactionClient.KAFKA_CONSUMER;
        Map<String, Schedule> named = brief(seed);
        named.put("processes", new Schedule(seed, all, kafka, Operations.PROCESSES));
        named.put("network", new Schedule(seed, all, kafka, Operations.NETWORK));
        named.put("disks", new Schedule(seed, all, kafka, Operations.DISKS));
        named.put("one-node", new Schedule(seed, Set.of(), kafka, Operations.ONE_NODE));
        named.put("rollbacks", new Schedule(seed, quick, kafka, Operations.ROLLBACKS));
        named.put("maintenance", new Schedule(seed, quick, kafka, Operations.MAINTENANCE));
        named.put("transactions", new Schedule(seed, quick, kafka, Operations.TRANSACTIONS));
        named.put("queues", new Schedule(seed, quick, TransactionClient.GRPC, Operations.QUEUES));
        named.put("inbound", new Schedule(seed, quick, kafka, Operations.INBOUND));
        named.put("files", new Schedule(seed, quick, kafka, Operations.FILES));
        named.put(
                "backup",
                new Schedule(
                        seed,
                        Set.of(Feature.SHORT_TIMEOUTS, Feature.BACKUP),
                        kafka,
                        select(
                                Operations.ALL,
                                "kill-controller,transaction-kill-coordinator,restore-topic")));
        List<Operation> sick =
                select(Operations.ALL, "stall-disk,stall-disk-controller,degrade-disk-controller");
        named.put("sick-disks", new Schedule(seed, Set.of(Feature.TRANSACTIONS), kafka, sick));
        Set<Feature> slower = Set.of(Feature.SHORT_TIMEOUTS);
        BiConsumer<String, String> define =
                (name, operations) ->
                        named.put(
                                name,
                                new Schedule(
                                        seed, slower, kafka, select(Operations.ALL, operations)));
        define.accept("time", "clock-jump,clock-jump-controller,pause-clients");
        define.accept("slow-disk", "slow-disk,slow-disk-follower");
        define.accept("mirror", "mirror");
        define.accept("elr", "kill-lone-leader");
        define.accept("undelete", "undelete");
        define.accept("balance", "double-and-halve");
        named.put(
                "tiers",
                new Schedule(
                        seed,
                        Set.of(Feature.SHORT_TIMEOUTS, Feature.TOTAL_LOSS),
                        kafka,
                        select(
                                Operations.ALL,
                                "kill,kill-controller,store-hang,tier-new-replica,store-audit")));
        define.accept(
                "tiered-transactions",
                "store-hang,transaction-kill-coordinator,transaction-truncation,"
                    + "transaction-reassignment,transaction-retention,transaction-delete-records");
        return named;
    }

    /** The named schedules that take a few minutes at most, with the clients' default timeouts. */
    private static Map<String, Schedule> brief(long seed) {
        TransactionClient kafka = TransactionClient.KAFKA_CONSUMER;
        Map<String, Schedule> named = new LinkedHashMap<>();
        named.put(
                "short",
                new Schedule(
                        seed,
                        Set.of(Feature.TRANSACTIONS, Feature.TIERS),
                        kafka,
                        select(Operations.ALL, "kill-controller")));
        named.put(
                "secured",
                new Schedule(
                        seed,
                        Set.of(Feature.QUEUES, Feature.TLS, Feature.SASL, Feature.ACLS),
                        kafka,
                        select(
                                Operations.ALL,
                                "rotate-keytab,kill-group-coordinator,pause-group-coordinator,"
                                        + "reset-once,kill-kdc")));
        named.put(
                "streams",
                new Schedule(
                        seed,
                        Set.of(Feature.STREAMS, Feature.ACLS),
                        kafka,
                        select(Operations.ALL, "kill-controller,pause,kill-all")));
        named.put(
                "saturated",
                new Schedule(
                        seed,
                        Set.of(Feature.SATURATION),
                        kafka,
                        select(Operations.ALL, "kill-controller,pause")));
        named.put(
                "upgraded",
                new Schedule(
                        seed,
                        Set.of(Feature.UPGRADED, Feature.TRANSACTIONS),
                        kafka,
                        select(
                                Operations.ALL,
                                "kill-group-coordinator,pause-group-coordinator,kill-controller")));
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
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + name + "' is not one of " + choices));
    }

    /** Each step begins with these replicas, so a node leads the partition with its own number. */
    static List<Integer> replicasLedBy(int partition) {
        return IntStream.range(0, NODES).mapToObj(i -> (partition + i) % NODES).toList();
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

    boolean isOnOneNode() {
        return operations.stream().anyMatch(Operation::isOnOneNode);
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
