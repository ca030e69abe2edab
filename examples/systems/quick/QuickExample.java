import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;

/**
 * The short Streams and Connect cases for CI. They share a cluster and run at the same time,
 * because Streams mostly waits for timeouts while Connect starts.
 */
public final class QuickExample {

    private QuickExample() {}

    public static void main(String[] args) {
        Example.run(QuickExample::play);
    }

    private static void play(Cluster kq) throws Exception {
        List<Example.Scenario> scenarios = List.of(StreamsExample::play, ConnectExample::play);
        CompletionService<Example.Scenario> ended =
                new ExecutorCompletionService<>(Executors.newCachedThreadPool());
        for (Example.Scenario scenario : scenarios) {
            ended.submit(
                    () -> {
                        scenario.play(kq);
                        return scenario;
                    });
        }
        for (int i = 0; i < scenarios.size(); i++) {
            ended.take().get();
        }
    }
}
