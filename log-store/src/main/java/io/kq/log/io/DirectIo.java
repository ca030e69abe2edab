package io.kq.log.io;

import java.nio.file.OpenOption;

/** The JDK's option for O_DIRECT. */
public final class DirectIo {

    /** Found by name, because javac's warning about its class cannot be suppressed. */
    public static final OpenOption OPTION = find();

    private DirectIo() {}

    private static OpenOption find() {
        try {
            return (OpenOption)
                    Class.forName("com.sun.nio.file.ExtendedOpenOption")
                            .getField("DIRECT")
                            .get(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this Java lacks the module jdk.unsupported", e);
        }
    }
}
