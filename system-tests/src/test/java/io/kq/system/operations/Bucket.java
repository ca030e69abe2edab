package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.backup.StoredBackups;
import io.kq.client.KqAdmin;
import io.kq.client.admin.TierDescription;
import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStores;
import io.kq.log.remote.StoreUrl;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.runtime.Clock;
import io.kq.system.harness.ClusterUnderLoad;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** The bucket and the server that {@code with-seaweedfs.sh} has started. */
final class Bucket implements AutoCloseable {

    /** With a region and static keys, the SDK contacts nothing but the endpoint. */
    private static final String REGION = "us-east-1";

    private final ObjectStore store =
            ObjectStores.open(
                    StoreUrl.parse(url()),
                    new BucketAccess(
                            Optional.of(URI.create(server("ENDPOINT"))),
                            Optional.of(REGION),
                            true,
                            Optional.of(
                                    new BucketAccess.Keys(
                                            server("ACCESS_KEY"), server("SECRET_KEY"))),
                            Duration.ofSeconds(20)),
                    Clock.system());

    private static String server(String name) {
        String variable = "KQ_TEST_S3_" + name;
        return Objects.requireNonNull(System.getenv(variable), variable + " is not set");
    }

    private static String url() {
        return "s3://" + server("BUCKET") + "/faults";
    }

    ObjectStore store() {
        return store;
    }

    static Map<String, String> nodeSettings() {
        return Map.of(
                "remote.storage.url",
                url(),
                "remote.storage.endpoint",
                server("ENDPOINT"),
                "remote.storage.region",
                REGION,
                "remote.storage.access.key",
                server("ACCESS_KEY"),
                "remote.storage.secret.key",
                server("SECRET_KEY"),
                "remote.storage.request.timeout",
                "3s");
    }

    /** Requests hang. Those that time out meanwhile may take effect after {@link #resume}. */
    static void pause() throws IOException {
        signal("-STOP");
    }

    static void resume() throws IOException {
        signal("-CONT");
    }

    /** As the cluster's health reports it. */
    static boolean fails(KqAdmin admin) {
        return admin.health().join().problems().toString().contains("Remote storage fails");
    }

    private static void signal(String name) throws IOException {
        Process kill = new ProcessBuilder("kill", name, server("PID")).start();
        assertThat(kill.onExit().join().exitValue()).as("kill " + name).isZero();
    }

    /** The credentials, which no node may show. */
    static List<String> keys() {
        return List.of(server("ACCESS_KEY"), server("SECRET_KEY"));
    }

    void awaitBackupAfter(String clusterId, long millis) {
        StoredBackups backups = new StoredBackups(store);
        eventually(
                "a new backup in the bucket",
                TIMEOUT,
                () -> backups.read(backups.keysOf(clusterId).get(0)).takenAtMillis() > millis);
    }

    void awaitNoObjectOf(UUID topicId) {
        eventually(
                "the objects of the deleted topic are removed",
                TIMEOUT,
                () -> keysOf(topicId).isEmpty());
    }

    private Set<String> keysOf(UUID topicId) throws ObjectStoreException {
        return store.listAll(TierKeys.TOPICS).stream()
                .map(object -> object.key())
                .filter(key -> key.contains(topicId.toString()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Waits until the bucket has all records of a topic that is not being written, from offset 0,
     * and no other object of it.
     */
    void awaitExactly(KqAdmin admin, String topic) {
        UUID topicId = admin.describeTopic(topic).join().topicId();
        eventually(
                "the bucket has every record and no orphan",
                ClusterUnderLoad.TIMEOUT,
                () -> hasExactly(topicId, admin.describeTiers(topic).join()));
    }

    /** Throws what a wait that times out is to report. */
    private boolean hasExactly(UUID topicId, List<TierDescription> tiers)
            throws ObjectStoreException {
        Map<Integer, Long> ends = new TreeMap<>();
        for (TierDescription tier : tiers) {
            require(tier.local().orElseThrow().lagRecords() == 0, "not uploaded: " + tier);
            ends.put(tier.partition().partition(), tier.remoteEndOffset());
        }
        Set<String> keys = keysOf(topicId);
        Set<String> needed = new TreeSet<>();
        for (String key : keys) {
            if (key.endsWith(".manifest")) {
                Manifest manifest = ManifestCodec.decode(store.get(key));
                int partition = manifest.keys().partition().partition();
                require(
                        manifest.startOffset() == 0 && ends.remove(partition, manifest.endOffset()),
                        "not the manifest of a whole partition: " + key);
                needed.add(key);
                addKeys(manifest.keys(), manifest.entries(), needed);
            }
        }
        require(ends.isEmpty(), "no manifest for " + ends);
        require(keys.containsAll(needed), "objects are missing");
        keys.removeAll(needed);
        require(keys.isEmpty(), "orphans: " + keys);
        System.out.println("the bucket has " + needed.size() + " objects, and no orphan");
        return true;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(problem);
        }
    }

    private void addKeys(TierKeys tier, List<TierEntry> entries, Set<String> keys)
            throws ObjectStoreException {
        for (TierEntry entry : entries) {
            keys.add(tier.of(entry));
            if (entry.isPage()) {
                addKeys(tier, ManifestCodec.decodePage(store.get(tier.of(entry)), entry), keys);
            }
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
