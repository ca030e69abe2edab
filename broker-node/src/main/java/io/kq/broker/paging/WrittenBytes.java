package io.kq.broker.paging;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How much a process has written to files, as far as the kernel tells. */
final class WrittenBytes {

    private WrittenBytes() {}

    /**
     * By the text of {@code /proc/PID/io}; see proc_pid_io(5). Both of its counts say too much: one
     * has what went to sockets, the other all 2 MiB of a large page in which a byte has changed.
     *
     * @throws IOException the kernel does not count it
     */
    static long in(String io) throws IOException {
        return Math.min(count("wchar", io), count("write_bytes", io));
    }

    private static long count(String name, String io) throws IOException {
        Matcher line = Pattern.compile("^" + name + ": (\\d+)$", Pattern.MULTILINE).matcher(io);
        if (!line.find()) {
            throw new IOException("the kernel does not count what a process writes");
        }
        return Long.parseLong(line.group(1));
    }
}
