package io.kq.broker.paging;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much a process has written to files, as far as the kernel tells. Both counts say too much.
 *
 * @param passed with what went to sockets
 * @param dirtied with all 2 MiB of a large page in which a byte has changed
 */
record WrittenBytes(long passed, long dirtied) {

    /**
     * By the text of {@code /proc/PID/io}; see proc_pid_io(5).
     *
     * @throws IOException the kernel does not count it
     */
    static WrittenBytes in(String io) throws IOException {
        return new WrittenBytes(count("wchar", io), count("write_bytes", io));
    }

    long since(WrittenBytes before) {
        return Math.min(passed - before.passed, dirtied - before.dirtied);
    }

    private static long count(String name, String io) throws IOException {
        Matcher line = Pattern.compile("^" + name + ": (\\d+)$", Pattern.MULTILINE).matcher(io);
        if (!line.find()) {
            throw new IOException("the kernel has no per-process I/O accounting");
        }
        return Long.parseLong(line.group(1));
    }
}
