package io.kq.broker;

import io.kq.broker.access.TokenVerifier;
import io.kq.broker.admin.AdminServer;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.login.FirstUsers;
import io.kq.broker.net.PortTls;
import io.kq.runtime.Clock;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Whether what the settings name can be used, before anything is started or written. Blocking. */
final class FileCheck {

    private FileCheck() {}

    /**
     * Reads certificates, keys, tokens and the first users.
     *
     * @throws StartRefusedException a person has to do something about them
     */
    static void requireFiles(NodeConfig config, Consumer<String> warnings) {
        var unused = PortTls.load(config.nodeId(), config.settings(), config.access().listeners());
        FirstUsers.read(config.settings()).warnings().forEach(warnings);
        config.access().tokens().ifPresent(keys -> TokenVerifier.open(keys, Clock.system()));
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
                .ifPresent(
                        log ->
                                require(
                                        "LOG_DIRECTORY_UNUSABLE",
                                        "log directory " + log,
                                        log,
                                        "logging.directory"));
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
