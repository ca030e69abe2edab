package io.kq.broker.feature;

import io.kq.broker.config.Host;
import io.kq.protocol.memory.HeapBudget;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;

/**
 * What a node is given from outside.
 *
 * @param random unpredictable: for ids that must never be given twice
 * @param faults told what nobody can be answered with; ends the process in production
 * @param memory the limits of its stores and requests
 */
public record NodeEnvironment(
        Clock clock, RandomSource random, FaultHandler faults, Host host, MemoryPlan memory) {

    private static final HeapBudget PARSING =
            HeapBudget.forRequests(MemoryPlan.PROCESS.limit(HeapLimit.PARSING_BYTES));

    /** Memory for parsing and validation. Nodes in one process share it, as they share the heap. */
    public HeapBudget parsing() {
        return PARSING;
    }

    /** This process on this machine. */
    public static NodeEnvironment ofProcess(Host host, FaultHandler faults) {
        return new NodeEnvironment(
                Clock.system(), RandomSource.secure(), faults, host, MemoryPlan.PROCESS);
    }
}
