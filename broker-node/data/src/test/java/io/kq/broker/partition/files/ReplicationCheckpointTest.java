package io.kq.broker.partition.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.broker.partition.core.memory.CheckpointEntry.Absence;
import io.kq.metadata.decision.ReplicaReport.Outage;
import io.kq.protocol.TopicIdPartition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicationCheckpointTest {

    private static final int SEEDS = 50;

    @TempDir Path directory;

    @Test
    void readsWhatWasWrittenAndNothingOfADamagedFile() throws IOException {
        ReplicationCheckpoint checkpoint = new ReplicationCheckpoint(directory, "c");
        Path file = directory.resolve("replication-checkpoint");
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Map<TopicIdPartition, CheckpointEntry> memories = memories(random);
            checkpoint.write(memories);
            assertThat(checkpoint.read()).as("seed %s", seed).contains(memories);

            byte[] bytes = Files.readAllBytes(file);
            int at = random.nextInt(bytes.length);
            bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            Files.write(file, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, at));
            assertThat(checkpoint.read()).as("seed %s", seed).isEmpty();
        }
    }

    @Test
    void ignoresTheFileOfAnotherCluster() throws IOException {
        new ReplicationCheckpoint(directory, "original").write(memories(new Random(1)));

        assertThat(new ReplicationCheckpoint(directory, "restored").read()).isEmpty();
    }

    private static Map<TopicIdPartition, CheckpointEntry> memories(Random random) {
        Map<TopicIdPartition, CheckpointEntry> memories = new HashMap<>();
        for (int partition = random.nextInt(5); partition >= 0; partition--) {
            List<Absence> absences = new ArrayList<>();
            for (int broker = random.nextInt(3); broker > 0; broker--) {
                absences.add(
                        new Absence(
                                new Outage(broker, random.nextLong()),
                                random.nextLong(Long.MAX_VALUE)));
            }
            memories.put(
                    new TopicIdPartition(new UUID(random.nextLong(), random.nextLong()), partition),
                    new CheckpointEntry(
                            random.nextLong(Long.MAX_VALUE), random.nextInt(-1, 9), absences));
        }
        return memories;
    }
}
