package io.kq.system.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.kq.protocol.kerberos.KerberosTokens;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetMetadataRequest;
import java.util.Base64;
import java.util.concurrent.Callable;
import javax.security.auth.Subject;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.Oid;

/** Kerberos tokens in an {@code authorization} header, for tests that send them themselves. */
final class Negotiate {

    private Negotiate() {}

    /** A new token for a service on localhost. gRPC needs the channel binding. */
    static byte[] token(Subject client, String service, Oid mechanism, boolean hasBinding) {
        Callable<byte[]> create =
                () -> {
                    GSSManager manager = GSSManager.getInstance();
                    GSSName name =
                            manager.createName(
                                    service + "@localhost", GSSName.NT_HOSTBASED_SERVICE);
                    GSSContext context = manager.createContext(name, mechanism, null, 0);
                    if (hasBinding) {
                        context.setChannelBinding(KerberosTokens.grpcBinding());
                    }
                    return context.initSecContext(new byte[0], 0, 0);
                };
        return Subject.callAs(client, create);
    }

    static String header(byte[] token) {
        return CallHeaders.NEGOTIATE + Base64.getEncoder().encodeToString(token);
    }

    /** A token or a keytab with another name of the same length in place of localhost. */
    static byte[] withHost(byte[] bytes, String host) {
        return new String(bytes, ISO_8859_1).replace("localhost", host).getBytes(ISO_8859_1);
    }

    /** Returns true or throws. */
    static boolean callOverGrpc(int port, String authorization) {
        ManagedChannel channel =
                Grpc.newChannelBuilderForAddress(
                                "127.0.0.1", port, InsecureChannelCredentials.create())
                        .build();
        Metadata headers = new Metadata();
        headers.put(CallHeaders.AUTHORIZATION, authorization);
        try {
            return ClusterServiceGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .getMetadata(GetMetadataRequest.getDefaultInstance())
                    .hasCluster();
        } finally {
            channel.shutdownNow();
        }
    }
}
