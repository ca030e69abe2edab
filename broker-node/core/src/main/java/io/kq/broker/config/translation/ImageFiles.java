package io.kq.broker.config.translation;

import java.io.IOException;
import java.nio.file.Path;

/** The files of a container, to which the variables of Kafka's images refer. */
public interface ImageFiles {

    boolean exists(String path);

    /** Whether a volume is mounted at exactly this path. */
    boolean isMountPoint(String path);

    String text(String path) throws IOException;

    /** The content of a file that holds one password. */
    String password(String path) throws IOException;

    /** Where this process finds a path of the container. */
    Path resolve(String path);
}
