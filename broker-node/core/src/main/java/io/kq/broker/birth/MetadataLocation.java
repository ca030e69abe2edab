package io.kq.broker.birth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.config.StartRefusedException;
import io.kq.runtime.io.ChecksummedFile;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where a node's Raft logs are, by the file {@code metadata-location} in its first data directory.
 * Without that file they are in the data directory itself. Blocking.
 *
 * @param leftover has an incomplete or outdated copy from a move
 */
public record MetadataLocation(Path dataDirectory, Place home, Optional<Place> leftover) {
    static final String RAFT = "raft";

    /** Must go back in time with the logs, or a restored volume would not be detected. */
    static final String MARKS = "voter-marks";

    private static final String LOCAL_ID = "local";
    private static final String OWNER = "metadata-owner";
    private static final String KEPT_SUFFIX = ".kept";

    /**
     * A directory for the Raft logs.
     *
     * @param id drawn for each move, and kept in the directory's file {@code metadata-owner}. It
     *     tells the volume from an empty mount point, and from another node's.
     */
    public record Place(String id, Path path) {
        boolean isLocal() {
            return id.equals(LOCAL_ID);
        }

        /** Has the id and the path of the data directory. */
        ChecksummedFile owner() {
            return ownerOf(path);
        }
    }

    private static ChecksummedFile ownerOf(Path directory) {
        return new ChecksummedFile(directory.resolve(OWNER), "kq metadata owner 1");
    }

    static Place local(Path dataDirectory) {
        return new Place(LOCAL_ID, dataDirectory);
    }

    static MetadataLocation read(Path dataDirectory) throws IOException {
        List<Place> places = new ArrayList<>();
        for (String line : file(dataDirectory).read()) {
            String[] fields = line.split(" ", 2);
            places.add(
                    fields[0].equals(LOCAL_ID)
                            ? local(dataDirectory)
                            : new Place(fields[0], Path.of(URLDecoder.decode(fields[1], UTF_8))));
        }
        return new MetadataLocation(
                dataDirectory,
                places.isEmpty() ? local(dataDirectory) : places.get(0),
                places.stream().skip(1).findFirst());
    }

    /** The directory that has the Raft logs now; the data directory if the recorded one is lost. */
    static Path find(Path dataDirectory) {
        try {
            MetadataLocation location = read(dataDirectory);
            return location.owns(location.home()) ? location.home().path() : dataDirectory;
        } catch (IOException unreadable) {
            // A start has reported that before it asks, and a restore has to do without.
            return dataDirectory;
        }
    }

    /**
     * The directory that a start with {@code metadata.dir=wanted} takes the Raft logs from: {@code
     * wanted} if their volume is mounted there now, else as {@link #find(Path)}.
     */
    public static Path find(Path dataDirectory, Path wanted) {
        try {
            MetadataLocation location = read(dataDirectory);
            if (!location.owns(location.home()) && location.isHomeAt(wanted)) {
                return wanted;
            }
        } catch (IOException unreadable) {
            // A restore has to do without.
        }
        return find(dataDirectory);
    }

    /** Whether {@code directory} has the recorded logs, or a copy of them. */
    boolean isHomeAt(Path directory) throws IOException {
        return !home.isLocal() && ownerOf(directory).read().contains(home.id());
    }

    /** Where a restore has set the recorded logs aside, if it has. */
    Optional<Path> keptIn(Path wanted) {
        return Stream.of(wanted, home.path())
                .map(directory -> directory.resolve(home.id() + KEPT_SUFFIX))
                .filter(Files::isDirectory)
                .findFirst();
    }

    /**
     * The directories outside {@code dataDirectory} that a restore has to vacate. {@code wanted} is
     * among them also if the data directory was moved aside or lost.
     *
     * @throws StartRefusedException {@code wanted} has the Raft logs of another data directory
     */
    public static Set<Path> occupied(Path dataDirectory, Path wanted) throws IOException {
        Path home = find(dataDirectory, wanted);
        if (wanted.equals(dataDirectory) || !Files.exists(wanted.resolve(RAFT))) {
            return home.equals(dataDirectory) ? Set.of() : Set.of(home);
        }
        if (!home.equals(wanted) && !ownerOf(wanted).read().contains(encode(dataDirectory))) {
            throw StartRefusedException.failed(
                    "METADATA_MISMATCH",
                    wanted + " has metadata that does not belong to " + dataDirectory,
                    "check metadata.dir; if no node needs that metadata, move it aside");
        }
        return home.equals(dataDirectory) ? Set.of(wanted) : Set.copyOf(List.of(home, wanted));
    }

    /**
     * Moves the Raft logs of an {@link #occupied} directory to a subdirectory, which is a complete
     * metadata directory for the data directory that they belong to. It may be repeated.
     */
    public static void setAside(Path directory) throws IOException {
        List<String> owner = ownerOf(directory).read();
        if (owner.isEmpty()) {
            return;
        }
        Path kept = directory.resolve(owner.get(0) + KEPT_SUFFIX);
        // An older copy of the same volume can have been set aside before.
        for (int i = 1; Files.exists(kept.resolve(OWNER)); i++) {
            kept = directory.resolve(owner.get(0) + "." + i + KEPT_SUFFIX);
        }
        Files.createDirectories(kept);
        // The owner file goes last, because it names the target.
        for (String name : List.of(RAFT, MARKS, OWNER)) {
            if (Files.exists(directory.resolve(name))) {
                DurableFile.rename(directory.resolve(name), kept.resolve(name));
                DurableFile.syncDirectory(directory);
            }
        }
    }

    /** For a restore, which writes new logs to the data directory. The next start moves them. */
    public static void forget(Path dataDirectory) throws IOException {
        DurableFile.delete(file(dataDirectory).path());
    }

    /** False for a copy of the data directory, which must leave the original's logs alone. */
    boolean owns(Place place) throws IOException {
        return place.isLocal() || place.owner().read().equals(ownerLines(place));
    }

    void claim(Place place) throws IOException {
        if (!owns(place)) {
            place.owner().write(ownerLines(place));
        }
    }

    private List<String> ownerLines(Place place) {
        return List.of(place.id(), encode(dataDirectory));
    }

    /** The files hold only ASCII. */
    private static String encode(Path path) {
        return URLEncoder.encode(path.toString(), UTF_8).replace("%2F", "/");
    }

    /** Replaces the file atomically, and returns the new location. */
    MetadataLocation change(Place nextHome, Optional<Place> nextLeftover) throws IOException {
        if (nextHome.isLocal() && nextLeftover.isEmpty()) {
            forget(dataDirectory);
        } else {
            file(dataDirectory)
                    .write(
                            Stream.concat(Stream.of(nextHome), nextLeftover.stream())
                                    .map(place -> place.id() + " " + encode(place.path()))
                                    .toList());
        }
        return new MetadataLocation(dataDirectory, nextHome, nextLeftover);
    }

    private static ChecksummedFile file(Path dataDirectory) {
        return new ChecksummedFile(
                dataDirectory.resolve("metadata-location"), "kq metadata location 1");
    }
}
