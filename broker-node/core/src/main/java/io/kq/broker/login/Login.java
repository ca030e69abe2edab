package io.kq.broker.login;

import io.kq.protocol.scram.ScramCredential;

/** A credential that was verified, and that can expire or be revoked while it is in use. */
public sealed interface Login {

    /** Since the epoch; {@link Long#MAX_VALUE}: never. */
    long expiresAtMillis();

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
