package io.kq.broker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Shows what a shutdown that timed out is waiting for. */
final class ThreadDump {

    private ThreadDump() {}

    /** One log line for each distinct stack, so that the idle threads of a pool share one. */
    static List<String> lines(Map<Thread, StackTraceElement[]> threads) {
        Map<String, List<String>> namesByStack = new TreeMap<>();
        threads.forEach((thread, stack) ->
                namesByStack
                        .computeIfAbsent(text(stack), first -> new ArrayList<>())
                        .add(thread.getName()));
        return namesByStack.entrySet().stream()
                .map(entry ->
                        "threads=" + new TreeSet<>(entry.getValue()) + " stack=" + entry.getKey())
                .toList();
    }

    private static String text(StackTraceElement[] stack) {
        return Arrays.stream(stack).map(Object::toString).collect(Collectors.joining(" < "));
    }
}
