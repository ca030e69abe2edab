package io.kq.broker.config;

import io.kq.runtime.io.NativeDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A node needs native libraries for its index and its codecs, and does not start without them. */
public final class NativeCheck {

    private NativeCheck() {}

    /**
     * Chooses where they are extracted, before the first one is loaded.
     *
     * @throws StartRefusedException no directory allows it
     */
    public static void requireDirectory(List<Path> dataDirectories) {
        try {
            NativeDirectory.choose(
                    dataDirectories.stream().map(data -> data.resolve("native")).toList());
        } catch (IOException e) {
            throw StartRefusedException.failed(
                    "TEMP_DIRECTORY_UNUSABLE",
                    String.valueOf(e.getMessage()),
                    "set KQ_JVM_OPTS=-Djava.io.tmpdir=DIRECTORY to a writable directory that is not"
                            + " mounted noexec");
        }
    }
}
