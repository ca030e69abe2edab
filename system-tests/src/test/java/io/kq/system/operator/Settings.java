package io.kq.system.operator;

import static io.kq.runtime.Eventually.eventually;

import io.kq.runtime.Clock;
import java.util.List;

/** Changes and removes configs and ACLs. */
record Settings(Company company, TopicProcedures topics) {
    private static final String QUEUE =
            "configs alter --entity-type groups --entity-name " + Consumers.QUEUE;

    private static final String TIER =
            "--add-config remote.storage.enable=true,local.retention.ms=1000";

    /** None of them deletes a record, since all keys differ. */
    private static final List<String> HARMLESS =
            List.of(
                    TIER,
                    "--add-config cleanup.policy=[compact,delete],min.cleanable.dirty.ratio=0",
                    "--add-config retention.ms=-1",
                    "--delete-config remote.storage.enable",
                    "--delete-config local.retention.ms",
                    "--delete-config cleanup.policy",
                    "--delete-config retention.ms");

    private static final List<String> PATTERNS =
            List.of("*", "orders", "orders*", "jobs*", "clicks", "payroll", "pay*");

    static void configureQueue(Site site) {
        site.kq(
                QUEUE
                        + " --add-config share.delivery.delay.ms=0"
                        + ",errors.deadletterqueue.topic.name="
                        + Kind.DEAD_LETTER_TOPIC);
    }

    void changeConfigs() {
        company.pick(
                        List.<Runnable>of(
                                this::removeDelays,
                                this::lowerRetention,
                                this::changeTopic,
                                this::changeTopic))
                .run();
    }

    /** The jobs that are already scheduled are still owed. */
    private void removeDelays() {
        Site home = company.home();
        if (home.attempt(QUEUE + " --delete-config share.delivery.delay.ms")) {
            long expiry =
                    Clock.system().epochMillis() + 2 * TopicProcedures.JOB_RETENTION.toMillis();
            eventually("the jobs' retention ends", () -> Clock.system().epochMillis() > expiry);
            configureQueue(home);
        }
    }

    /** A mistake that deletes all records, and its correction. */
    private void lowerRetention() {
        Site home = company.home();
        String name = topics.pickTopic(Kind.ORDERS);
        String alter = "configs alter --topic " + name;
        if (home.attempt(alter + " --add-config retention.ms=1")) {
            home.model.topic(name).release(record -> true);
            eventually(
                    "retention empties " + name,
                    () ->
                            company.observer(home).read(List.of(name)).values().stream()
                                    .allMatch(List::isEmpty));
            home.kq(alter + " --delete-config retention.ms");
        }
    }

    /** Some changes exclude each other, so a refusal is right. */
    private void changeTopic() {
        String alter = "configs alter --topic " + topics.pickTopic(Kind.ORDERS) + " ";
        for (int i = 0; i < 3; i++) {
            String change = company.pick(HARMLESS);
            if (company.home().attempt(alter + change) && change.equals(TIER)) {
                company.noteTieredTopic();
            }
        }
    }

    void changeAcls() {
        for (Site site : company.sites()) {
            if (company.oneIn(2) && !site.model.acls.isEmpty()) {
                Acl acl = company.pick(site.model.acls);
                // A reverse may have deleted it.
                site.attempt("acls --remove --force " + acl.options());
                site.model.acls.remove(acl);
                site.model.access.keySet().removeIf(acl::names);
            }
            add(
                    site,
                    new Acl(
                            company.pick(site.users),
                            !company.oneIn(3),
                            company.pick(List.of("Read", "Write")),
                            company.pick(PATTERNS)));
        }
    }

    static void add(Site site, Acl acl) {
        site.kq("acls --add " + acl.options());
        site.model.acls.add(acl);
        site.model.access.keySet().removeIf(acl::names);
    }
}
