package io.kq.log.remote;

import io.kq.log.io.LogFile;
import io.kq.log.io.LogFiles;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Objects as files below a directory that several nodes may share. An object is written in {@code
 * .uploads}, synced, and renamed into place.
 *
 * <p>It never creates the directory itself: a missing one may be a volume that is not mounted.
 */
final class FileObjectStore implements ObjectStore {

    private static final String UPLOADS = ".uploads";
    private static final int BUFFER_BYTES = 128 << 10;

    /** An upload that nobody has written to for so long was left by a crash. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    /** A concurrent delete removes directories that have become empty. */
    private static final int RENAME_ATTEMPTS = 10;

    private final Path root;
    private final String location;
    private final LogFiles files;
    private final Clock clock;
    private final RandomSource random;

    FileObjectStore(StoreUrl.Directory url, LogFiles files, Clock clock, RandomSource random) {
        this.root = url.path();
        this.location = url.toString();
        this.files = files;
        this.clock = clock;
        this.random = random;
    }

    @Override
    public void put(String key, ObjectContent content) throws ObjectStoreException {
        Path target = pathOf(key);
        Path uploads = root.resolve(UPLOADS);
        Path upload = uploads.resolve(random.nextUuid().toString());
        try {
            createDirectory(uploads);
            deleteAbandoned(uploads);
            write(upload, content);
            moveIntoPlace(upload, target);
        } catch (IOException e) {
            try {
                files.delete(upload);
            } catch (IOException left) {
                e.addSuppressed(left);
            }
            throw classified(e);
        }
    }

    private void deleteAbandoned(Path uploads) throws IOException {
        long abandonedMillis = clock.epochMillis() - ABANDONED_AFTER.toMillis();
        for (Map.Entry<String, BasicFileAttributes> upload :
                children(uploads, "", "", PAGE_MAX).entrySet()) {
            if (upload.getValue().lastModifiedTime().toMillis() < abandonedMillis) {
                files.delete(uploads.resolve(upload.getKey()));
            }
        }
    }

    private void write(Path upload, ObjectContent content) throws IOException {
        try (LogFile file = files.create(upload);
                InputStream in = content.open()) {
            byte[] buffer = new byte[BUFFER_BYTES];
            long position = 0;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                file.write(new ByteBuffer[] {ByteBuffer.wrap(buffer, 0, count)}, position);
                position += count;
            }
            file.force();
        }
    }

    private void moveIntoPlace(Path upload, Path target) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                createDirectory(parentOf(target));
                files.rename(upload, target);
                break;
            } catch (NoSuchFileException removed) {
                if (attempt == RENAME_ATTEMPTS) {
                    throw removed;
                }
            }
        }
        // Another node may have created one of the directories and not synced it yet.
        for (Path entry = target; !entry.equals(root); entry = parentOf(entry)) {
            files.syncDirectory(parentOf(entry));
        }
    }

    private void createDirectory(Path directory) throws IOException {
        if (directory.equals(root)) {
            return;
        }
        createDirectory(parentOf(directory));
        try {
            files.createDirectory(directory);
        } catch (FileAlreadyExistsException concurrently) {
            if (Files.isRegularFile(directory)) {
                throw concurrently;
            }
        }
    }

    @Override
    public byte[] get(String key) throws ObjectStoreException {
        try (LogFile file = open(key)) {
            return read(file, key, 0, (int) Math.min(file.sizeBytes(), Integer.MAX_VALUE));
        } catch (IOException e) {
            throw classified(e);
        }
    }

    @Override
    public byte[] get(String key, long position, int sizeBytes) throws ObjectStoreException {
        try (LogFile file = open(key)) {
            return read(file, key, position, sizeBytes);
        } catch (IOException e) {
            throw classified(e);
        }
    }

    private LogFile open(String key) throws IOException {
        try {
            return files.openReadOnly(pathOf(key));
        } catch (NoSuchFileException e) {
            requireRoot();
        }
        // The volume may have been mounted since the first attempt.
        try {
            return files.openReadOnly(pathOf(key));
        } catch (NoSuchFileException e) {
            requireRoot();
            throw ObjectStoreException.notFound(location, key);
        }
    }

    private byte[] read(LogFile file, String key, long position, int sizeBytes) throws IOException {
        byte[] bytes = new byte[sizeBytes];
        if (file.read(ByteBuffer.wrap(bytes), position) < sizeBytes) {
            throw ObjectStoreException.truncated(location, key, position + sizeBytes);
        }
        return bytes;
    }

    @Override
    public List<StoredObject> list(String prefix, String afterKey, int countMax)
            throws ObjectStoreException {
        String directory =
                ObjectKeys.checkedPrefix(prefix).substring(0, prefix.lastIndexOf('/') + 1);
        List<StoredObject> page = new ArrayList<>();
        try {
            requireRoot();
            collect(directory, prefix, afterKey, countMax, page);
            // A volume that was unmounted meanwhile looks empty.
            requireRoot();
        } catch (IOException e) {
            throw classified(e);
        }
        return page;
    }

    private void collect(
            String directory, String prefix, String afterKey, int countMax, List<StoredObject> page)
            throws IOException {
        String namePrefix = prefix.substring(Math.min(prefix.length(), directory.length()));
        if (afterKey.compareTo(directory) > 0 && !afterKey.startsWith(directory)) {
            return;
        }
        String after = afterKey.startsWith(directory) ? afterKey.substring(directory.length()) : "";
        String begun = after.substring(0, after.indexOf('/') + 1);
        if (!begun.isEmpty()
                && begun.startsWith(namePrefix)
                && ObjectKeys.isValid(begun.substring(0, begun.length() - 1))
                && Files.isDirectory(root.resolve(directory + begun))) {
            collect(directory + begun, prefix, afterKey, countMax, page);
        }
        // Subdirectories can be empty, so one batch of children may not fill the page.
        while (page.size() < countMax) {
            SortedMap<String, BasicFileAttributes> batch =
                    children(root.resolve(directory), namePrefix, after, countMax);
            for (Map.Entry<String, BasicFileAttributes> child : batch.entrySet()) {
                String key = directory + child.getKey();
                BasicFileAttributes file = child.getValue();
                if (file.isDirectory()) {
                    collect(key, prefix, "", countMax, page);
                } else if (file.isRegularFile() && page.size() < countMax) {
                    page.add(
                            new StoredObject(key, file.size(), file.lastModifiedTime().toMillis()));
                }
            }
            if (batch.size() < countMax) {
                return;
            }
            after = batch.lastKey();
        }
    }

    /**
     * The first children after a name, with a slash after a directory's: that is the order of keys.
     * It holds no more than those, and reads the attributes only of candidates.
     */
    private static SortedMap<String, BasicFileAttributes> children(
            Path directory, String prefix, String after, int countMax) throws IOException {
        NavigableMap<String, BasicFileAttributes> children = new TreeMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String name = String.valueOf(entry.getFileName());
                if (name.startsWith(prefix)
                        && (name + "/").compareTo(after) > 0
                        && (children.size() < countMax || name.compareTo(children.lastKey()) < 0)
                        && ObjectKeys.isValid(name)) {
                    addIfPresent(children, name, entry);
                    children.headMap(after, true).clear();
                    if (children.size() > countMax) {
                        children.pollLastEntry();
                    }
                }
            }
        } catch (NoSuchFileException absent) {
            return children;
        }
        return children;
    }

    private static void addIfPresent(
            Map<String, BasicFileAttributes> children, String name, Path entry) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(entry, BasicFileAttributes.class);
            children.put(file.isDirectory() ? name + "/" : name, file);
        } catch (NoSuchFileException deleted) {
            // A list may leave out what is deleted while it runs.
        }
    }

    @Override
    public void delete(String key) throws ObjectStoreException {
        Path target = pathOf(key);
        try {
            requireRoot();
            files.delete(target);
            Path directory = parentOf(target);
            while (!directory.equals(root) && deleteIfEmpty(directory)) {
                directory = parentOf(directory);
            }
            files.syncDirectory(directory);
        } catch (NoSuchFileException emptied) {
            // A concurrent delete has removed the directory, and syncs that.
        } catch (IOException e) {
            throw classified(e);
        }
    }

    private static boolean deleteIfEmpty(Path directory) throws IOException {
        try {
            Files.deleteIfExists(directory);
            return true;
        } catch (DirectoryNotEmptyException inUse) {
            return false;
        }
    }

    @Override
    public String location() {
        return location;
    }

    private Path pathOf(String key) throws ObjectStoreException {
        return root.resolve(ObjectKeys.checked(key));
    }

    private static Path parentOf(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    private void requireRoot() throws ObjectStoreException {
        if (!Files.isDirectory(root)) {
            throw noRoot();
        }
    }

    private ObjectStoreException noRoot() {
        return new ObjectStoreException(
                Kind.NO_SUCH_BUCKET,
                "the directory " + root + " of remote.storage.url does not exist");
    }

    private ObjectStoreException classified(IOException failure) {
        if (failure instanceof ObjectStoreException known) {
            return known;
        }
        boolean denied =
                failure instanceof AccessDeniedException || FileProblem.isReadOnly(failure);
        if (!denied && !Files.isDirectory(root)) {
            return noRoot();
        }
        return new ObjectStoreException(
                denied ? Kind.ACCESS_DENIED : Kind.UNAVAILABLE,
                location + " cannot be used: " + FileProblem.of(failure),
                failure);
    }
}
