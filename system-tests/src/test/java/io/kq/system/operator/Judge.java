package io.kq.system.operator;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kq.runtime.Clock;
import io.kq.system.operator.Contents.Written;
import io.kq.system.operator.Model.UserAndTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Compares the clusters with their models. A violation is an {@link AssertionError}. */
record Judge(Company company) {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final int SHOWN_MAX = 12;

    /** Comes before any write, which would only time out on a lost topic. */
    void checkTopicsExist() {
        for (Site site : company.sites()) {
            await(
                    Duration.ofSeconds(10),
                    () -> {
                        Set<String> listed = company.observer(site).topics();
                        return site.model.topics.keySet().stream()
                                .filter(name -> !listed.contains(name))
                                .map(name -> lostTopic(site, name))
                                .toList();
                    });
        }
    }

    private static String lostTopic(Site site, String name) {
        int count = site.model.topic(name).required().size();
        return "%s, %s: the topic is lost, with %d acknowledged records"
                .formatted(site, name, count);
    }

    /** Checks records and access, and that all has been processed that is due within that time. */
    void checkAll(Duration dueWithin) {
        long dueMillis = Clock.system().epochMillis() + dueWithin.toMillis();
        checkRecords(company.standby());
        await(
                TIMEOUT.plus(dueWithin),
                () -> {
                    checkRecords(company.home());
                    return unprocessed(dueMillis);
                });
        company.sites().forEach(this::checkAccess);
    }

    /**
     * Needed only at the end and before a restore of volumes, because a wrong result stays in the
     * output.
     */
    void checkCounter() {
        company.counterOn(company.sites().get(0))
                .ifPresent(counter -> {
                    Set<String> input = counter.inputValues();
                    boolean exact = !company.counterMayRepeat();
                    await(
                            TIMEOUT,
                            () -> exact ? counter.violations(input) : counter.skipped(input));
                    Transcript.print(
                            "the Streams application has processed "
                                    + input.size()
                                    + (exact ? " records once" : " records"));
                });
    }

    void checkRecords(Site site) {
        // A producer may be adding records that the read below does not reach.
        Model model = site.model.snapshot();
        Map<String, List<Written>> read = company.observer(site).read(model.topics.keySet());
        Ledger ledger = company.ledger();
        read.getOrDefault(Kind.DEAD_LETTER_TOPIC, List.of()).stream()
                .filter(letter -> ledger.processed.add(letter.value()))
                .forEach(letter -> site.model.topic(Kind.DEAD_LETTER_TOPIC).add(letter));
        List<String> violations = new ArrayList<>();
        read.forEach((name, records) -> {
            site.model.topic(name).saw(records.stream().map(Written::value).toList());
            violations(name, model.topic(name), records)
                    .forEach(one -> violations.add(site + ", " + name + ": " + one));
        });
        fail(violations);
    }

    private List<String> violations(String topic, Contents contents, List<Written> read) {
        Ledger ledger = company.ledger();
        Kind kind = Kind.of(topic);
        // A job that runs again after a restore or a failover can get a second dead letter.
        List<Written> records = kind == Kind.DEAD_LETTERS ? firstOfEachValue(read) : read;
        List<String> violations =
                new ArrayList<>(
                        contents.violations(
                                records,
                                value -> kind == Kind.JOBS && ledger.processed.contains(value)));
        read.stream()
                .filter(record -> ledger.aborted.contains(record.value()))
                .forEach(record -> violations.add("aborted, but readable: " + record.value()));
        return violations;
    }

    private static List<Written> firstOfEachValue(List<Written> records) {
        Set<String> seen = new HashSet<>();
        return records.stream().filter(record -> seen.add(record.value())).toList();
    }

    private List<String> unprocessed(long dueMillis) {
        Site home = company.home();
        List<String> late = new ArrayList<>();
        for (Kind kind : List.of(Kind.ORDERS, Kind.JOBS)) {
            for (String topic : home.model.writable(kind)) {
                home.model.topic(topic).required().stream()
                        .filter(record -> record.dueMillis() <= dueMillis)
                        .filter(record -> !company.ledger().processed.contains(record.value()))
                        .forEach(one -> late.add(home + ", " + topic + ": not processed: " + one));
            }
        }
        return late;
    }

    /** A user's ticket must give the access that the model has recorded for its password. */
    private void checkAccess(Site site) {
        Observer observer = company.observer(site);
        List<String> topics = site.model.writable();
        checkAccess(site, "password", observer.access(topics));
        site.realm.ifPresent(
                realm -> checkAccess(site, "ticket", observer.accessByTicket(realm, topics)));
    }

    private static void checkAccess(
            Site site, String login, Map<UserAndTopic, Set<String>> access) {
        List<String> violations = new ArrayList<>();
        access.forEach((key, found) -> {
            Set<String> expected = site.model.access.putIfAbsent(key, found);
            if (expected != null && !expected.equals(found)) {
                violations.add(
                        "%s, %s: the access of %s with a %s has changed from %s to %s"
                                .formatted(site, key.topic(), key.user(), login, expected, found));
            }
        });
        fail(violations);
    }

    /** Waits until no object in the bucket has one of the values. Producers do not compress. */
    void awaitErased(Site site, Set<String> values) {
        await(TIMEOUT, () -> objectsWith(site.bucket(), values));
    }

    private static List<String> objectsWith(Path bucket, Set<String> values) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(bucket)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String bytes = Files.readString(file, ISO_8859_1);
                values.stream()
                        .filter(bytes::contains)
                        .forEach(value -> found.add("purged, but in " + file + ": " + value));
            }
        }
        return found;
    }

    /** Repeats a check until it finds nothing, and otherwise fails with what it found last. */
    private static void await(Duration timeout, Callable<List<String>> check) {
        eventually(
                "the cluster agrees with the model",
                timeout,
                () -> {
                    List<String> violations = check.call();
                    if (!violations.isEmpty()) {
                        throw new IllegalStateException(report(violations));
                    }
                    return true;
                });
    }

    private static void fail(List<String> violations) {
        if (!violations.isEmpty()) {
            throw new AssertionError(report(violations));
        }
    }

    private static String report(List<String> violations) {
        return violations.size()
                + " violation(s):\n  "
                + String.join("\n  ", violations.stream().limit(SHOWN_MAX).toList());
    }
}
