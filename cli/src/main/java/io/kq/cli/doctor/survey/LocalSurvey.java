package io.kq.cli.doctor.survey;

import io.kq.cli.doctor.facts.CertificateFile;
import io.kq.cli.doctor.facts.LocalNode;
import io.kq.cli.doctor.facts.LocalNode.Directory;
import io.kq.cli.shell.UserFiles;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Looks at a node on its own machine, from its settings: {@code KQ_CONF_} variables before the
 * file, as the node does. Its running process is asked by {@link NodeProcess}. Blocks where a disk
 * does.
 */
record LocalSurvey(Path settingsFile, Map<String, String> file, Map<String, String> environment) {

    /**
     * Reads the file.
     *
     * @throws io.kq.cli.failure.CommandFailure it cannot be read
     */
    static LocalSurvey read(Path settingsFile, Map<String, String> environment) {
        // Checking the file is the job of kq server check-config.
        Map<String, String> settings = new HashMap<>();
        UserFiles.properties(settingsFile)
                .properties()
                .forEach(one -> settings.put(one.key(), one.value()));
        return new LocalSurvey(settingsFile, settings, environment);
    }

    private Optional<String> setting(String key) {
        String variable = "KQ_CONF_" + key.toUpperCase(Locale.ROOT).replace('.', '_');
        return Optional.ofNullable(environment.getOrDefault(variable, file.get(key)))
                .map(String::strip)
                .filter(value -> !value.isEmpty());
    }

    LocalNode look() {
        List<Path> paths = new ArrayList<>();
        for (String path : setting("data.dirs").orElse("kq-data").split(",", -1)) {
            paths.add(Path.of(path.strip()).toAbsolutePath().normalize());
        }
        NodeProcess process = NodeProcess.of(paths.get(0));
        List<CertificateFile> certificates = new ArrayList<>();
        for (String key : List.of("tls.ca", "tls.cert")) {
            setting(key)
                    .map(path -> CertificateFiles.read(key, Path.of(path)))
                    .ifPresent(certificates::add);
        }
        if (certificates.stream().allMatch(file -> file.problem().isEmpty())) {
            together().ifPresent(certificates::add);
        }
        return new LocalNode(
                settingsFile,
                setting("node.id").orElse("?"),
                process.state(),
                process.pid(),
                process.openFilesMax(),
                process.openFiles(),
                process.javaReplaced(),
                paths.stream().map(LocalSurvey::look).toList(),
                certificates);
    }

    /** Files that are fine may not fit each other, or the node. Empty: they do, or nobody knows. */
    private Optional<CertificateFile> together() {
        Optional<String> authorities = setting("tls.ca");
        Optional<String> certificate = setting("tls.cert");
        Optional<String> key = setting("tls.key");
        Optional<Integer> id =
                setting("node.id").filter(text -> text.matches("\\d{1,9}")).map(Integer::valueOf);
        if (authorities.isEmpty() || certificate.isEmpty() || key.isEmpty() || id.isEmpty()) {
            return Optional.empty();
        }
        Path shown = Path.of(certificate.get());
        TlsFiles.Own own = new TlsFiles.Own(shown, Path.of(key.get()));
        try {
            var _ =
                    TlsCredentials.ofNode(
                            new TlsFiles(Path.of(authorities.get()), Optional.of(own)), id.get());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    new CertificateFile(
                            "tls.cert", shown, OptionalLong.empty(), FileProblem.of(e)));
        }
    }

    /** A directory that is not there yet will be made on the file system that is. */
    private static Directory look(Path path) {
        Path present = path;
        while (!Files.exists(present) && present.getParent() != null) {
            present = present.getParent();
        }
        try {
            FileStore store = Files.getFileStore(present);
            return new Directory(
                    path,
                    store.type(),
                    Files.isDirectory(present) ? "" : present + " is not a directory",
                    store.getUsableSpace(),
                    store.getTotalSpace());
        } catch (IOException e) {
            return new Directory(path, "", FileProblem.of(e), -1, -1);
        }
    }
}
