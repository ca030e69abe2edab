package io.kq.cli.doctor.bundle;

import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Quantity;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.admin.ClusterDescription;
import io.kq.runtime.io.DurableFile;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Writes a file for those who help: what commands print of the cluster, and what its nodes tell of
 * themselves. No command that reads records is among them; keys, passwords and tokens are never
 * told by a node. It is put together in memory, so that a disk never has half of it.
 *
 * @param file which must not be there yet
 * @param logs directories of logs on this machine
 * @param connection words by which other commands reach the same cluster
 * @param doctor words for {@code kq doctor} alone
 */
public record SupportBundle(
        Path file, List<Path> logs, List<String> connection, List<String> doctor) {

    /** Everybody can open it, and trackers of bugs take it by this name. */
    private static final String ENDING = ".zip";

    /** What each file has, in the order in which one reads them. */
    private static final List<Map.Entry<String, String>> COMMANDS =
            List.of(
                    Map.entry("status.txt", "cluster status"),
                    Map.entry("quorum.txt", "cluster quorum"),
                    Map.entry("brokers.txt", "cluster brokers -o wide"),
                    Map.entry("topics.txt", "topics --describe -o wide"),
                    Map.entry("reassignments.txt", "reassign --list"),
                    Map.entry("groups.txt", "groups --list -o wide"),
                    Map.entry("offsets.txt", "groups --describe --all-groups"));

    public SupportBundle {
        logs = List.copyOf(logs);
        connection = List.copyOf(connection);
        doctor = List.copyOf(doctor);
    }

    /**
     * Finds everything out and writes it.
     *
     * @throws CommandFailure the file cannot be made; then there is none
     */
    public void write(Shell shell, Session session, CommandRunner runner) {
        requireNewFile();
        List<Part> parts = ask(new Inquiry(shell, runner), session);
        Contents contents = new Contents(parts, shell.terminal().clock().epochMillis());
        try {
            byte[] zip = contents.zip();
            DurableFile.replace(file, zip);
            print(session, contents, zip.length);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Before a minute is spent on what cannot be kept. */
    private void requireNewFile() {
        if (!file.toString().endsWith(ENDING)) {
            throw CommandFailure.usage("--bundle writes a zip file: name it " + file + ENDING);
        }
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw CommandFailure.local("FILE_EXISTS", file + " already exists.", null)
                    .withExitCode(ExitCode.PRECONDITION)
                    .next("choose another file, or remove this one");
        }
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            throw unwritable(new NoSuchFileException(String.valueOf(directory)));
        }
        if (!Files.isWritable(directory)) {
            throw unwritable(new IOException("permission denied"));
        }
    }

    private CommandFailure unwritable(IOException e) {
        return CommandFailure.local(
                        "FILE_UNUSABLE", file + " cannot be written: " + FileProblem.of(e) + ".", e)
                .next("choose another file");
    }

    private List<Part> ask(Inquiry inquiry, Session session) {
        List<String> options = new ArrayList<>(connection);
        options.addAll(doctor);
        inquiry.add("version.txt", "--version", List.of());
        inquiry.add("doctor.txt", "doctor", options);
        List<String> quiet = new ArrayList<>(connection);
        quiet.add("-q");
        COMMANDS.forEach(command -> inquiry.add(command.getKey(), command.getValue(), quiet));
        for (int i = 0; i < logs.size(); i++) {
            Path directory = logs.get(i);
            inquiry.add(
                    "logs/" + (i + 1) + "/kq.log",
                    LogEnd.SOURCE + directory,
                    () -> LogEnd.in(directory));
        }
        Learned<ClusterDescription> cluster = inquiry.await(session.admin().describeCluster());
        NodeInquiry nodes = new NodeInquiry(session, inquiry);
        cluster.value().ifPresent(known -> known.brokers().forEach(nodes::ask));
        List<Part> parts = inquiry.parts();
        if (!cluster.isKnown()) {
            parts.add(new Part("nodes/", "", Piece.missing("the list of nodes is unavailable")));
        }
        return parts;
    }

    private void print(Session session, Contents contents, long bytes) {
        if (session.format().isJson()) {
            JsonText json = new JsonText();
            json.beginObject().name("file").value(file.toString()).name("bytes").value(bytes);
            json.name("parts")
                    .array(
                            contents.parts(),
                            part -> {
                                json.beginObject().name("name").value(part.name());
                                json.name("there").value(part.isThere());
                                json.name("problem").value(part.piece().problem());
                                json.endObject();
                            });
            session.terminal().println(json.endObject().toString());
            return;
        }
        String size = contents.fileCount() + " files, " + Quantity.bytes(bytes);
        session.terminal().println("Wrote " + file + ": " + size + ".");
        contents.gaps().forEach(line -> session.terminal().println("  " + line));
        session.notice(Contents.WARNING);
    }
}
