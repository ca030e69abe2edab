package io.kq.broker.paging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CodeMappingTest {

    @Test
    void librariesAndArchivesAreCodeAlsoWhenTheirFilesAreGone() {
        String maps =
                """
                68001000-68003000 rw-p 00001000 fe:00 53    /my kq/lib/server.jsa
                7f3777ee3000-7f3777ee4000 r-xp 002e3000 fe:00 32    /jdk/lib/server/libjvm.so
                7f3777ee5000-7f3777ee6000 r--p 00000000 fe:00 33    /lib/libstdc++.so.6.0.30
                7f3777ee7000-7f3777ee8000 r-xp 00000000 fe:00 34    /tmp/librocksdb.so (deleted)
                """;

        assertThat(CodeMapping.in(maps))
                .containsExactly(
                        new CodeMapping(0x68001000L, 0x2000),
                        new CodeMapping(0x7f3777ee3000L, 0x1000),
                        new CodeMapping(0x7f3777ee5000L, 0x1000),
                        new CodeMapping(0x7f3777ee7000L, 0x1000));
    }

    @Test
    void heapsSegmentsLocalesAndTheGapsOfALibraryAreNot() {
        String maps =
                """
                c0000000-100000000 rw-p 00000000 00:00 0
                563b101c4000-563b15a00000 rw-p 00000000 00:00 0    [heap]
                7f0000000000-7f0000100000 r--s 00000000 fe:00 35    /data.so/00000000.log
                7f0000100000-7f000e000000 r--p 00000000 fe:00 36    /lib.so/locale-archive
                7f000e000000-7f000e200000 ---p 00010000 fe:00 37    /tmp/libnetty.so (deleted)
                """;

        assertThat(CodeMapping.in(maps)).isEmpty();
    }
}
