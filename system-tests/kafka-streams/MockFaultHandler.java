package org.apache.kafka.common.test;

/** Stands in for Kafka's class of this name. run.sh searches the nodes' logs for bugs instead. */
public final class MockFaultHandler {
    public void setIgnore(boolean ignore) {}
}
