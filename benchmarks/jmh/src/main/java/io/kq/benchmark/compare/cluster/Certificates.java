package io.kq.benchmark.compare.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The CA and the one P-256 certificate that the TLS listeners of all nodes present. */
public record Certificates(Path ca, Path keyStore) {

    /** Creates them in a new directory. */
    public static Certificates create(KqProduct kq, Path directory)
            throws IOException, InterruptedException {
        Commands.run(
                kq.command("certs", "dev", "--dir", directory.toString(), "--host", "127.0.0.1"));
        String keyAndCertificate =
                Files.readString(directory.resolve("node-0.key"))
                        + Files.readString(directory.resolve("node-0.pem"));
        return new Certificates(
                directory.resolve("ca.pem"),
                Files.writeString(directory.resolve("keystore.pem"), keyAndCertificate));
    }
}
