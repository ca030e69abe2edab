package io.kq.cli.doctor.survey;

import io.kq.cli.doctor.facts.CertificateFile;
import io.kq.protocol.rpc.tls.ClientFiles;
import io.kq.protocol.rpc.tls.PemFile;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/** Reads files of certificates (PEM) for when they end. */
final class CertificateFiles {

    private CertificateFiles() {}

    /** Those that a client goes by. */
    static List<CertificateFile> of(TlsFiles files) {
        List<CertificateFile> found = new ArrayList<>();
        if (!files.trustsSystem()) {
            found.add(
                    read(
                            "tls.ca",
                            files.authorities(),
                            () -> ClientFiles.authorities(files.authorities(), files.secrets())));
        }
        if (files.own().isPresent()) {
            TlsFiles.Own own = files.own().get();
            found.add(
                    read(
                            "tls.cert",
                            own.certificates(),
                            () -> ClientFiles.chain(own, files.secrets())));
        }
        return found;
    }

    static CertificateFile read(String setting, Path file) {
        return read(setting, file, () -> PemFile.read(file).certificates());
    }

    private interface Reader {
        List<X509Certificate> read() throws IOException;
    }

    private static CertificateFile read(String setting, Path file, Reader reader) {
        try {
            X509Certificate[] certificates = reader.read().toArray(X509Certificate[]::new);
            return new CertificateFile(setting, file, firstEnd(certificates), "");
        } catch (IOException e) {
            return new CertificateFile(
                    setting,
                    file,
                    OptionalLong.empty(),
                    FileProblem.of(e).replace(": " + file, ""));
        }
    }

    /** When the first of a chain ends: then the chain does. */
    static OptionalLong firstEnd(X509Certificate[] certificates) {
        return Arrays.stream(certificates)
                .mapToLong(certificate -> certificate.getNotAfter().toInstant().toEpochMilli())
                .min();
    }
}
