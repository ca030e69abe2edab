package io.kq.log.io;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import java.io.IOException;
import java.util.Properties;

/** Binds, through JNA, the C library functions for which Java 17 has no API. Thread-safe. */
public final class CLibrary {
    private CLibrary() {}

    /**
     * Binds the static native methods of a class to the functions of the same names. Blocks while
     * it loads native code.
     *
     * @throws IOException if that cannot be loaded, or a function is missing
     */
    public static synchronized void link(Class<?> methods) throws IOException {
        // Else JNA writes to the user's home, and runs ldconfig to look for libraries.
        Properties system = System.getProperties();
        system.putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        system.putIfAbsent("jna.platform.library.path", "");
        try {
            if (!Native.registered(methods)) {
                Native.register(methods, NativeLibrary.getProcess());
            }
        } catch (RuntimeException | Error e) { // JNA throws plain Errors, too
            throw new IOException(e);
        }
    }
}
