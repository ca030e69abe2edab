package io.kq.log.io;

import io.kq.runtime.OperatingSystem;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/** Asks the kernel whether a range of a file is in the page cache. Thread-safe. */
final class PageCache {

    /**
     * Unmaps a buffer at once, or is null if the JVM does not allow that. Without it, a mapping
     * would last until it is garbage-collected.
     */
    private static final @Nullable Unmapper UNMAPPER = Unmapper.find();

    private PageCache() {}

    /** Calls {@code Unsafe.invokeCleaner} (jdk.unsupported) by reflection, to unmap a buffer. */
    private record Unmapper(Object unsafe, Method method) {

        static @Nullable Unmapper find() {
            try {
                Class<?> type = Class.forName("sun.misc.Unsafe");
                Field instance = type.getDeclaredField("theUnsafe");
                instance.setAccessible(true);
                return new Unmapper(
                        instance.get(null), type.getMethod("invokeCleaner", ByteBuffer.class));
            } catch (ReflectiveOperationException | RuntimeException e) {
                return null;
            }
        }

        void unmap(MappedByteBuffer mapped) {
            try {
                method.invoke(unsafe, mapped);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot end a mapping", e);
            }
        }
    }

    /**
     * Whether the check works on this platform. On Windows the JDK reports no mapping as loaded.
     */
    static boolean isKnown() {
        return UNMAPPER != null && !OperatingSystem.isWindows();
    }

    /**
     * Whether the whole range is cached. It maps the file for mincore(2), and does not read it.
     *
     * @param file must be read-only, or mapping would extend a file that was truncated meanwhile
     * @throws IOException also if the file ends before the range does
     */
    static boolean has(FileChannel file, long position, int sizeBytes) throws IOException {
        Unmapper unmapper = UNMAPPER;
        if (unmapper == null) {
            return true;
        }
        MappedByteBuffer mapped = file.map(FileChannel.MapMode.READ_ONLY, position, sizeBytes);
        try {
            return mapped.isLoaded();
        } finally {
            unmapper.unmap(mapped);
        }
    }
}
