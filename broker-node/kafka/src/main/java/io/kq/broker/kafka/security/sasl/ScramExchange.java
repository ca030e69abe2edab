package io.kq.broker.kafka.security.sasl;

import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.kafka.shaded.common.KafkaException;
import io.kq.kafka.shaded.common.security.scram.internals.ScramFormatter;
import io.kq.kafka.shaded.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import io.kq.kafka.shaded.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import io.kq.kafka.shaded.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import io.kq.kafka.shaded.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * SCRAM (RFC 5802) with Kafka's parsers and signatures. Kafka's own server is not used, because it
 * rejects librdkafka before 2.6.1.
 */
final class ScramExchange implements SaslExchange {

    /** Kafka's parser recurses on each character of a name, so its input must be short. */
    static final int MESSAGE_BYTES_MAX = 1_024;

    private final ClientAuthenticator authenticator;
    private final ScramMechanism mechanism;
    private final ScramFormatter formatter;

    /** Null until the client's first message. */
    private @Nullable Challenge challenge;

    private record Challenge(
            String user,
            ScramCredential credential,
            ClientFirstMessage clientFirst,
            ServerFirstMessage serverFirst) {

        /**
         * librdkafka before 2.6.1 puts its own nonce in front once more. Both forms contain the
         * server's fresh nonce, and the proof signs it, so neither can be replayed.
         */
        boolean accepts(String nonce) {
            return nonce.equals(serverFirst.nonce())
                    || nonce.equals(clientFirst.nonce() + serverFirst.nonce());
        }
    }

    ScramExchange(ClientAuthenticator authenticator, ScramMechanism mechanism) {
        this.authenticator = authenticator;
        this.mechanism = mechanism;
        try {
            this.formatter =
                    new ScramFormatter(
                            io.kq.kafka.shaded.common.security.scram.internals.ScramMechanism
                                    .forMechanismName(mechanism.saslName()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support " + mechanism, e);
        }
    }

    @Override
    public Step evaluate(byte[] message) throws AuthenticationException {
        if (message.length > MESSAGE_BYTES_MAX) {
            throw new AuthenticationException(
                    Means.PASSWORD,
                    "The SCRAM message has "
                            + message.length
                            + " bytes; the maximum is "
                            + MESSAGE_BYTES_MAX
                            + ".");
        }
        Challenge sent = challenge;
        try {
            return sent == null ? start(message) : finish(sent, message);
        } catch (SaslException
                | InvalidKeyException
                | KafkaException
                | IllegalArgumentException e) {
            // The library's messages quote the client's, which must stay out of the audit log.
            throw sent == null ? badFirstMessage() : ClientAuthenticator.wrongPassword();
        }
    }

    private Step start(byte[] message) throws AuthenticationException, SaslException {
        ClientFirstMessage clientFirst = new ClientFirstMessage(message);
        String user = ScramFormatter.username(clientFirst.saslName());
        String actsAs = clientFirst.authorizationId();
        if (clientFirst.extensions().tokenAuthenticated()
                || !(actsAs.isEmpty() || ScramFormatter.username(actsAs).equals(user))) {
            throw badFirstMessage();
        }
        ScramCredential credential = authenticator.scramCredential(user, mechanism);
        ServerFirstMessage serverFirst =
                new ServerFirstMessage(
                        clientFirst.nonce(),
                        formatter.secureRandomString(),
                        credential.salt(),
                        credential.iterations());
        challenge = new Challenge(user, credential, clientFirst, serverFirst);
        return new Step(serverFirst.toBytes(), Optional.empty());
    }

    private Step finish(Challenge sent, byte[] message)
            throws AuthenticationException, SaslException, InvalidKeyException {
        ClientFinalMessage clientFinal = new ClientFinalMessage(message);
        ScramCredential credential = sent.credential();
        byte[] clientSignature =
                formatter.clientSignature(
                        credential.storedKey(),
                        sent.clientFirst(),
                        sent.serverFirst(),
                        clientFinal);
        byte[] provenKey = formatter.storedKey(clientSignature, clientFinal.proof());
        if (!sent.accepts(clientFinal.nonce())
                || !MessageDigest.isEqual(provenKey, credential.storedKey())) {
            throw ClientAuthenticator.wrongPassword();
        }
        byte[] serverSignature =
                formatter.serverSignature(
                        credential.serverKey(),
                        sent.clientFirst(),
                        sent.serverFirst(),
                        clientFinal);
        return new Step(
                new ServerFinalMessage(null, serverSignature).toBytes(),
                Optional.of(authenticator.byScramProof(sent.user(), credential)));
    }

    private static AuthenticationException badFirstMessage() {
        return new AuthenticationException(
                Means.PASSWORD,
                "The first SCRAM message is malformed, has a user name that is not ASCII, or asks"
                        + " for channel binding, a delegation token or another authorization id.");
    }
}
