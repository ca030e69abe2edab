import java.util.concurrent.FutureTask;

/** Produces input in the background, so that a process is killed in the middle of its work. */
final class Feed {

    /** Bounds the input at about 200 items a second. */
    private static final int PAUSE_MILLIS = 5;

    private final FutureTask<Integer> task;
    private volatile boolean isStopped;

    interface Item {
        void produce(int number) throws Exception;
    }

    /** Starts with number 0. */
    Feed(Item item) {
        task =
                new FutureTask<>(
                        () -> {
                            int count = 0;
                            while (!isStopped) {
                                item.produce(count++);
                                Thread.sleep(PAUSE_MILLIS);
                            }
                            return count;
                        });
        new Thread(task, "feed").start();
    }

    /** Returns the number of items that were produced. */
    int stop() throws Exception {
        isStopped = true;
        return task.get();
    }
}
