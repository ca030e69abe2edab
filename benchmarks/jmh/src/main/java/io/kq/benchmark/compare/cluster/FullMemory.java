package io.kq.benchmark.compare.cluster;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.kq.log.io.CLibrary;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the machine's memory as it is after a day of work: nearly all of it holds clean pages of a
 * file, which the kernel hands to whoever needs them. A virtual machine gives free memory to its
 * host within seconds, and to get it back costs more than the writes that are to be measured (ADR
 * 43). A process of its own, which ends with its parent; Linux only.
 */
public final class FullMemory {
    private static final int PIECE_BYTES = 64 << 20;
    private static final int PAGE_BYTES = 4096;
    private static final long LOOK_MILLIS = 100;

    /** More than the kernel keeps free by itself. */
    private static final long FREE_BYTES_MAX = 512 << 20;

    /** Blocks of fewer than 2^9 pages do not go to a host, and no huge page fits into them. */
    private static final int ORDER_MIN = 9;

    /** Such pages do not count as used, so they are not kept before anybody else's. */
    private static final int MADV_SEQUENTIAL = 2;

    private static final int MADV_HUGEPAGE = 14;

    private final List<ByteBuffer> pieces;
    private int next;

    private FullMemory(List<ByteBuffer> pieces) {
        this.pieces = pieces;
    }

    /**
     * The argument is a directory on a disk. A file {@code fill} that somebody makes there is
     * deleted once memory is full.
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path directory = Path.of(args[0]);
        if (Files.getFileStore(directory).type().equals("tmpfs")) {
            System.err.println("warning: " + directory + " is in memory; set TMPDIR to a disk");
            return;
        }
        ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
        FullMemory memory = new FullMemory(holes(directory.resolve("pages")));
        Path request = directory.resolve("fill");
        while (parent.isAlive() && memory.fill()) {
            if (Files.exists(request)) {
                memory.takeTheRest();
                Files.deleteIfExists(request);
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }

    /** Mapped: a kernel that drops idle pages (DAMON) would drop those that were only read. */
    private static List<ByteBuffer> holes(Path path) throws IOException {
        long sizeBytes = 2 * totalBytes();
        CLibrary libc = CLibrary.link();
        List<ByteBuffer> pieces = new ArrayList<>();
        try (FileChannel file = FileChannel.open(path, CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE)) {
            file.write(ByteBuffer.allocate(1), sizeBytes);
            for (long at = 0; at + PIECE_BYTES <= sizeBytes; at += PIECE_BYTES) {
                ByteBuffer piece = file.map(FileChannel.MapMode.READ_ONLY, at, PIECE_BYTES);
                long address = MemorySegment.ofBuffer(piece).address();
                for (int advice : List.of(MADV_SEQUENTIAL, MADV_HUGEPAGE)) {
                    libc.madvise(address, PIECE_BYTES, advice);
                }
                pieces.add(piece);
            }
        }
        return pieces;
    }

    /** False if all of the file does not do it, as in a container that may not have all memory. */
    private boolean fill() throws IOException {
        for (int i = 0; i < pieces.size(); i++) {
            if (freeBytes() <= FREE_BYTES_MAX) {
                return true;
            }
            readNext();
        }
        return false;
    }

    /** What {@link #fill} leaves free is the host's by now. */
    private void takeTheRest() {
        for (long taken = 0; taken < FREE_BYTES_MAX; taken += PIECE_BYTES) {
            readNext();
        }
    }

    private void readNext() {
        ByteBuffer piece = pieces.get(next);
        next = (next + 1) % pieces.size();
        for (int at = 0; at < PIECE_BYTES; at += PAGE_BYTES) {
            if (piece.get(at) != 0) { // A value that nobody looks at need not be read.
                throw new IllegalStateException("a hole has bytes");
            }
        }
    }

    private static long totalBytes() throws IOException {
        String total = Files.readAllLines(Path.of("/proc/meminfo")).get(0);
        return Long.parseLong(total.replaceAll("\\D", "")) << 10;
    }

    private static long freeBytes() throws IOException {
        long pages = 0;
        for (String zone : Files.readAllLines(Path.of("/proc/buddyinfo"))) {
            String[] words = zone.strip().split(" +", -1); // four that name it, then by order
            for (int order = ORDER_MIN; order + 4 < words.length; order++) {
                pages += Long.parseLong(words[order + 4]) << order;
            }
        }
        return pages * PAGE_BYTES;
    }
}
