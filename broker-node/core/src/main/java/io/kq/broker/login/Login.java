package io.kq.broker.login;

import io.kq.broker.login.AuthenticationException.Means;
import io.kq.protocol.scram.ScramCredential;

/** A credential that was verified, and that can expire or be revoked while it is in use. */
public sealed interface Login {

    /** Since the epoch; {@link Long#MAX_VALUE}: never. */
    long expiresAtMillis();

    /** The kind of credential. */
    default Means means() {
        if (this instanceof Ticket) {
            return Means.TICKET;
        }
        return this instanceof Password ? Means.PASSWORD : Means.TOKEN;
    }

    /**
     * A Kerberos ticket. The JDK does not tell its lifetime, so as in Kafka only {@code
     * connections.max.reauth.ms} ends the login.
     */
    record Ticket(String principal) implements Login {
        @Override
        public long expiresAtMillis() {
            return Long.MAX_VALUE;
        }
    }

    /** A JWT. */
    record Token(String text, long expiresAtMillis) implements Login {

        /** Without the token, which is a secret. */
        @Override
        public String toString() {
            return "token until " + expiresAtMillis;
        }
    }

    /** The ID token of a single sign-on to the console. */
    record IdToken(Token token) implements Login {
        @Override
        public long expiresAtMillis() {
            return token.expiresAtMillis();
        }
    }

    /** A password, valid for as long as the user has this credential. */
    record Password(String user, ScramCredential credential) implements Login {

        @Override
        public long expiresAtMillis() {
            return Long.MAX_VALUE;
        }
    }
}
