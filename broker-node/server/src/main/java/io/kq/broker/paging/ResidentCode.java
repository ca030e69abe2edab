package io.kq.broker.paging;

import io.kq.log.io.CLibrary;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the JVM's libraries and class archive in memory. Records put them out of the page cache,
 * and a page that is needed again waits behind all that the disk has to write. Where one of the
 * JVM's own threads needs it, the whole node stands still with it, for long enough to lose its
 * leaderships (ADR 39).
 */
final class ResidentCode {
    private static final int MADV_POPULATE_WRITE = 23;

    private static final Logger LOGGER = LoggerFactory.getLogger(ResidentCode.class);

    private ResidentCode() {}

    static void keep(CLibrary libc, List<CodeMapping> mappings) {
        long refusedBytes = 0;
        for (CodeMapping code : mappings) {
            if (!lock(libc, code) && !copy(libc, code)) {
                refusedBytes += code.sizeBytes();
            }
        }
        if (refusedBytes == 0) {
            LOGGER.info("Locked the JVM's code in memory");
        } else {
            LOGGER.info(
                    "Cannot lock all of the JVM's code in memory; raise ulimit -l to 256 MiB or set"
                            + " memory.lock=false unlockedBytes={}",
                    refusedBytes);
        }
    }

    private static boolean lock(CLibrary libc, CodeMapping code) {
        return libc.mlock(code.address(), code.sizeBytes()) == 0;
    }

    /**
     * Needs no privilege, but a mapping that may be written, as an archive's is: its pages become
     * the process' own, and leave only for swap. No byte changes. Since Linux 5.14.
     */
    private static boolean copy(CLibrary libc, CodeMapping code) {
        return libc.madvise(code.address(), code.sizeBytes(), MADV_POPULATE_WRITE) == 0;
    }
}
