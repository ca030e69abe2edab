package io.kq.broker.kafka;

import io.kq.broker.clients.ClientKey;

/** The library that a connection's client named in ApiVersions (KIP-511). Event loop only. */
public final class ClientSoftware {

    private static final String JAVA = "apache-kafka-java";

    private boolean java;
    private String nameAndVersion = "";

    private ClientSoftware() {}

    /** That of the connection; unknown until {@link #set} is called. */
    public static ClientSoftware of(KafkaConnection connection) {
        return connection.state(ClientSoftware.class, ClientSoftware::new);
    }

    /** Records what an ApiVersions request says, which is empty in the older versions. */
    public void set(String name, String version) {
        if (!name.isEmpty()) {
            java = name.equals(JAVA);
            nameAndVersion = ClientKey.cut(name + "/" + version);
        }
    }

    /** Separated by a slash; empty if unknown. */
    public String nameAndVersion() {
        return nameAndVersion;
    }

    /** Whether it is Apache Kafka's own Java client. */
    public boolean isJava() {
        return java;
    }
}
