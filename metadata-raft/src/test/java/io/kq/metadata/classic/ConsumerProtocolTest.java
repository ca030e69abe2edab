package io.kq.metadata.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.classic.ConsumerProtocol.MemberAssignment;
import io.kq.metadata.classic.ConsumerProtocol.MemberSubscription;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.protocol.TopicName;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.RandomSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConsumerProtocolTest {

    /**
     * Version 3: topics a and bc, two bytes of user data, owns a-0 and a-7, generation 4, no rack.
     */
    private static final byte[] SUBSCRIPTION =
            HexFormat.of()
                    .parseHex(
                            "0003"
                                    + "00000002"
                                    + "000161"
                                    + "00026263"
                                    + "00000002beef"
                                    + "00000001"
                                    + "000161"
                                    + "000000020000000000000007"
                                    + "00000004"
                                    + "ffff");

    private static final Set<TopicPartition> OWNED =
            Set.of(new TopicPartition("a", 0), new TopicPartition("a", 7));

    @Test
    void readsTheOwnedPartitionsFromVersionOneOn() {
        assertThat(ConsumerProtocol.parseSubscription(OpaqueBytes.of(SUBSCRIPTION)))
                .hasValue(new MemberSubscription(Set.of("a", "bc"), OWNED));

        byte[] first = SUBSCRIPTION.clone();
        first[1] = 0;
        assertThat(ConsumerProtocol.parseSubscription(OpaqueBytes.of(first)))
                .hasValue(new MemberSubscription(Set.of("a", "bc"), Set.of()));
    }

    @Test
    void writesAnAssignmentInVersionZero() {
        assertThat(HexFormat.of().formatHex(ConsumerProtocol.assignment(OWNED).toArray()))
                .isEqualTo(
                        "0000" + "00000001" + "000161" + "000000020000000000000007" + "ffffffff");
    }

    @Test
    void anAssignmentIsReadBackAndNoPrefixOfItIs() {
        RandomSource random = RandomSource.seeded(1);
        for (int run = 0; run < 200; run++) {
            Set<TopicPartition> partitions = new HashSet<>();
            for (int left = random.nextInt(20); left > 0; left--) {
                partitions.add(new TopicPartition("t" + random.nextInt(12), random.nextInt(1_000)));
            }
            byte[] bytes = ConsumerProtocol.assignment(partitions).toArray();
            byte[] prefix = Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length - 1));

            assertThat(ConsumerProtocol.parseAssignment(OpaqueBytes.of(bytes)))
                    .hasValue(new MemberAssignment(partitions, false));
            assertThat(ConsumerProtocol.parseAssignment(OpaqueBytes.of(prefix))).isEmpty();
        }
    }

    @Test
    void corruptPayloadsAreRejectedOrYieldValidNames() {
        RandomSource random = RandomSource.seeded(2);
        int rejected = 0;
        for (int run = 0; run < 5_000; run++) {
            byte[] bytes = SUBSCRIPTION.clone();
            for (int flips = 1 + random.nextInt(3); flips > 0; flips--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            Set<String> names = new HashSet<>();
            Optional<MemberSubscription> subscription =
                    ConsumerProtocol.parseSubscription(OpaqueBytes.of(bytes));
            subscription.ifPresent(one -> names.addAll(one.topics()));
            ConsumerProtocol.parseAssignment(OpaqueBytes.of(bytes))
                    .ifPresent(one ->
                            one.partitions().forEach(partition -> names.add(partition.topic())));

            assertThat(names).allMatch(name -> TopicName.problem(name).isEmpty());
            rejected += subscription.isEmpty() ? 1 : 0;
        }
        assertThat(rejected).isBetween(1, 4_999);
    }
}
