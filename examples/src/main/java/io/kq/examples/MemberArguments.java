package io.kq.examples;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.ConsumerConfig.Reset;
import io.kq.client.ConsumerRecord;
import io.kq.client.KqGroupConsumer;
import io.kq.client.group.GroupConfig;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.List;

/**
 * What the examples with groups are started with.
 *
 * @param quietPolls ends when so many polls in a row have given nothing
 */
record MemberArguments(String bootstrap, String topic, String group, long quietPolls) {

    private static final Duration POLL = Duration.ofMillis(200);

    /** A group that is not there for so long is not waited for. */
    private static final Duration JOIN_MAX = Duration.ofSeconds(10);

    /** The part of an example that may be refused something. */
    interface Body {
        void run(MemberArguments arguments) throws Exception;
    }

    /** Runs an example, and says what is wrong with its arguments or with the cluster. */
    static void run(String example, String[] arguments, Body body) {
        boolean notSeconds = arguments.length > 3 && !arguments[3].matches("\\d{1,6}");
        if (arguments.length < 3 || notSeconds) {
            System.err.println(
                    notSeconds
                            ? "error: '" + arguments[3] + "' is not a number of seconds"
                            : "error: an address, a topic and a group are required");
            System.err.println("  next: " + example + " 127.0.0.1:9092 TOPIC GROUP [IDLE_SECONDS]");
            System.exit(2);
        }
        try {
            body.run(
                    new MemberArguments(
                            arguments[0],
                            arguments[1],
                            arguments[2],
                            (arguments.length > 3 ? Long.parseLong(arguments[3]) : 3600) * 5));
        } catch (RejectedException refused) {
            System.err.println("error: " + refused.getMessage() + " [" + refused.code() + "]");
            System.exit(1);
        } catch (Exception e) {
            System.err.println("error: " + e);
            System.exit(1);
        }
    }

    /** Records, or none for a moment. Until it is in its group this is no end, but a failure. */
    List<ConsumerRecord> poll(KqGroupConsumer consumer) {
        List<ConsumerRecord> records = consumer.poll(POLL);
        Duration waited = POLL;
        while (records.isEmpty() && consumer.trouble().isPresent()) {
            if (waited.compareTo(JOIN_MAX) >= 0) {
                throw consumer.trouble().get();
            }
            records = consumer.poll(POLL);
            waited = waited.plus(POLL);
        }
        return records;
    }

    /** A member that commits when it says so, and begins at the beginning. */
    KqGroupConsumer open() {
        ConsumerConfig defaults = ConsumerConfig.defaults();
        return KqGroupConsumer.open(
                ClientConfig.of(bootstrap),
                new ConsumerConfig(
                        defaults.partitionBytesMax(), defaults.prefetchBytesMax(), Reset.EARLIEST),
                GroupConfig.of(group).withoutAutoCommit());
    }
}
