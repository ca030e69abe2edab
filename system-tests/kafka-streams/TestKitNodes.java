package org.apache.kafka.common.test;

import java.util.Map;

/** Stands in for Kafka's class of this name. The tests stop no broker, so run.sh starts few. */
public final class TestKitNodes {
    /** Ignores the roles and the number of nodes. */
    public static final class Builder {
        public Builder setCombined(boolean combined) {
            return this;
        }

        public Builder setNumBrokerNodes(int count) {
            return this;
        }

        public Builder setNumControllerNodes(int count) {
            return this;
        }

        public Builder setPerServerProperties(Map<Integer, Map<String, String>> properties) {
            if (!properties.isEmpty()) {
                throw new UnsupportedOperationException("settings of single brokers: " + properties);
            }
            return this;
        }

        public TestKitNodes build() {
            return new TestKitNodes();
        }
    }
}
