import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.acl.AclBindingFilter;

/** Times the pause of writes in a fenced promotion, with and without a large schema registry. */
public record FencedPause(String kafka, Topics source, Topics target, KqMirror mirror) {
    private static final int ROUNDS = Example.IS_QUICK ? 1 : 5;
    private static final int SUBJECTS = Example.IS_QUICK ? 120 : 1_000;
    private static final long POLL_MILLIS = 10;

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        Example.run(FencedPause::run);
    }

    private static void run(Cluster kq) throws Exception {
        String kafka =
                KafkaBroker.start(
                        MirrorBenchmark.KAFKA_JVM_OPTIONS,
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users=User:ANONYMOUS");
        FencedPause benchmark =
                new FencedPause(
                        kafka,
                        new Topics(kafka, ".*"),
                        new Topics(kq.bootstrap(), ".*"),
                        new KqMirror(kq));
        HostedRegistry registry = new HostedRegistry(SUBJECTS);
        String url = registry.start();
        benchmark.pauseSeconds("warm-up", "");
        double[] without = new double[ROUNDS];
        double[] with = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            without[i] = benchmark.pauseSeconds("without-" + i, "");
            with[i] = benchmark.pauseSeconds("with-" + i, url);
        }
        Arrays.sort(without);
        Arrays.sort(with);
        System.out.printf(
                "| Figure | No registry | %,d schema versions | Ratio |%n|---|--:|--:|--:|%n",
                SUBJECTS * HostedRegistry.VERSIONS);
        System.out.printf(
                "| Fenced promotion: pause of writes (s) | %s | %s | %.2fx |%n",
                MirrorBenchmark.cell(without),
                MirrorBenchmark.cell(with),
                with[ROUNDS / 2] / without[ROUNDS / 2]);
        Example.say(registry.summary());
    }

    /** From the fence's appearance until the command has ended and kq has acknowledged a write. */
    private double pauseSeconds(String topic, String registryUrl) throws Exception {
        MirrorBenchmark.create(source, topic, 1);
        Example.write(
                "old.properties",
                "bootstrap.servers=" + kafka + "\nschema.registry.url=" + registryUrl + "\n");
        mirror.run("create", "--topic", topic, "--skip", "acls");
        int earlierFences = fenceCount();
        FutureTask<Long> promotion = new FutureTask<>(() -> promoteAndWrite(topic));
        new Thread(promotion).start();
        while (!promotion.isDone() && fenceCount() == earlierFences) {
            Thread.sleep(POLL_MILLIS);
        }
        long fencedNanos = System.nanoTime();
        long writtenNanos = promotion.get();
        mirror.run("delete");
        return (writtenNanos - fencedNanos) / 1e9;
    }

    private long promoteAndWrite(String topic) throws Exception {
        mirror.run("promote", "--fence");
        target.send(topic, "", "{}");
        target.flush();
        return System.nanoTime();
    }

    private int fenceCount() throws Exception {
        return source.admin().describeAcls(AclBindingFilter.ANY).values().get().size();
    }
}
