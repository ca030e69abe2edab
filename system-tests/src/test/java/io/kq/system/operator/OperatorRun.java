package io.kq.system.operator;

import io.kq.runtime.RandomSource;
import io.kq.system.harness.Concurrently;
import io.kq.system.harness.KerberosRealm;
import io.kq.system.harness.StreamsCounter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** One seed: sets up two clusters, and judges them after each action. */
final class OperatorRun {
    private final Company company;
    private final Past past;
    private final Judge judge;
    private final TopicProcedures topics;

    private OperatorRun(Company company) {
        this.company = company;
        past = new Past(company);
        judge = new Judge(company);
        topics = new TopicProcedures(company, past);
    }

    /**
     * Throws an {@link AssertionError} if a rule is violated or a procedure fails.
     *
     * @param passed gets each two consecutive actions, once the second has been judged
     */
    static void run(
            Path directory,
            RunOptions options,
            long seed,
            List<Action> actions,
            Consumer<List<Action>> passed)
            throws IOException {
        List<String> users = List.of("alice", "audit");
        List<String> westUsers = List.of("alice", "audit", "hr");
        try (KerberosRealm realm = new KerberosRealm(directory.resolve("kdc"), "alice");
                Site east = new Site(directory.resolve("east"), "clicks", users, realm, options);
                Site west =
                        new Site(directory.resolve("west"), "payroll", westUsers, realm, options);
                Company company = new Company(east, west, RandomSource.seeded(seed))) {
            OperatorRun run = new OperatorRun(company);
            run.setUp(east, west);
            run.perform(actions, passed);
        }
    }

    private void setUp(Site east, Site west) {
        Concurrently.forEach(
                company.sites(),
                site -> {
                    site.start();
                    TopicProcedures.create(site, site.localTopic, "");
                });
        Settings.add(east, new Acl("alice", true, "Write", "orders*"));
        Settings.add(east, new Acl("audit", true, "Read", "*"));
        Settings.add(west, new Acl("hr", true, "Read", "payroll"));
        TopicProcedures.create(
                east, Kind.DEAD_LETTER_TOPIC, " -c errors.deadletterqueue.group.enable=true");
        Settings.configureQueue(east);
        if (company.counterOn(east).isPresent()) {
            east.kq("topics create " + StreamsCounter.output(Company.COUNTER) + " -p 1");
            east.kq(
                    "configs alter --entity-type groups --entity-name "
                            + Company.COUNTER
                            + " --add-config"
                            + " streams.initial.rebalance.delay.ms=0,streams.session.timeout.ms=6000");
        }
        company.sites().forEach(company::startClients);
        topics.createMissing();
        judge.checkAll(Duration.ZERO);
    }

    private void perform(List<Action> actions, Consumer<List<Action>> passed) throws IOException {
        past.prepare(actions.get(0));
        for (int step = 0; step < actions.size(); step++) {
            Transcript.print("step " + (step + 1) + ": " + actions.get(step));
            topics.createMissing();
            if (company.oneIn(2)) {
                company.producers().restartYoungProducer();
            }
            company.producers().writeRound();
            if (step + 1 < actions.size()) {
                past.prepare(actions.get(step + 1));
            }
            perform(actions.get(step));
            judge.checkTopicsExist();
            company.producers().writeRound();
            judge.checkAll(Duration.ZERO);
            if (step > 0) {
                passed.accept(actions.subList(step - 1, step + 1));
            }
        }
        Transcript.print("waiting for the last scheduled jobs");
        judge.checkAll(Producers.JOB_DELAY);
        judge.checkCounter();
    }

    private void perform(Action action) throws IOException {
        switch (action) {
            case DELETE -> topics.deleteAndMaybeRecreate();
            case UNDELETE -> topics.undelete();
            case RESTORE_AS -> topics.restoreAs();
            case REWIND_TOPIC -> topics.rewind();
            case PURGE_RECORDS -> new Purges(company, past, topics).purgeRecords();
            case PURGE_TOPIC -> new Purges(company, past, topics).purgeTopic();
            case CONFIGURE -> new Settings(company, topics).changeConfigs();
            case CHANGE_ACLS -> new Settings(company, topics).changeAcls();
            case RESTORE_VOLUMES -> new ClusterProcedures(company, past).restoreVolumes();
            case RESTORE_METADATA -> new ClusterProcedures(company, past).restoreMetadata();
            case REWIND_CLUSTER -> new ClusterProcedures(company, past).rewind();
            case MIRROR -> new MirrorProcedures(company).mirror();
            case PROMOTE -> new MirrorProcedures(company).promote();
            case FAILOVER -> new MirrorProcedures(company).failover();
            case REVERSE -> new MirrorProcedures(company).reverse();
        }
    }
}
