package io.kq.broker.config.translation;

import java.io.IOException;
import java.util.Map;

/** The files of a container, to which the variables of Kafka's images refer. */
public interface ImageFiles {

    boolean exists(String path);

    /** Whether a volume is mounted at exactly this path. */
    boolean isMountPoint(String path);

    String text(String path) throws IOException;

    /** The content of a file that holds one password. */
    String password(String path) throws IOException;

    /** The passwords of SASL/PLAIN that a JAAS file gives a listener, by user. */
    Map<String, String> plainUsers(String path, String listener) throws IOException;
}
