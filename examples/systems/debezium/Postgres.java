import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A PostgreSQL server on loopback, with logical replication. */
record Postgres(int port, String password) {

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    static Postgres start() throws Exception {
        Postgres postgres = new Postgres(Example.freePort(), UUID.randomUUID().toString());
        Path home = Files.createDirectory(Example.DIRECTORY.resolve("postgres"));
        Path password = Files.writeString(home.resolve("password"), postgres.password);
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
        if (IS_ROOT) {
            Files.setPosixFilePermissions(
                    Example.DIRECTORY, PosixFilePermissions.fromString("rwx--x--x"));
            Child.start("chown", List.of("chown", "-R", "nobody", home.toString())).awaitSuccess();
        }
        String data = "--pgdata=" + home.resolve("data");
        start(
                        "initdb",
                        data,
                        "--username=postgres",
                        "--pwfile=" + password,
                        "--auth=scram-sha-256",
                        "--no-sync",
                        "--no-locale",
                        "--encoding=UTF8")
                .awaitSuccess();
        Child server =
                start(
                        "postgres",
                        "-D",
                        home.resolve("data").toString(),
                        "--listen_addresses=127.0.0.1",
                        "--port=" + postgres.port,
                        "--unix_socket_directories=",
                        "--wal_level=logical");
        Example.await(
                "PostgreSQL is ready",
                () -> server.output().contains("ready to accept connections"));
        return postgres;
    }

    /** PostgreSQL refuses to run as root. */
    private static Child start(String... command) throws IOException {
        List<String> all = new ArrayList<>();
        if (IS_ROOT) {
            all.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        all.addAll(List.of(command));
        return Child.start(command[0], all);
    }

    Connection connect() throws Exception {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres", "postgres", password);
    }
}
