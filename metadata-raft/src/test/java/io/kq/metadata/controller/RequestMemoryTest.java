package io.kq.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.MetadataImage.RequestResult;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {

    private static List<UUID> ids(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> new UUID(0, i)).toList();
    }

    private static Map<UUID, RequestResult> replies(int count, long bytesEach) {
        Map<UUID, RequestResult> replies = new TreeMap<>();
        ids(0, count)
                .forEach(id -> replies.put(id, new RequestResult(new byte[(int) bytesEach], 0)));
        return replies;
    }

    @Test
    void sizeLimitExpiresTheOldestResponsesEarly() {
        RequestMemory memory =
                new RequestMemory(100, 1_000, replies(6, RequestMemory.REPLY_BYTES_MAX / 4), 0);
        assertThat(memory.due(1, 10)).isEqualTo(ids(0, 2));
        memory.forgotten(2);
        assertThat(memory.due(1, 10)).isEmpty();
    }

    @Test
    void onlyResponsesPastTheirTtlExpire() {
        RequestMemory memory = new RequestMemory(100, 1_000, replies(3, 1), 10);
        memory.add(new UUID(0, 3), new RequestResult(new byte[1], 0), 50);
        assertThat(memory.due(109, 10)).isEmpty();
        assertThat(memory.due(110, 10)).isEqualTo(ids(0, 3));
        assertThat(memory.due(110, 10)).isEqualTo(ids(0, 3));
        memory.forgotten(3);
        assertThat(memory.due(110, 10)).isEmpty();
        assertThat(memory.due(150, 10)).isEqualTo(ids(3, 4));
    }

    @Test
    void countLimitExpiresTheOldestResponsesEarly() {
        RequestMemory memory = new RequestMemory(100, 5, replies(8, 1), 0);
        assertThat(memory.due(1, 10)).isEqualTo(ids(0, 3));
    }

    @Test
    void expiriesPerCallAreLimited() {
        RequestMemory memory = new RequestMemory(100, 1_000, replies(8, 1), 0);
        assertThat(memory.due(500, 5)).isEqualTo(ids(0, 5));
    }
}
