package io.kq.protocol.kerberos;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.ietf.jgss.ChannelBinding;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.Oid;

/** The GSS-API tokens in {@code authorization: Negotiate}. */
public final class KerberosTokens {

    /** RFC 4121. */
    public static final Oid KERBEROS = oid("1.2.840.113554.1.2.2");

    /** RFC 4178. Only the HTTP ports accept it. */
    public static final Oid SPNEGO = oid("1.3.6.1.5.5.2");

    private KerberosTokens() {}

    /**
     * The channel binding of a token for gRPC. A Kafka client's first token lacks it, so whoever
     * overhears that one cannot present it in a header, where no second step needs the session key.
     */
    public static ChannelBinding grpcBinding() {
        return new ChannelBinding("kq-grpc".getBytes(US_ASCII));
    }

    private static Oid oid(String dotted) {
        try {
            return new Oid(dotted);
        } catch (GSSException e) {
            throw new IllegalStateException(e);
        }
    }
}
