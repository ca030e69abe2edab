package io.kq.cli.kubernetes;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.kubernetes.Namespace.NotNowException;
import io.kq.cli.kubernetes.RollPolicy.Action;
import io.kq.cli.kubernetes.RollPolicy.Step;
import io.kq.cli.shell.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Carries out the steps of {@link RollPolicy} until all pods are up to date. */
final class Roll {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final Terminal terminal;
    private final Namespace namespace;
    private final List<String> setNames;
    private final StopCheck stopCheck;
    private final Optional<RemovedNodes> removedNodes;
    private final BrokenPods brokenPods = new BrokenPods();

    Roll(
            Terminal terminal,
            Namespace namespace,
            List<String> setNames,
            StopCheck stopCheck,
            Optional<RemovedNodes> removedNodes) {
        this.terminal = terminal;
        this.namespace = namespace;
        this.setNames = setNames;
        this.stopCheck = stopCheck;
        this.removedNodes = removedNodes;
    }

    void run(Optional<Duration> timeout) {
        long startNanos = terminal.clock().nanoTime();
        String reported = "";
        while (!terminal.interrupts().requested()) {
            String waiting = "";
            try {
                if (step()) {
                    return;
                }
            } catch (NotNowException e) {
                waiting = String.valueOf(e.getMessage());
                if (!waiting.equals(reported)) {
                    report("waiting: " + waiting);
                }
            }
            reported = waiting;
            Duration elapsed = Duration.ofNanos(terminal.clock().nanoTime() - startNanos);
            if (timeout.isPresent() && elapsed.compareTo(timeout.get()) >= 0) {
                throw CommandFailure.local(
                                "UPDATE_INCOMPLETE",
                                "the update is incomplete after "
                                        + timeout.get().toSeconds()
                                        + " s"
                                        + (waiting.isEmpty() ? "" : ": " + waiting),
                                null)
                        .next("run the command again to continue");
            }
            terminal.interrupts().pause(POLL_INTERVAL);
        }
    }

    /** Stops at most one pod, and returns whether the update is complete. */
    private boolean step() throws NotNowException {
        List<StatefulSet> sets = new ArrayList<>();
        List<Pod> pods = new ArrayList<>();
        for (String name : setNames) {
            StatefulSet set = requireOnDelete(namespace.statefulSet(name));
            sets.add(set);
            pods.addAll(namespace.pods(set));
        }
        Step step = RollPolicy.next(sets, pods);
        // Until a change has been observed, a pod that it replaces still looks up to date.
        if (step.action() == Action.WAIT && sets.stream().allMatch(StatefulSet::observed)) {
            brokenPods.find(pods, terminal.clock().nanoTime()).ifPresent(this::giveUp);
        }
        boolean settled = step.action() == Action.EVICT || step.action() == Action.DONE;
        if (settled && removedNodes.isPresent() && pods.stream().anyMatch(Pod::isReady)) {
            removedNodes.get().unregister(pods, this::report);
        }
        switch (step.action()) {
            case WAIT -> throw new NotNowException(step.reason());
            case DELETE -> delete(step.pod().orElseThrow());
            case EVICT -> evict(step.pod().orElseThrow(), pods);
            case DONE -> report("all " + pods.size() + " pods are up to date and available");
        }
        return step.action() == Action.DONE;
    }

    private void giveUp(Pod pod) {
        String kubectl = "kubectl -n " + namespace.name();
        String inspect = pod.restartCount() > 0 ? " logs --previous " : " describe pod ";
        throw CommandFailure.local(
                        "UPDATE_INCOMPLETE",
                        "the updated pod "
                                + pod.name()
                                + " does not start ("
                                + pod.waitingReason()
                                + "), so no further pod is restarted",
                        null)
                .next(kubectl + inspect + pod.name())
                .next("correct or revert the change, and roll again");
    }

    private void delete(Pod pod) throws NotNowException {
        namespace.delete(pod);
        report("deleted " + pod.name() + ", which was not running");
    }

    private void evict(Pod pod, List<Pod> all) throws NotNowException {
        Optional<String> objection = stopCheck.objection(pod, all);
        if (objection.isPresent()) {
            throw new NotNowException(objection.get());
        }
        namespace.evict(pod);
        report("evicted " + pod.name());
    }

    private static StatefulSet requireOnDelete(StatefulSet set) {
        if (!set.strategy().equals("OnDelete")) {
            throw CommandFailure.local(
                            "KUBERNETES_FAILED",
                            "The update strategy of the StatefulSet "
                                    + set.name()
                                    + " is "
                                    + set.strategy()
                                    + ", so Kubernetes restarts its pods by itself.",
                            null)
                    .next("set it to OnDelete; see docs/operate/upgrade.md");
        }
        return set;
    }

    private void report(String line) {
        terminal.println(line);
        terminal.flush();
    }
}
