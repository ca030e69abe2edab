package io.kq.cli.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ConsumerRecord;
import io.kq.client.KqConsumer.Range;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LastRecordsTest {

    private static final int PARTITIONS = 3;

    @Test
    void selectsTheNewestRecordsDespiteGapsInTheOffsets() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            boolean clocksAgree = seed % 2 == 0;
            List<ConsumerRecord> all = new ArrayList<>();
            long[] ends = {7, 7, 7};
            for (int time = random.nextInt(40); time < 40; time++) {
                int partition = random.nextInt(PARTITIONS);
                long timestamp = clocksAgree ? time : random.nextInt(5);
                all.add(
                        new ConsumerRecord(
                                "t",
                                partition,
                                ends[partition],
                                timestamp,
                                false,
                                new byte[0],
                                new byte[0],
                                List.of()));
                ends[partition] += random.nextBoolean() ? 1 : 1 + random.nextInt(200);
            }
            Map<TopicPartition, Range> logs = new HashMap<>();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                logs.put(new TopicPartition("t", partition), new Range(7, ends[partition]));
            }
            int count = random.nextInt(30);

            Map<TopicPartition, Range> found =
                    LastRecords.find(
                            count,
                            logs,
                            (partition, range, each) ->
                                    within(all, Map.of(partition, range)).forEach(each));

            List<ConsumerRecord> newest = all.subList(Math.max(0, all.size() - count), all.size());
            assertThat(within(all, found)).as("seed %d", seed).hasSameSizeAs(newest);
            if (clocksAgree) {
                assertThat(within(all, found)).as("seed %d", seed).isEqualTo(newest);
            }
        }
    }

    private static List<ConsumerRecord> within(
            List<ConsumerRecord> all, Map<TopicPartition, Range> ranges) {
        return all.stream()
                .filter(record -> {
                    Range range =
                            ranges.getOrDefault(
                                    new TopicPartition("t", record.partition()), new Range(0, 0));
                    return record.offset() >= range.start() && record.offset() < range.end();
                })
                .toList();
    }
}
