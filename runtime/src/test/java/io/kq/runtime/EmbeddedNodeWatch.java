package io.kq.runtime;

import io.kq.runtime.heap.RequestHeap;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class whose embedded nodes have reported a bug or leaked request memory. They have
 * their own class loader, which hides both from a {@link NodeWatch}. Modules that start such nodes
 * register this extension as a service.
 */
public final class EmbeddedNodeWatch implements AfterAllCallback {

    /** What earlier classes have left, so that one leak fails one class. */
    private long earlierBytes;

    @Override
    public void afterAll(ExtensionContext context) throws ReflectiveOperationException {
        Class<?> nodeClasses = Class.forName("io.kq.embedded.NodeClasses");
        if (reference(nodeClasses, "SHARED").get() instanceof ClassLoader nodes) {
            requireNoBug(nodes);
            // The cluster of an enclosing class is still running.
            if (!context.getRequiredTestClass().isMemberClass()) {
                awaitMemoryReleased(nodes);
            }
        }
    }

    /** Clears the report, so that one bug fails one class. */
    private static void requireNoBug(ClassLoader nodes) throws ReflectiveOperationException {
        Object bug = reference(nodes.loadClass(Bugs.class.getName()), "LATEST").getAndSet(null);
        if (bug != null) {
            throw new AssertionError(
                    Bugs.MARKER + " " + call(bug, "what"), (Throwable) call(bug, "cause"));
        }
    }

    private void awaitMemoryReleased(ClassLoader nodes) throws ReflectiveOperationException {
        Object heap = nodes.loadClass(RequestHeap.class.getName()).getField("PROCESS").get(null);
        try {
            Eventually.eventually(
                    "the embedded nodes release their request memory",
                    Duration.ofSeconds(10),
                    () -> (long) call(heap, "usedBytes") <= earlierBytes);
        } finally {
            earlierBytes = (long) call(heap, "usedBytes");
        }
    }

    private static AtomicReference<?> reference(Class<?> owner, String name)
            throws ReflectiveOperationException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return (AtomicReference<?>) field.get(null);
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
