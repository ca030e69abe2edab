package io.kq.system.operations;

import io.kq.system.driver.Plan;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;

/** Carries out one schedule on a new cluster; fails unless it heals and its history is good. */
final class ScheduleRun {

    private final ClusterUnderLoad load;
    private final NodeOperations nodes;
    private final DiskOperations disks;
    private final RecordDeletions deletions;

    /** Present if the cluster uses TLS. */
    private final Optional<CertificateRenewal> renewal;

    private final Duration startup;

    private ScheduleRun(
            ClusterUnderLoad load, Optional<CertificateRenewal> renewal, Duration startup) {
        this.load = load;
        this.renewal = renewal;
        this.startup = startup;
        nodes = new NodeOperations(load);
        disks = new DiskOperations(load);
        deletions = new RecordDeletions(load);
    }

    static void run(Schedule schedule, Path directory)
            throws IOException, GeneralSecurityException {
        try (Cluster cluster = Cluster.prepare(directory.resolve("cluster"), Schedule.NODES)) {
            Plan plan = ClusterUnderLoad.planFor(cluster).withMinIsr(schedule.minIsr());
            Optional<CertificateRenewal> renewal = Optional.empty();
            if (schedule.has(Operation.RENEW_CERTIFICATES)) {
                renewal = Optional.of(new CertificateRenewal(directory.resolve("tls"), cluster));
                plan = plan.withTls(renewal.get().ofClients());
            }
            long beganNanos = System.nanoTime();
            cluster.startDeadNodes();
            Duration startup = Duration.ofNanos(System.nanoTime() - beganNanos);
            try (ClusterUnderLoad load = new ClusterUnderLoad(directory, cluster, plan)) {
                new ScheduleRun(load, renewal, startup).run(schedule);
            }
        }
    }

    private void run(Schedule schedule) throws IOException, GeneralSecurityException {
        load.start();
        for (Schedule.Step step : schedule.steps()) {
            // Leadership gathers on the nodes that stayed up; the next victim should lead too.
            load.workload().electPreferred();
            load.awaitWrites();
            perform(step.operation(), Roles.of(step, load.cluster()));
            load.awaitHealed();
            deletions.check();
        }
        load.checkHistory();
    }

    private void perform(Operation operation, Roles roles)
            throws IOException, GeneralSecurityException {
        switch (operation) {
            case KILL -> nodes.kill(roles.victim());
            case RESTART -> nodes.restart(roles.victim());
            case REPLACE_DISK -> disks.replaceDisk(roles);
            case RESTORE_VOLUME -> disks.restoreVolume(roles);
            case RESTORE_AFTER_CRASH -> disks.restoreAfterCrash(roles);
            case RESTORE_AFTER_SHUTDOWN -> disks.restoreAfterShutdown(roles);
            case LOSE_TAIL -> disks.loseTail(roles);
            case LOSE_TAIL_IN_OUTAGE -> disks.loseTailInOutage(roles);
            case DELETE_RECORDS -> deletions.deleteAndKillLeader(roles);
            case DELETE_RECORDS_WITHOUT_FOLLOWER -> deletions.deleteWithoutFollower(roles);
            case RENEW_CERTIFICATES -> renewal.orElseThrow().renew(load, roles, startup);
            case MOVE_PORTS -> nodes.movePorts(roles);
        }
    }
}
