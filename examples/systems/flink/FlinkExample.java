import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Kills {@link CountJob} while its transactions are open, and restarts it from a checkpoint. */
public final class FlinkExample {

    private static final int TRUCKS = 20;

    private FlinkExample() {}

    public static void main(String[] args) {
        Example.run(FlinkExample::play);
    }

    private static void play(Cluster kq) throws Exception {
        Topics topics = new Topics(kq.bootstrap(), "example-flink-.*");
        topics.create(CountJob.REPORTS, 3);
        topics.create(CountJob.COUNTS, 3);
        Output counts = topics.read(CountJob.COUNTS);
        Path checkpoints = Example.DIRECTORY.resolve("checkpoints");
        String directory = checkpoints.toUri().toString();
        Feed feed = new Feed(n -> topics.send(CountJob.REPORTS, truck(n), truck(n)));

        Child first = Child.java("flink-0", CountJob.class.getName(), kq.bootstrap(), directory);
        counts.awaitMore(1);
        counts.awaitMore(500);
        first.kill();

        Path checkpoint = latest(checkpoints);
        Example.say("restarting from " + checkpoint.getFileName());
        Child second =
                Child.java(
                        "flink-1",
                        CountJob.class.getName(),
                        kq.bootstrap(),
                        directory,
                        checkpoint.toUri().toString());
        counts.awaitMore(500);

        int sent = feed.stop();
        topics.flush();
        counts.awaitCount(sent);
        Example.checkEqual(
                "each truck counts from 1 to its exact total, without gap or repeat",
                IntStream.range(0, sent)
                        .mapToObj(n -> truck(n) + " " + (n / TRUCKS + 1))
                        .sorted()
                        .toList(),
                counts.sortedValues());
        Example.check(
                "the sink has committed the checkpoint's transactions",
                !second.output().contains("Unable to commit transaction"));
    }

    private static String truck(int n) {
        return "truck-" + n % TRUCKS;
    }

    /** A checkpoint is complete once its directory, {@code JOB/chk-NUMBER}, has the metadata. */
    private static Path latest(Path checkpoints) throws IOException {
        try (Stream<Path> files = Files.walk(checkpoints)) {
            return files.filter(file -> file.endsWith("_metadata"))
                    .map(Path::getParent)
                    .max(
                            Comparator.comparing(
                                    one ->
                                            Long.valueOf(
                                                    one.getFileName()
                                                            .toString()
                                                            .replace("chk-", ""))))
                    .orElseThrow();
        }
    }
}
