package io.kq.metadata.raft;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.netty.buffer.UnpooledByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftPortTlsTest {

    private static final Path PEM = Path.of("../protocol/src/test/resources/pem");
    private static final int BUFFER_BYTES = 64 * 1024;

    /** More than a handshake and its session tickets need. */
    private static final int ROUND_TRIPS = 20;

    @Test
    void aConnectionAfterARenewalHasTheNewCertificate(@TempDir Path directory) throws IOException {
        Path own = Files.copy(PEM.resolve("ec-bag-attributes.pem"), directory.resolve("own.pem"));
        Files.setLastModifiedTime(own, FileTime.fromMillis(0));
        TlsCredentials renewing = credentials(own);
        SslContext client = GrpcUtil.buildSslContextForClient(new RaftPortTls(renewing).forRatis());
        SslContext server =
                new RaftPortTls(credentials(PEM.resolve("ec-bag-attributes.pem"))).serverContext();
        Certificate old = connect(client, server);

        Files.copy(PEM.resolve("secp384r1.pem"), own, REPLACE_EXISTING);
        assertThat(renewing.refresh()).isTrue();

        assertThat(connect(client, server)).isNotEqualTo(old);
    }

    private static TlsCredentials credentials(Path own) throws IOException {
        return TlsCredentials.ofNode(
                new TlsFiles(PEM.resolve("ca.pem"), Optional.of(new TlsFiles.Own(own, own))), 0);
    }

    /** Returns the client's certificate as the server sees it. */
    private static Certificate connect(SslContext clientContext, SslContext serverContext)
            throws SSLException {
        // The address is only the key of the client's session cache.
        SSLEngine client =
                clientContext.newEngine(UnpooledByteBufAllocator.DEFAULT, "127.0.0.1", 1);
        SSLEngine server = serverContext.newEngine(UnpooledByteBufAllocator.DEFAULT);
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        for (int i = 0; i < ROUND_TRIPS; i++) {
            transfer(client, toServer, server);
            transfer(server, toClient, client);
        }
        return server.getSession().getPeerCertificates()[0];
    }

    private static void transfer(SSLEngine from, ByteBuffer wire, SSLEngine to)
            throws SSLException {
        from.wrap(ByteBuffer.allocate(0), wire);
        to.unwrap(wire.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        wire.compact();
        for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
            task.run();
        }
    }
}
