package io.kq.broker.rpc.access;

import io.grpc.Attributes;
import io.grpc.ServerTransportFilter;
import io.kq.broker.access.LoginPauses;

/** Gives each connection of a client its own {@link LoginPauses}. Any thread. */
public final class LoginPatience extends ServerTransportFilter {

    static final Attributes.Key<LoginPauses> PAUSES = Attributes.Key.create("kq-login-pauses");

    @Override
    public Attributes transportReady(Attributes connection) {
        return connection.toBuilder().set(PAUSES, new LoginPauses()).build();
    }
}
