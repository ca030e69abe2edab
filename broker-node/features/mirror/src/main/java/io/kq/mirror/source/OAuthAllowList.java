package io.kq.mirror.source;

import java.io.File;

/**
 * Kafka's client reads only the OAuth URLs and files that a system property lists, because Connect
 * takes client properties from its API. A source's file is the operator's own, so its values are
 * added, unless the operator has set the property. Any thread.
 */
enum OAuthAllowList {
    URLS(".url"),
    FILES(".file");

    private final String keySuffix;
    private final boolean setByOperator;

    OAuthAllowList(String keySuffix) {
        this.keySuffix = keySuffix;
        this.setByOperator = System.getProperty(property()) != null;
    }

    String property() {
        return "org.apache.kafka.sasl.oauthbearer.allowed" + keySuffix + "s";
    }

    synchronized void allow(SourceFile file) {
        if (setByOperator) {
            return;
        }
        file.properties()
                .forEach((key, value) -> {
                    if (key.startsWith("sasl.oauthbearer.") && key.endsWith(keySuffix)) {
                        add(
                                this == FILES
                                        ? new File(value.strip()).getAbsolutePath()
                                        : value.strip());
                    }
                });
    }

    private void add(String value) {
        String allowed = System.getProperty(property(), "");
        if (!(allowed + ",").contains("," + value + ",")) {
            System.setProperty(property(), allowed + "," + value);
        }
    }
}
