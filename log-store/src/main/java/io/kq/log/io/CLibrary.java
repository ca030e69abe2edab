package io.kq.log.io;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * The functions of Linux's C library for which Java has no methods. Unless noted, each returns 0 or
 * the number of its error. Thread-safe.
 */
public final class CLibrary {

    private static final int O_WRONLY = 1;
    private static final int O_CLOEXEC = 0x80000;

    private static final StructLayout CALL_STATE = Linker.Option.captureStateLayout();

    /** The encoding in which the JDK itself passes file names to the kernel. */
    private static final Charset FILE_NAMES =
            Charset.forName(System.getProperty("sun.jnu.encoding"));

    private final MethodHandle open = function("open", ADDRESS, JAVA_INT);
    private final MethodHandle close = function("close", JAVA_INT);
    private final MethodHandle truncate = function("truncate", ADDRESS, JAVA_LONG);
    private final MethodHandle fallocate =
            function("fallocate", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);
    private final MethodHandle syncFileRange =
            function("sync_file_range", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private final MethodHandle mlock = function("mlock", ADDRESS, JAVA_LONG);
    private final MethodHandle madvise = function("madvise", ADDRESS, JAVA_LONG, JAVA_INT);

    private final long errnoOffset = CALL_STATE.byteOffset(PathElement.groupElement("errno"));

    private CLibrary() {}

    /**
     * Blocks while the JVM generates the calls.
     *
     * @throws IOException on another platform, or if the JVM denies native access
     */
    public static CLibrary link() throws IOException {
        if (!System.getProperty("os.name").equals("Linux") || ADDRESS.byteSize() != Long.BYTES) {
            throw new IOException("this is not 64-bit Linux");
        }
        try {
            return new CLibrary();
        } catch (RuntimeException e) {
            throw new IOException(e);
        }
    }

    public int mlock(long address, long length) {
        return errorOf(mlock, MemorySegment.ofAddress(address), length);
    }

    public int madvise(long address, long length, int advice) {
        return errorOf(madvise, MemorySegment.ofAddress(address), length, advice);
    }

    /** The file's descriptor, or empty if it cannot be opened. */
    OptionalInt openForWriting(Path file) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = call(open, name(file, arena), O_WRONLY | O_CLOEXEC);
            return descriptor < 0 ? OptionalInt.empty() : OptionalInt.of(descriptor);
        }
    }

    int close(int descriptor) {
        return errorOf(close, descriptor);
    }

    int truncate(Path file, long length) {
        try (Arena arena = Arena.ofConfined()) {
            return errorOf(truncate, name(file, arena), length);
        }
    }

    int fallocate(int descriptor, int mode, long offset, long length) {
        return errorOf(fallocate, descriptor, mode, offset, length);
    }

    /** A length of 0 reaches to the end of the file. */
    int syncFileRange(int descriptor, long offset, long length, int flags) {
        return errorOf(syncFileRange, descriptor, offset, length, flags);
    }

    private int errorOf(MethodHandle function, Object... arguments) {
        return -call(function, arguments);
    }

    /** The function's result or, as with a system call, the negated number of its error. */
    private int call(MethodHandle function, Object... arguments) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CALL_STATE);
            int result = (int) function.invokeExact(state, arguments);
            return result < 0 ? -state.get(JAVA_INT, errnoOffset) : result;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("a C function throws no checked exception", e);
        }
    }

    private static MemorySegment name(Path file, Arena arena) {
        byte[] name = file.toString().getBytes(FILE_NAMES);
        return arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(name, name.length + 1));
    }

    /** A handle that takes the memory for errno, and the arguments as an array. */
    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                        linker.defaultLookup().findOrThrow(name),
                        FunctionDescriptor.of(JAVA_INT, parameters),
                        Linker.Option.captureCallState("errno"))
                .asSpreader(Object[].class, parameters.length);
    }
}
