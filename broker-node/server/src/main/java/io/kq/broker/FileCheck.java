package io.kq.broker;

import io.kq.broker.access.TokenVerifier;
import io.kq.broker.admin.AdminServer;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.kerberos.TicketVerifiers;
import io.kq.broker.login.FirstUsers;
import io.kq.broker.net.PortTls;
import io.kq.runtime.Clock;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Whether what the settings name can be used, before anything is started or written. Blocking. */
final class FileCheck {

    /** Kafka writes one of these when it formats a directory or starts on it. */
    private static final List<String> KAFKAS_FILES =
            List.of(
                    "bootstrap.checkpoint",
                    "__cluster_metadata-0",
                    "recovery-point-offset-checkpoint");

    private FileCheck() {}

    /**
     * Reads certificates, keys, keytabs, tokens and the first users.
     *
     * @throws StartRefusedException a person has to do something about them
     */
    static void requireFiles(NodeConfig config, Consumer<String> warnings) {
        var _ = PortTls.load(config.nodeId(), config.settings(), config.access().listeners());
        FirstUsers.read(config.settings()).warnings().forEach(warnings);
        config.access().tokens().ifPresent(keys -> TokenVerifier.open(keys, Clock.system()));
        TicketVerifiers.check(config.settings(), config.access().listeners());
        AdminServer.requireToken(config.settings());
    }

    /**
     * Looks at directories and leaves them as they are: the node may be running. A start finds out
     * by itself.
     *
     * @throws StartRefusedException it would
     */
    static void requireDirectories(NodeConfig config) {
        Path data = config.dataDirectory();
        require("DATA_DIRECTORY_UNUSABLE", "data directory " + data, data, "data.dirs");
        config.own()
                .logDirectory()
                .ifPresent(log ->
                        require(
                                "LOG_DIRECTORY_UNUSABLE",
                                "log directory " + log,
                                log,
                                "logging.directory"));
    }

    /** Runs before a lock file or a native library is put there. */
    static void refuseKafkasDirectory(Path directory) {
        if (KAFKAS_FILES.stream().anyMatch(name -> Files.exists(directory.resolve(name)))
                && !belongsToANode(directory)) {
            throw StartRefusedException.failed(
                    "DATA_DIRECTORY_UNUSABLE",
                    "the data directory "
                            + directory
                            + " has Kafka's data, which kq cannot open; nothing was changed",
                    "use an empty directory or a new volume, and copy the topics as"
                            + " docs/deploy/migration.md describes");
        }
    }

    /** Earlier versions started beside Kafka's files once its {@code meta.properties} was gone. */
    private static boolean belongsToANode(Path directory) {
        try {
            return new IdentityFile(directory).written().isPresent();
        } catch (StartRefusedException | UncheckedIOException kafkas) {
            return false;
        }
    }

    private static void require(String reason, String what, Path path, String setting) {
        Path present = path.toAbsolutePath();
        while (!Files.exists(present) && present.getParent() != null) {
            present = present.getParent();
        }
        if (!Files.isDirectory(present)) {
            throw StartRefusedException.unusable(
                    reason, what, setting, new NotDirectoryException(present.toString()));
        }
        if (!Files.isWritable(present)) {
            throw StartRefusedException.unusable(
                    reason, what, setting, new AccessDeniedException(present.toString()));
        }
    }
}
