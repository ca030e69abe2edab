package io.kq.cli.acls;

import io.kq.protocol.KnownValues;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** How Kafka's tool writes ACLs. */
final class KafkaWords {

    private KafkaWords() {}

    /** {@code ResourcePattern(resourceType=TOPIC, name=orders, patternType=LITERAL)}. */
    static String resource(AclBinding binding) {
        return "ResourcePattern(resourceType="
                + binding.type()
                + ", name="
                + binding.name()
                + ", patternType="
                + binding.pattern()
                + ")";
    }

    /** The rest of it. */
    static String entry(AclBinding binding) {
        return "(principal="
                + binding.principal()
                + ", host="
                + binding.host()
                + ", operation="
                + binding.operation()
                + ", permissionType="
                + binding.permission()
                + ")";
    }

    /** {@code DescribeConfigs}. */
    static String name(AclOperation operation) {
        return Arrays.stream(operation.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    static List<String> operationNames() {
        return KnownValues.of(AclOperation.class).stream().map(KafkaWords::name).toList();
    }

    /** Reads {@code DescribeConfigs}, and {@code DESCRIBE_CONFIGS} too. */
    static Optional<AclOperation> operation(String typed) {
        String plain = typed.replaceAll("[_-]", "");
        return KnownValues.of(AclOperation.class).stream()
                .filter(operation -> name(operation).equalsIgnoreCase(plain))
                .findFirst();
    }
}
