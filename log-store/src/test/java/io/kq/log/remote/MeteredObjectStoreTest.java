package io.kq.log.remote;

import static io.kq.log.remote.ObjectStoreContract.assertFails;
import static io.kq.log.remote.ObjectStoreContract.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.MeteredObjectStore.Outage;
import io.kq.log.remote.ObjectStore.Request;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.runtime.ManualClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The contract here also covers the store in memory. */
class MeteredObjectStoreTest implements ObjectStoreContract {

    private final ManualClock clock = new ManualClock();
    private final MemoryObjectStore memory = new MemoryObjectStore();
    private final MeteredObjectStore store =
            new MeteredObjectStore(memory, clock, Duration.ofSeconds(30));

    @Override
    public ObjectStore store() {
        return store;
    }

    @Test
    void readsThatSucceedDoNotHideWritesThatFail() throws IOException {
        store.put("a", text("abc"));
        memory.faults((request, key) -> request == Request.PUT ? Fault.FAIL : Fault.NONE);
        assertFails(Kind.UNAVAILABLE, () -> store.put("b", text("b")));
        clock.advance(Duration.ofMinutes(1));
        assertFails(Kind.UNAVAILABLE, () -> store.put("b", text("b")));
        store.get("a");

        assertThat(store.outage()).contains(new Outage(Duration.ofMinutes(1), "the store is down"));
        assertThat(store.totals(Request.PUT)).isEqualTo(new MeteredObjectStore.Totals(3, 2, 3));

        memory.faults(MemoryObjectStore.Faults.NONE);
        store.put("b", text("b"));
        assertThat(store.outage()).isEmpty();
    }

    @Test
    void aFailureThatNothingRetriesEndsAfterAMinute() {
        memory.faults((request, key) -> Fault.FAIL);
        assertFails(Kind.UNAVAILABLE, () -> store.get("a"));

        clock.advance(Duration.ofSeconds(60));
        assertThat(store.outage()).isPresent();
        clock.advance(Duration.ofSeconds(1));
        assertThat(store.outage()).isEmpty();
    }

    @Test
    void aSlowRetryContinuesTheOutage() {
        memory.faults((request, key) -> {
            clock.advance(Duration.ofMinutes(2));
            return Fault.FAIL;
        });
        assertFails(Kind.UNAVAILABLE, () -> store.get("a"));
        assertFails(Kind.UNAVAILABLE, () -> store.get("a"));

        assertThat(store.outage().map(Outage::duration)).contains(Duration.ofMinutes(4));
    }

    @Test
    void aMissingObjectIsNoOutage() {
        assertFails(Kind.NOT_FOUND, () -> store.get("a"));

        assertThat(store.outage()).isEmpty();
    }

    @Test
    void anInterruptedRequestNeitherBeginsNorEndsAnOutage() {
        memory.faults((request, key) -> Fault.FAIL);
        failInterrupted();
        assertThat(store.outage()).isEmpty();

        assertFails(Kind.UNAVAILABLE, () -> store.get("a"));
        failInterrupted();
        assertThat(store.outage()).isPresent();
    }

    private void failInterrupted() {
        Thread.currentThread().interrupt();
        try {
            assertFails(Kind.UNAVAILABLE, () -> store.get("a"));
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void aRequestThatHangsIsAnOutage() throws IOException {
        List<Outage> meanwhile = new ArrayList<>();
        memory.faults((request, key) -> {
            clock.advance(Duration.ofSeconds(31));
            store.outage().ifPresent(meanwhile::add);
            return Fault.NONE;
        });

        store.delete("a");

        assertThat(meanwhile)
                .containsExactly(
                        new Outage(Duration.ofSeconds(31), "memory://store does not respond"));
        assertThat(store.outage()).isEmpty();
    }
}
