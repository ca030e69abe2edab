package io.kq.broker.health;

import io.kq.protocol.record.CompressionCodec;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds compression codecs whose native library does not load, before a client's batch does. */
public final class CodecProbe {

    private static final Logger LOG = LoggerFactory.getLogger(CodecProbe.class);

    private static final int SAMPLE_BYTES = 64;

    private CodecProbe() {}

    /** Why each broken codec fails, by its name. Blocking: loads the native libraries. */
    public static Map<String, String> brokenCodecs() {
        return brokenCodecs(codec -> codec.compress(ByteBuffer.allocate(SAMPLE_BYTES)));
    }

    static Map<String, String> brokenCodecs(Consumer<CompressionCodec> use) {
        Map<String, String> broken = new TreeMap<>();
        for (CompressionCodec codec : CompressionCodec.values()) {
            try {
                use.accept(codec);
            } catch (VirtualMachineError fatal) {
                throw fatal;
            } catch (RuntimeException | Error e) {
                // Libraries report this as a LinkageError or as an Error of their own.
                LOG.error("Cannot load a compression codec codec={}", codec.configName(), e);
                broken.put(codec.configName(), String.valueOf(e).lines().findFirst().orElse(""));
            }
        }
        return broken;
    }
}
