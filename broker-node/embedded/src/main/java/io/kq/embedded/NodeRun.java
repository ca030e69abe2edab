package io.kq.embedded;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Calls one {@code io.kq.broker.InProcessNode} across the class loaders; see there. Any thread. */
final class NodeRun {

    private static final String TYPE = "io.kq.broker.InProcessNode";

    private final Object node;

    /** Checks the settings, and starts nothing. */
    NodeRun(List<String> settings) {
        node = call(type -> type.getConstructor(List.class).newInstance(settings));
    }

    /** Replaces Kafka's broker settings with a node's. */
    @SuppressWarnings("unchecked")
    static Map<String, String> translate(Map<String, String> settings) {
        return (Map<String, String>)
                call(type -> type.getMethod("translate", Map.class).invoke(null, settings));
    }

    CompletableFuture<?> start() {
        return (CompletableFuture<?>) call(type -> type.getMethod("start").invoke(node));
    }

    CompletableFuture<?> createTopic(String name, int partitions, Map<String, String> configs) {
        return (CompletableFuture<?>)
                call(type ->
                        type.getMethod("createTopic", String.class, int.class, Map.class)
                                .invoke(node, name, partitions, configs));
    }

    CompletableFuture<?> stop(boolean drain) {
        return (CompletableFuture<?>)
                call(type -> type.getMethod("stop", boolean.class).invoke(node, drain));
    }

    List<Throwable> faults() {
        List<?> faults = (List<?>) call(type -> type.getMethod("faults").invoke(node));
        return faults.stream().map(Throwable.class::cast).toList();
    }

    private interface Call {
        Object on(Class<?> type) throws ReflectiveOperationException;
    }

    /** Libraries find their providers through the context loader, which new threads inherit. */
    private static Object call(Call call) {
        ClassLoader loader = NodeClasses.shared();
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return call.on(loader.loadClass(TYPE));
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException("the node failed: " + e.getCause(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "kq-embedded does not contain the node; use its jar unchanged", e);
        } finally {
            thread.setContextClassLoader(own);
        }
    }
}
