package io.kq.broker.request.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.access.Caller;
import io.kq.protocol.acl.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class FairQueueTest {

    private final List<Runnable> queued = new ArrayList<>();
    private final List<String> ran = new ArrayList<>();

    private final FairQueue queue =
            new FairQueue(task -> {
                if (queued.size() == 5) {
                    throw new RejectedExecutionException();
                }
                queued.add(task);
            });

    private void submit(String user, String address, String task) {
        queue.of(new Caller(new Principal(user), address, task, "", ""))
                .execute(() -> ran.add(task));
    }

    @Test
    void aClientWaitsForOneTaskOfEachOtherClient() {
        List.of("a1", "a2", "a3").forEach(task -> submit("alice", "10.0.0.1", task));
        submit("bob", "10.0.0.1", "b");
        submit("alice", "10.0.0.2", "c");
        assertThatThrownBy(() -> submit("dave", "10.0.0.1", "d"))
                .isInstanceOf(RejectedExecutionException.class);

        queued.forEach(Runnable::run);

        assertThat(ran).containsExactly("a1", "b", "c", "a2", "a3");
    }
}
