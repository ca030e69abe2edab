package io.kq.cli.kubernetes;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds an updated pod that will not start. The roll must end then, because Argo CD applies no
 * revert while a hook runs. Time is passed in.
 */
final class BrokenPods {

    /** The kubelet's backoff gets there in about a minute. */
    private static final int RESTARTS_MAX = 3;

    /** A registry can be briefly away, and a Secret can arrive after its pod. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private static final Set<String> CANNOT_START =
            Set.of(
                    "ErrImagePull",
                    "ErrImageNeverPull",
                    "ImagePullBackOff",
                    "InvalidImageName",
                    "CreateContainerConfigError",
                    "CreateContainerError");

    private final Map<String, Long> failingSinceNanos = new HashMap<>();

    Optional<Pod> find(List<Pod> pods, long nowNanos) {
        return pods.stream()
                .filter(pod -> !pod.outdated() && pod.state() == Pod.State.NOT_RUNNING)
                .filter(pod -> keepsCrashing(pod) || cannotStart(pod, nowNanos))
                .findFirst();
    }

    private static boolean keepsCrashing(Pod pod) {
        return pod.waitingReason().equals("CrashLoopBackOff") && pod.restartCount() >= RESTARTS_MAX;
    }

    private boolean cannotStart(Pod pod, long nowNanos) {
        if (!CANNOT_START.contains(pod.waitingReason())) {
            return false;
        }
        long sinceNanos = failingSinceNanos.computeIfAbsent(pod.uid(), first -> nowNanos);
        return nowNanos - sinceNanos >= START_TIMEOUT.toNanos();
    }
}
