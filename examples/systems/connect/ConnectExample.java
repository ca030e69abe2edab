import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** Copies a growing file through kq with two Connect workers, and kills the one that reads it. */
public final class ConnectExample {

    private ConnectExample() {}

    public static void main(String[] args) {
        Example.run(ConnectExample::play);
    }

    static void play(Cluster kq) throws Exception {
        Topics topics = new Topics(kq.bootstrap(), "example-connect-.*");
        Path original = Files.createFile(Example.DIRECTORY.resolve("original.txt"));
        Path copy = Files.createFile(Example.DIRECTORY.resolve("copy.txt"));
        Workers workers = new Workers(kq.bootstrap(), "example-connect", Example.IS_QUICK ? 1 : 2);
        Feed feed =
                new Feed(
                        n ->
                                Files.writeString(
                                        original, "line " + n + "\n", StandardOpenOption.APPEND));

        String source = workers.create("connect/file-source.json", Map.of("file", original));
        workers.awaitRunning(source);
        Output lines = topics.read("example-connect-lines");
        String sink = workers.create("connect/file-sink.json", Map.of("file", copy));
        workers.awaitRunning(sink);
        lines.awaitMore(100);
        if (!Example.IS_QUICK) {
            workers.killWorkerOf(source);
            workers.awaitRunning(source);
            workers.awaitRunning(sink);
            Example.say("the other worker runs both connectors");
            lines.awaitMore(100);
        }

        int count = feed.stop();
        List<String> expected = Files.readAllLines(original);
        lines.awaitCount(count);
        Example.await(
                "the sink has the last line",
                () -> Files.readAllLines(copy).contains(expected.get(count - 1)));
        workers.stop();
        Example.checkEqual(
                "the topic has each line exactly once, in order", expected, lines.values());
        // A file sink is at least once: it repeats the lines after its last commit.
        Example.checkEqual(
                "the copy has each line, in order",
                expected,
                Files.readAllLines(copy).stream().distinct().toList());
    }
}
