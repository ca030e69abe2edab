package io.kq.broker.config;

/** Switches for the node's use of Linux kernel features; part of {@link KeyCatalog#ALL}. */
public final class KernelKeys {

    public static final ConfigKey<Boolean> LOG_PREALLOCATE =
            ConfigKey.of(
                    "log.preallocate",
                    ConfigType.flag(),
                    "true",
                    "Whether growing segments on ext4 are preallocated with `fallocate`: up to 8"
                            + " MiB ahead, or 1 GiB for a fast-growing segment, and 16 GiB per"
                            + " data directory. Unused blocks count as used disk space."
                            + " `false` also turns off early writeback with `sync_file_range`.");

    public static final ConfigKey<Boolean> LOG_DIRECT_READS =
            ConfigKey.of(
                    "log.direct.reads",
                    ConfigType.flag(),
                    "true",
                    "Whether large reads of data that is not in the page cache use direct I/O"
                            + " (`O_DIRECT`), so that a lagging consumer does not evict recent"
                            + " data.");

    public static final ConfigKey<Boolean> MEMORY_LOCK =
            ConfigKey.of(
                    "memory.lock",
                    ConfigType.flag(),
                    "true",
                    "Whether a node under write load locks the JVM's libraries and class archive"
                            + " in memory with `mlock` (about 130 MiB), so that page faults cannot"
                            + " stall it. Needs `ulimit -l` of 256 MiB.");

    private KernelKeys() {}
}
