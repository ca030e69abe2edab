package io.kq.broker.rpc.access;

import io.grpc.Attributes;
import io.grpc.ServerTransportFilter;

/** Marks each connection with the name of the client listener that accepted it. Any thread. */
public final class AcceptingListener extends ServerTransportFilter {

    /** Absent for the console, which calls from within the process. */
    static final Attributes.Key<String> NAME = Attributes.Key.create("kq-listener-name");

    private final String name;

    public AcceptingListener(String name) {
        this.name = name;
    }

    @Override
    public Attributes transportReady(Attributes connection) {
        return connection.toBuilder().set(NAME, name).build();
    }
}
