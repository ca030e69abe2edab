import java.time.Duration;

/** Copies topics from Kafka to kq. */
interface Copier {

    /** The name of a topic's copy. */
    String copyOf(String topic);

    void pause() throws Exception;

    void resume() throws Exception;

    /** Of the target node, and of any process that copies to it. */
    Duration cpuTime();
}
