package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Damage to the segment files of the workload's topic, while their node is down. */
record FileDamage(ClusterUnderLoad load, Testbed testbed, SplittableRandom random) {

    void tearTails(NodeProcess victim) throws IOException {
        load.begin("torn tails", victim);
        victim.kill();
        long lost = 0;
        for (Path segment : lastSegments(victim)) {
            try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
                long bytes = Math.min(file.length(), random.nextInt(1, 400));
                file.setLength(file.length() - bytes);
                lost += bytes;
            }
        }
        assertThat(lost).as("lost bytes").isPositive();
        load.tookEffect("the logs lost " + lost + " bytes");
        victim.start();
    }

    void appendGarbage(NodeProcess victim) throws IOException {
        load.begin("garbage tails", victim);
        victim.kill();
        for (Path segment : lastSegments(victim)) {
            byte[] garbage = new byte[random.nextInt(1, 4096)];
            random.nextBytes(garbage);
            Files.write(segment, garbage, StandardOpenOption.APPEND);
        }
        load.tookEffect("each log ends with garbage");
        victim.start();
    }

    /** Recovery finds the bit after a kill, unless it was synced. Otherwise a consumer does. */
    void flipBit(NodeProcess victim, Runnable end) throws IOException {
        load.begin("a flipped bit", victim);
        end.run();
        Path segment = segments(victim, victim.id()).get(0);
        byte[] damaged = Files.readAllBytes(segment);
        int position = random.nextInt(damaged.length / 2);
        damaged[position] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        Files.write(segment, damaged);
        victim.start();
        victim.awaitReady();
        eventually(
                "byte " + position + " of " + segment + " is repaired",
                TIMEOUT,
                () -> {
                    load.place(Schedule::replicasLedBy);
                    testbed.kq(
                            "consume --from-beginning --until-end --topic " + load.plan().topic());
                    byte[] now = Files.readAllBytes(segments(victim, victim.id()).get(0));
                    return Arrays.mismatch(now, damaged) >= 0
                            && Arrays.mismatch(now, damaged) <= position;
                });
        load.tookEffect("byte " + position + " of a log was damaged, and is replaced");
    }

    void loseSegments(NodeProcess victim, Runnable end) throws IOException {
        String alter = "configs --alter --topic " + load.plan().topic();
        testbed.kq(alter + " --add-config segment.bytes=4096");
        for (int partition = 0; partition < load.plan().partitions(); partition++) {
            int index = partition;
            eventually("three segments", TIMEOUT, () -> segments(victim, index).size() >= 3);
        }
        testbed.kq(alter + " --delete-config segment.bytes");
        load.begin("lost segments", victim);
        end.run();
        for (int partition = 0; partition < load.plan().partitions(); partition++) {
            Files.delete(segments(victim, partition).get(1));
        }
        load.tookEffect("the second segment of each log is deleted");
        victim.start();
        victim.awaitReady();
        load.place(Schedule::replicasLedBy);
        testbed.kq("consume --from-beginning --until-end --topic " + load.plan().topic());
    }

    private List<Path> lastSegments(NodeProcess node) throws IOException {
        List<Path> last = new ArrayList<>();
        for (int partition = 0; partition < load.plan().partitions(); partition++) {
            last.add(Collections.max(segments(node, partition)));
        }
        return last;
    }

    private List<Path> segments(NodeProcess node, int partition) throws IOException {
        for (Path log : list(node.dataDirectory().resolve("partitions"), "-" + partition)) {
            Path properties = log.resolve("partition.properties");
            if (Files.exists(properties)
                    && Files.readAllLines(properties)
                            .contains("topic.name=" + load.plan().topic())) {
                return list(log, ".log");
            }
        }
        throw new IOException("node " + node.id() + " has no log of partition " + partition);
    }

    static List<Path> list(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }
}
