package io.kq.broker.rpc.server;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.kq.runtime.Clock;
import io.kq.runtime.work.PendingRequests;
import io.kq.runtime.work.WorkAge;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The calls of one port, by method. Any thread. */
public final class CallCounts {

    /** Stands for all methods that are not served: strangers choose their names. */
    static final String OTHERS = "other";

    private final Map<String, MethodCounts> methods = new ConcurrentHashMap<>();
    private final MethodCounts others = new MethodCounts(false);
    private final PendingRequests pending = new PendingRequests(Clock.system());
    private final PendingRequests.Source unaryCalls = pending.open();

    /** The method is served from now on. */
    void add(MethodDescriptor<?, ?> method) {
        methods.putIfAbsent(
                method.getFullMethodName(), new MethodCounts(method.getType() != MethodType.UNARY));
    }

    /** The counts of something that is not a gRPC method. */
    MethodCounts named(String name, boolean stream) {
        return methods.computeIfAbsent(name, first -> new MethodCounts(stream));
    }

    MethodCounts of(MethodDescriptor<?, ?> method) {
        return methods.getOrDefault(method.getFullMethodName(), others);
    }

    PendingRequests.Source unaryCalls() {
        return unaryCalls;
    }

    /** The call of a {@linkplain MonitoredMethods monitored method} that has waited longest. */
    public Optional<WorkAge> oldest() {
        return pending.oldest();
    }

    /** Those that were called at least once, by the full names that gRPC gives them. */
    public Map<String, MethodCounts> called() {
        Map<String, MethodCounts> called = new TreeMap<>(methods);
        called.put(OTHERS, others);
        called.values().removeIf(method -> method.begun() == 0);
        return called;
    }
}
