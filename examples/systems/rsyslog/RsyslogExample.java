import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** Ships a real log file with rsyslog: the one that LOG_FILE names, or else dpkg's. */
public final class RsyslogExample {

    private static final String TOPIC = "example-rsyslog";

    private RsyslogExample() {}

    public static void main(String[] args) {
        Example.run(RsyslogExample::play);
    }

    private static void play(Cluster kq) throws Exception {
        Topics topics = new Topics(kq.bootstrap(), TOPIC);
        topics.create(TOPIC, 1);
        Path source = Path.of(System.getenv().getOrDefault("LOG_FILE", "/var/log/dpkg.log"));
        // rsyslog skips empty lines.
        List<String> lines =
                Files.readAllLines(source).stream().filter(line -> !line.isEmpty()).toList();
        int half = lines.size() / 2;

        // Half of the file exists before rsyslog starts, and the rest is appended while it runs.
        Path file = Files.write(Example.DIRECTORY.resolve("shipped.txt"), lines.subList(0, half));
        Map<String, ?> values =
                Map.of("bootstrap", kq.bootstrap(), "directory", Example.DIRECTORY, "file", file);
        String config =
                Example.write("rsyslog.conf", Example.template("rsyslog/rsyslog.conf", values));
        Child rsyslog = Child.start("rsyslog", List.of("rsyslogd", "-n", "-iNONE", "-f", config));
        Output output = topics.read(TOPIC);
        output.awaitCount(half);
        Files.write(file, lines.subList(half, lines.size()), StandardOpenOption.APPEND);
        output.awaitCount(lines.size());
        rsyslog.stop();
        Example.checkEqual(
                "the topic has each line of " + source + " once, in order", lines, output.values());
    }
}
