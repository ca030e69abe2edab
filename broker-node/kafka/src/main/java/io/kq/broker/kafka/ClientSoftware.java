package io.kq.broker.kafka;

/** The library that a connection's client named in ApiVersions (KIP-511). Event loop only. */
public final class ClientSoftware {

    private static final String JAVA = "apache-kafka-java";

    private boolean java;

    private ClientSoftware() {}

    /** That of the connection; unknown until {@link #setName} is called. */
    public static ClientSoftware of(KafkaConnection connection) {
        return connection.state(ClientSoftware.class, ClientSoftware::new);
    }

    /** Records the name from an ApiVersions request, which is empty in the older versions. */
    public void setName(String name) {
        java = name.equals(JAVA);
    }

    /** Whether it is Apache Kafka's own Java client. */
    public boolean isJava() {
        return java;
    }
}
