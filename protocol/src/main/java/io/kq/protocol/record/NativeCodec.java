package io.kq.protocol.record;

import com.github.luben.zstd.util.Native;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.io.NativeDirectory;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.jpountz.lz4.LZ4Factory;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;

/** Loads the native library of a codec at its first use. Any thread. */
final class NativeCodec {

    private static final Set<CompressionCodec> LOADED = ConcurrentHashMap.newKeySet();

    private NativeCodec() {}

    /**
     * Does nothing if it is loaded.
     *
     * @throws RejectedException UNSUPPORTED_COMPRESSION, with {@link
     *     CompressionCodec#UNAVAILABLE_CODEC} in its metadata
     */
    static void require(CompressionCodec codec) {
        if (LOADED.contains(codec)) {
            return;
        }
        try {
            load(codec);
        } catch (LinkageError | SnappyError e) {
            throw unavailable(codec, e);
        }
        LOADED.add(codec);
    }

    private static void load(CompressionCodec codec) {
        switch (codec) {
            case NONE, GZIP -> {}
            case SNAPPY -> {
                chooseDirectory();
                String unused = Snappy.getNativeLibraryVersion();
                NativeDirectory.deleteExtracted("snappy-.+-[0-9a-f-]{36}-libsnappyjava\\.so");
            }
            case LZ4 -> {
                LZ4Factory unused = LZ4Factory.fastestInstance();
                NativeDirectory.deleteExtracted("liblz4-java-\\d{6,}\\.so");
            }
            case ZSTD -> {
                chooseDirectory();
                Native.load();
            }
        }
    }

    private static void chooseDirectory() {
        try {
            NativeDirectory.choose();
        } catch (IOException none) {
            // The application may have given the library a directory of its own.
        }
    }

    private static RejectedException unavailable(CompressionCodec codec, Error cause) {
        return new RejectedException(
                        ErrorCode.UNSUPPORTED_COMPRESSION,
                        "the native library for "
                                + codec.configName()
                                + " cannot be loaded; java.io.tmpdir="
                                + System.getProperty("java.io.tmpdir")
                                + " must be writable and not mounted noexec ("
                                + cause.toString().lines().findFirst().orElse("")
                                + ")")
                .with(CompressionCodec.UNAVAILABLE_CODEC, codec.configName());
    }
}
