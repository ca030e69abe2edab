package io.kq.embedded;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeFaultIT {

    @Test
    void aFaultStopsOnlyTheNodeAndCloseReportsIt() throws Exception {
        Error bug = new AssertionError("planted");
        try (EmbeddedKq kq = EmbeddedKq.start()) {
            reportFault(kq, bug);

            assertThat(kq.isRunning(0)).isFalse();
            assertThatIllegalStateException()
                    .isThrownBy(() -> kq.createTopic("t", 1))
                    .withMessageContaining("without a majority of the voters [0]");

            kq.startNodes(0);
            assertThat(kq.isRunning(0)).isTrue();
            kq.createTopic("t", 1);

            assertThatIllegalStateException()
                    .isThrownBy(kq::close)
                    .withMessageContaining("node 0 failed in a test")
                    .withCause(bug);
            assertThat(kq.dataDirectory(0)).doesNotExist();
        }
    }

    @Test
    void reportedBugFailsTheTestClass() {
        assertThat(JUnitRun.failures(MeetsABug.class))
                .extracting(Throwable::getMessage)
                .containsExactly("KQ_BUG planted");
    }

    static class MeetsABug {
        @Test
        void passesOtherwise() throws ReflectiveOperationException {
            NodeClasses.shared()
                    .loadClass("io.kq.runtime.Bugs")
                    .getMethod("report", String.class, Throwable.class)
                    .invoke(null, "planted", new NullPointerException());
        }
    }

    /** As an event loop does after a task has thrown. No request can cause that. */
    private static void reportFault(EmbeddedKq kq, Throwable bug) throws Exception {
        Map<?, ?> running = (Map<?, ?>) field(kq, "running");
        Object node = field(requireNonNull(running.get(0)), "node");
        Method onFault =
                node.getClass().getDeclaredMethod("onFault", String.class, Throwable.class);
        onFault.setAccessible(true);
        onFault.invoke(node, "a test", bug);
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
