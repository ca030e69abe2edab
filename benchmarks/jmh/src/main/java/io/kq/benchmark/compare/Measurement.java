package io.kq.benchmark.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.benchmark.compare.Product.Batching;
import io.kq.benchmark.compare.Product.Writer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Runs one measurement by its name and prints what it found on one line. */
public final class Measurement {

    private Measurement() {}

    /**
     * Arguments: bootstrap servers (the product has them), the name, and the measurement's own.
     * Nodes are given by their process ids.
     */
    public static void run(Product product, String[] args)
            throws IOException, InterruptedException {
        if (args[1].equals("turns")) {
            turns(product, args[0]);
            return;
        }
        String[] rest = Arrays.copyOfRange(args, 2, args.length);
        Figures found =
                switch (args[1]) {
                    case "write" -> write(product, rest, false);
                    case "write-keyed" -> write(product, rest, true);
                    case "read" -> read(product, rest);
                    case "read-groups" -> readGroups(product, rest);
                    case "fill" -> fill(product, rest);
                    case "end-to-end" -> endToEnd(product, rest);
                    case "gap" -> gap(product, rest);
                    case "take-over" -> new Takeover(product, args[0], rest[0]).run();
                    case "crowd" -> Crowd.run(product, rest[0], rest[1], Integer.parseInt(rest[2]));
                    case "member" -> member(product, rest);
                    case "answer" -> answer(product, args[0], rest);
                    case "topics" -> topics(product, rest);
                    case "create" -> create(product, rest);
                    case "delete" -> delete(product, rest[0]);
                    default -> product.measure(args[1], rest);
                };
        System.out.println(found);
        System.out.flush();
    }

    /** One measurement for each line of standard input, whose words are its name and arguments. */
    private static void turns(Product product, String bootstrap)
            throws IOException, InterruptedException {
        BufferedReader asked = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = asked.readLine(); line != null; line = asked.readLine()) {
            run(product, (bootstrap + " " + line).split(" "));
        }
    }

    /** TOPIC[,TOPIC...] RECORD_BYTES BATCHING CLIENTS PER_SECOND WARM_UP_SECONDS SECONDS NODE... */
    private static Figures write(Product product, String[] args, boolean keyed)
            throws InterruptedException {
        WriteLoad.Plan plan =
                new WriteLoad.Plan(
                        List.of(args[0].split(",")),
                        Integer.parseInt(args[1]),
                        keyed,
                        Batching.valueOf(args[2].toUpperCase(Locale.ROOT)),
                        Integer.parseInt(args[3]),
                        Double.parseDouble(args[4]),
                        Double.parseDouble(args[5]),
                        Double.parseDouble(args[6]));
        return new WriteLoad(plan).run(product, pids(args, 7));
    }

    /** TOPIC RECORD_BYTES RECORDS PARTITIONS: all partitions get the same. */
    private static Figures fill(Product product, String[] args) {
        byte[][] values = WriteLoad.letters(Integer.parseInt(args[1]));
        long count = Long.parseLong(args[2]);
        int partitions = Integer.parseInt(args[3]);
        LongAdder acknowledged = new LongAdder();
        try (Writer writer = product.writer(Batching.TUNED)) {
            for (long i = 0; i < count; i++) {
                byte[] value = values[(int) (i % values.length)];
                writer.send(
                        args[0],
                        (int) (i % partitions),
                        value,
                        well -> acknowledged.add(well ? 1 : 0));
            }
        }
        if (acknowledged.sum() != count) {
            throw new IllegalStateException("acknowledged " + acknowledged + " of " + count);
        }
        return new Figures();
    }

    /** TOPIC RECORD_BYTES PER_SECOND WARM_UP_SECONDS SECONDS */
    private static Figures endToEnd(Product product, String[] args) throws InterruptedException {
        double[] seconds = {Double.parseDouble(args[3]), Double.parseDouble(args[4])};
        int recordBytes = Integer.parseInt(args[1]);
        return new EndToEnd()
                .run(product, args[0], recordBytes, Double.parseDouble(args[2]), seconds);
    }

    /** TOPIC SIGNAL metadata|other NODE... */
    private static Figures gap(Product product, String[] args)
            throws IOException, InterruptedException {
        return new WriteGap(args[0])
                .run(product, args[1], args[2].equals("metadata"), pids(args, 3));
    }

    /** TOPIC GROUP */
    private static Figures member(Product product, String[] args) {
        Member.run(product, args[0], args[1]);
        return new Figures();
    }

    /** TOPIC PARTITIONS NODE */
    private static Figures answer(Product product, String address, String[] args)
            throws InterruptedException {
        return new FirstAnswer(product, address)
                .run(args[0], Integer.parseInt(args[1]), Long.parseLong(args[2]));
    }

    /** PREFIX APART TOGETHER */
    private static Figures topics(Product product, String[] args) throws InterruptedException {
        try (Administration administration = product.administration()) {
            return new TopicCreation(administration, args[0])
                    .run(Integer.parseInt(args[1]), Integer.parseInt(args[2]));
        }
    }

    /** WARM_UP_TOPIC TOPIC[,TOPIC...] RECORDS NODE... */
    private static Figures read(Product product, String[] args) {
        return new ReadLoad(product).run(args[0], args[1], Long.parseLong(args[2]), pids(args, 3));
    }

    /** TOPIC RECORDS GROUP_PREFIX GROUPS NODE... */
    private static Figures readGroups(Product product, String[] args) throws InterruptedException {
        return new GroupReadLoad(product, args[0], Long.parseLong(args[1]))
                .run(args[2], Integer.parseInt(args[3]), pids(args, 4));
    }

    /** TOPIC[,TOPIC...] PARTITIONS REPLICAS [KEY=VALUE]: and waits until they are ready. */
    private static Figures create(Product product, String[] args) throws InterruptedException {
        List<String> topics = List.of(args[0].split(","));
        int partitions = Integer.parseInt(args[1]);
        Map<String, String> configs =
                args.length < 4
                        ? Map.of()
                        : Map.of(args[3].split("=", 2)[0], args[3].split("=", 2)[1]);
        try (Administration administration = product.administration()) {
            administration.create(topics, partitions, Integer.parseInt(args[2]), configs);
            while (administration.whole(topics) < partitions * topics.size()) {
                Thread.sleep(10);
            }
            administration.askLeaders(topics, partitions); // no first batch is to be refused
        }
        return new Figures();
    }

    /** TOPIC[,TOPIC...] */
    private static Figures delete(Product product, String topics) {
        try (Administration administration = product.administration()) {
            List.of(topics.split(",")).forEach(administration::delete);
        }
        return new Figures();
    }

    private static List<Long> pids(String[] args, int from) {
        return Arrays.stream(args, from, args.length).map(Long::valueOf).toList();
    }
}
