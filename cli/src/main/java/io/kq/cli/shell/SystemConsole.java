package io.kq.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.runtime.OperatingSystem;
import io.kq.runtime.Terminals;
import java.io.Console;
import java.nio.charset.Charset;

/** What the JDK knows of the process's terminal, for systems without {@code /proc}. */
final class SystemConsole {

    private SystemConsole() {}

    /** The code page of a Windows console; UTF-8 elsewhere, and for pipes and files. */
    static Charset charset() {
        return OperatingSystem.isWindows()
                ? Terminals.find().map(Console::charset).orElse(UTF_8)
                : UTF_8;
    }
}
