package io.kq.log.io;

import io.kq.runtime.io.DurableFile;
import io.kq.runtime.io.FileRetries;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The {@link LogFiles} of the real file system. */
final class DiskLogFiles implements LogFiles {

    @Override
    public LogFile create(Path file) throws IOException {
        return new ChannelLogFile(
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE_NEW,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE));
    }

    @Override
    public LogFile open(Path file) throws IOException {
        return new ChannelLogFile(
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    @Override
    public LogFile openReadOnly(Path file) throws IOException {
        return new ChannelLogFile(FileChannel.open(file, StandardOpenOption.READ));
    }

    @Override
    public FileChannel openDirect(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.READ, DirectIo.OPTION);
    }

    @Override
    public void delete(Path file) throws IOException {
        FileRetries.OF_PLATFORM.run(() -> Files.deleteIfExists(file));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        DurableFile.rename(from, to);
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectory(directory);
        }
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        DurableFile.syncDirectory(directory);
    }

    @Override
    public Optional<BlockAllocator> blockAllocator(Path directory) {
        return Fallocate.in(directory);
    }

    @Override
    public Optional<Writeback> writeback(Path directory) {
        return SyncFileRange.in(directory);
    }
}
