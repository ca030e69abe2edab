package io.kq.system.operator;

import io.kq.runtime.RandomSource;
import io.kq.system.harness.StreamsCounter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Two clusters and their clients. The applications use the <em>home</em> cluster, and a cutover
 * moves them to the <em>standby</em>.
 */
final class Company implements AutoCloseable {
    static final String COUNTER = "counter";

    private final List<Site> sites;
    private final RandomSource random;
    private final Ledger ledger = new Ledger();
    private final Map<Site, Observer> observers = new HashMap<>();
    private final Map<Site, Producers> producers = new HashMap<>();
    private @Nullable Consumers consumers;

    /** It counts the first cluster's own topic, and runs whenever that cluster's clients do. */
    private final Optional<StreamsCounter> counter;

    private int counterStarts;
    private boolean counterMayRepeat;

    /** The topics of each name that the running consumers have seen deleted. */
    private final Map<String, Contents> deletedUnderConsumers = new HashMap<>();

    private Site home;
    private boolean hasTieredTopics;

    Company(Site home, Site standby, RandomSource random) {
        this.sites = List.of(home, standby);
        this.home = home;
        this.random = random;
        this.counter =
                home.isOfThisBuild()
                        ? Optional.of(
                                new StreamsCounter(
                                        COUNTER, home.localTopic, home.kafkaSettings(Site.ADMIN)))
                        : Optional.empty();
    }

    List<Site> sites() {
        return sites;
    }

    Site home() {
        return home;
    }

    Site standby() {
        return other(home);
    }

    Site other(Site site) {
        return sites.get(1 - sites.indexOf(site));
    }

    /** Empty on the second cluster, and with a release that may lack streams groups. */
    Optional<StreamsCounter> counterOn(Site site) {
        return counter.filter(present -> site.equals(sites.get(0)));
    }

    /** The manual promises exactly-once processing only across a restore to a restore point. */
    void noteRestoreFromFile(Site site) {
        counterMayRepeat |= counterOn(site).isPresent();
    }

    boolean counterMayRepeat() {
        return counterMayRepeat;
    }

    Ledger ledger() {
        return ledger;
    }

    Observer observer(Site site) {
        return observers.computeIfAbsent(site, Observer::new);
    }

    Producers producers() {
        return Objects.requireNonNull(producers.get(home), "the producers are stopped");
    }

    /** Whether a topic was ever tiered. Restores and mirrors spread that config. */
    boolean hasTieredTopics() {
        return hasTieredTopics;
    }

    void noteTieredTopic() {
        hasTieredTopics = true;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }

    void startClients(Site site) {
        producers.put(site, new Producers(site, ledger));
        // After a restore, the manual has the local state deleted.
        counterOn(site)
                .ifPresent(one ->
                        one.startInstance(site.directory.resolve("state-" + counterStarts++)));
        if (site.equals(home)) {
            startConsumers();
        }
    }

    void stopClients(Site site) {
        if (site.equals(home)) {
            stopConsumers();
        }
        counterOn(site).ifPresent(StreamsCounter::close);
        Producers stopped = producers.remove(site);
        if (stopped != null) {
            stopped.close();
        }
        observer(site).close();
    }

    void startConsumers() {
        deletedUnderConsumers.clear();
        consumers = new Consumers(home, ledger);
    }

    void noteDeleted(String name, Contents contents) {
        deletedUnderConsumers.put(name, contents);
    }

    /**
     * Kafka's consumer keeps its positions by name. It would commit those of a deleted topic to
     * another topic of that name, and skip records, so it is restarted before that appears.
     */
    void beforeNaming(String name, Contents contents) {
        Contents former = deletedUnderConsumers.remove(name);
        boolean replaced = former != null && !former.isSameTopic(contents);
        if (replaced && consumers != null && Kind.of(name) == Kind.ORDERS) {
            stopConsumers();
            startConsumers();
        }
    }

    void stopConsumers() {
        if (consumers != null) {
            consumers.close();
            consumers = null;
        }
    }

    /** The consumers must be stopped. */
    void moveApplications() {
        home = standby();
        startConsumers();
    }

    @Override
    public void close() {
        sites.forEach(this::stopClients);
    }
}
