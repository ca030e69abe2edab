package io.kq.client.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReaderThreadsTest {

    private final AtomicInteger started = new AtomicInteger();
    private final List<String> ended = new ArrayList<>();
    private final ReaderThreads<String> threads =
            new ReaderThreads<>(2, () -> "t" + started.incrementAndGet(), ended::add);

    private List<String> take(int clients) {
        List<String> taken = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            taken.add(threads.take());
        }
        return taken;
    }

    @Test
    void clientsHaveTheirOwnWhileThereAreAsManyAsWanted() {
        assertThat(take(2)).containsExactly("t1", "t2");
    }

    @Test
    void thenTheOneWithTheFewestClientsIsShared() {
        take(4);
        threads.giveBack("t2");
        assertThat(threads.take()).isEqualTo("t2");
        assertThat(started).hasValue(2);
    }

    @Test
    void whereAllAreFullThereIsOneMore() {
        Set<String> used = new HashSet<>(take(2 * ReaderThreads.CLIENTS_MAX));
        assertThat(used).containsExactlyInAnyOrder("t1", "t2");
        assertThat(threads.take()).isEqualTo("t3");
    }

    @Test
    void oneEndsWithItsLastClientAndIsNotGivenAgain() {
        take(3);
        threads.giveBack("t2");
        assertThat(ended).containsExactly("t2");
        threads.giveBack("t1");
        assertThat(ended).containsExactly("t2");
        assertThat(threads.take()).isEqualTo("t3");
    }
}
