package io.kq.cli.produce;

import io.kq.cli.failure.CommandFailure;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of {@code kafka-console-producer} that are other names for producer properties. The
 * help leaves them out; docs/reference/cli.md lists them.
 */
final class KafkaToolOptions {

    @Option(names = "--request-timeout-ms", hidden = true)
    @Nullable Long requestTimeout;

    @Option(names = "--message-send-max-retries", hidden = true)
    @Nullable Long retries;

    @Option(names = "--retry-backoff-ms", hidden = true)
    @Nullable Long retryBackoff;

    @Option(names = "--metadata-expiry-ms", hidden = true)
    @Nullable Long metadataAge;

    @Option(names = "--max-block-ms", hidden = true)
    @Nullable Long blockTime;

    @Option(names = "--max-memory-bytes", hidden = true)
    @Nullable Long bufferBytes;

    @Option(names = "--max-partition-memory-bytes", hidden = true)
    @Nullable Long batchBytes;

    @Option(names = "--socket-buffer-size", hidden = true)
    @Nullable Long socketBytes;

    @Option(names = "--line-reader", hidden = true)
    @Nullable String lineReader;

    /** The properties that the given options stand for. */
    Map<String, String> properties() {
        if (lineReader != null && !lineReader.endsWith("LineMessageReader")) {
            throw CommandFailure.usage("--line-reader: kq cannot load " + lineReader)
                    .next("convert the input to JSON lines, and use --input-format jsonl");
        }
        Map<String, String> properties = new LinkedHashMap<>();
        put(properties, "request.timeout.ms", requestTimeout);
        put(properties, "retries", retries);
        put(properties, "retry.backoff.ms", retryBackoff);
        put(properties, "metadata.max.age.ms", metadataAge);
        put(properties, "max.block.ms", blockTime);
        put(properties, "buffer.memory", bufferBytes);
        put(properties, "batch.size", batchBytes);
        put(properties, "send.buffer.bytes", socketBytes);
        return properties;
    }

    static void put(Map<String, String> properties, String key, @Nullable Object value) {
        if (value != null) {
            properties.put(key, value.toString());
        }
    }
}
