package io.kq.mirror.source;

import io.kq.mirror.work.Cancellation;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The clients of one mirror's source. They are opened on first use, and again after the file has
 * changed.
 */
public final class Source implements AutoCloseable {

    private final Path directory;
    private final String mirror;
    private final Cancellation cancellation;
    private @Nullable SourceFile file;
    private @Nullable SourceConnection connection;
    private @Nullable SourceAdmin admin;

    public Source(Path directory, String mirror, Cancellation cancellation) {
        this.directory = directory;
        this.mirror = mirror;
        this.cancellation = cancellation;
    }

    /** Reads the file again, and closes the clients if it has changed. */
    public SourceFile reload() {
        SourceFile now = SourceFile.read(directory, mirror);
        if (!now.equals(file)) {
            close();
            file = now;
        }
        return now;
    }

    public SourceFile file() {
        return file == null ? reload() : file;
    }

    public SourceConnection connection() {
        if (connection == null) {
            connection = new SourceConnection(file(), cancellation);
        }
        return connection;
    }

    public SourceAdmin admin() {
        if (admin == null) {
            admin = new SourceAdmin(file(), cancellation);
        }
        return admin;
    }

    /** The next use opens new clients, which read the file and its key stores again. */
    @Override
    public void close() {
        if (connection != null) {
            connection.close();
        }
        if (admin != null) {
            admin.close();
        }
        file = null;
        connection = null;
        admin = null;
    }
}
