package io.kq.benchmark.tiered;

import io.kq.benchmark.compare.cluster.Commands;
import io.kq.benchmark.relay.Relay;
import io.kq.log.remote.format.TierKeys;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The S3 server of {@code broker-node/features/remote-s3/with-seaweedfs.sh} or {@code
 * with-minio.sh}. All requests pass through a relay.
 */
final class Store {

    private static final String REGION = "us-east-1";
    private static final Pattern LISTED =
            Pattern.compile("<Key>([^<]+/([^</]+\\.batches))</Key>.*?<Size>([0-9]+)</Size>");

    private final String bucket = variable("BUCKET");
    private final String accessKey = variable("ACCESS_KEY");
    private final String secretKey = variable("SECRET_KEY");
    private final ProcessHandle server =
            ProcessHandle.of(Long.parseLong(variable("PID"))).orElseThrow();
    private final Relay relay;

    /** Present if the server has TLS. */
    private final Optional<String> ca = Optional.ofNullable(System.getenv("KQ_TEST_S3_CA"));

    /** An object with the records of a partition from an offset on. */
    record RecordObject(String key, long baseOffset, long sizeBytes) {}

    Store() throws IOException {
        URI endpoint = URI.create(variable("ENDPOINT"));
        this.relay = new Relay(endpoint.getHost(), endpoint.getPort());
    }

    private static String variable(String suffix) {
        String name = "KQ_TEST_S3_" + suffix;
        String value = System.getenv(name);
        if (value == null) {
            throw new IllegalStateException(name + " is not set. Run benchmarks/tiered.sh.");
        }
        return value;
    }

    Relay relay() {
        return relay;
    }

    /** With static keys and a region, the SDK contacts only the endpoint. */
    List<String> nodeSettings() {
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "remote.storage.url=s3://" + bucket,
                                "remote.storage.endpoint=" + endpoint(),
                                "remote.storage.region=" + REGION,
                                "remote.storage.access.key=" + accessKey,
                                "remote.storage.secret.key=" + secretKey));
        ca.ifPresent(file -> settings.add("remote.storage.tls.ca=" + file));
        return settings;
    }

    private String endpoint() {
        return (ca.isPresent() ? "https://" : "http://") + relay.address();
    }

    /** Of the server, without the relay. */
    Duration cpuTime() {
        return server.info().totalCpuDuration().orElseThrow();
    }

    /** The objects of all topics, by base offset. */
    List<RecordObject> list() throws IOException, InterruptedException {
        String listing = curl(List.of(url("?list-type=2&prefix=topics")));
        if (listing.contains("<IsTruncated>true")) {
            throw new IllegalStateException("The bucket has more objects than one list returns.");
        }
        return LISTED.matcher(listing)
                .results()
                .map(found ->
                        new RecordObject(
                                found.group(1),
                                TierKeys.baseOffsetOf(found.group(2)).orElseThrow(),
                                Long.parseLong(found.group(3))))
                .sorted(Comparator.comparingLong(RecordObject::baseOffset))
                .toList();
    }

    /** Downloads each object with one request, discards it, and returns the bytes received. */
    long download(List<RecordObject> objects, int parallelCount)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("--write-out", "%{size_download}\\n"));
        if (parallelCount > 1) {
            arguments.addAll(List.of("--parallel", "--parallel-immediate"));
            arguments.addAll(List.of("--parallel-max", Integer.toString(parallelCount)));
        }
        for (RecordObject object : objects) {
            arguments.addAll(List.of("--output", "/dev/null", url("/" + object.key())));
        }
        return curl(arguments).lines().mapToLong(Long::parseLong).sum();
    }

    private String url(String suffix) {
        return endpoint() + "/" + bucket + suffix;
    }

    private String curl(List<String> arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("curl", "--disable", "--no-progress-meter", "--fail"));
        command.addAll(List.of("--noproxy", "*"));
        command.addAll(List.of("--aws-sigv4", "aws:amz:" + REGION + ":s3"));
        command.addAll(List.of("--user", accessKey + ":" + secretKey));
        command.addAll(List.of("--header", "x-amz-content-sha256: UNSIGNED-PAYLOAD"));
        ca.ifPresent(file -> command.addAll(List.of("--cacert", file)));
        command.addAll(arguments);
        return Commands.run(new ProcessBuilder(command));
    }
}
