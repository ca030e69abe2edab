package io.kq.broker.paging;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A stretch of a library or of a class archive in a process' memory. */
record CodeMapping(long address, long sizeBytes) {

    /** Readable and private; a library that was unpacked is deleted once it is loaded. */
    private static final Pattern LINE =
            Pattern.compile(
                    "^(\\p{XDigit}+)-(\\p{XDigit}+) r..p .*\\.(?:jsa|so[.\\d]*)(?:"
                            + " \\(deleted\\))?$",
                    Pattern.MULTILINE);

    /** Those in the text of {@code /proc/PID/maps}; see proc_pid_maps(5). */
    static List<CodeMapping> in(String maps) {
        return LINE.matcher(maps).results().map(CodeMapping::of).toList();
    }

    private static CodeMapping of(MatchResult line) {
        long start = Long.parseUnsignedLong(line.group(1), 16);
        return new CodeMapping(start, Long.parseUnsignedLong(line.group(2), 16) - start);
    }
}
