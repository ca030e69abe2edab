package io.kq.broker.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.ConfigEntry.Source;
import io.kq.broker.request.admin.ConfigEntry.Synonym;
import io.kq.metadata.image.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DerivedBrokerConfigsTest {

    private static Map<String, String> derived(Map<String, String> settings) {
        HandMadeMetadata metadata = new HandMadeMetadata();
        metadata.broker(7, 9092, 1);
        MetadataImage image = metadata.image();
        List<ConfigEntry> described =
                settings.entrySet().stream()
                        .map(one ->
                                new ConfigEntry(
                                        one.getKey(),
                                        true,
                                        "",
                                        List.of(
                                                new Synonym(
                                                        one.getKey(),
                                                        one.getValue(),
                                                        Source.NODE))))
                        .toList();
        return DerivedBrokerConfigs.add(described, image.broker(7).orElseThrow(), image).stream()
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    @Test
    void aSecuredBrokerHasAnAuthorizerAndAListenerNamedAfterItsProtocol() {
        assertThat(
                        derived(
                                Map.of(
                                        "node.id",
                                        "auto",
                                        "authorization.enabled",
                                        "true",
                                        "auth.password.enabled",
                                        "true",
                                        "tls.cert",
                                        "node.pem",
                                        "listeners",
                                        "0.0.0.0:9092",
                                        "named.listeners",
                                        "EXTERNAL://0.0.0.0:9095",
                                        "offsets.retention",
                                        "7D")))
                .containsEntry("node.id", "7")
                .containsEntry("authorizer.class.name", "io.kq.Authorizer")
                .containsEntry("listeners", "SASL_SSL://0.0.0.0:9092,EXTERNAL://0.0.0.0:9095")
                .containsEntry("offsets.retention.minutes", "10080");
    }

    @Test
    void aListenerInTheProtocolMapKeepsItsName() {
        assertThat(
                        derived(
                                Map.of(
                                        "listeners",
                                        "a:1",
                                        "listener.security.protocol.map",
                                        "X:SSL, client:SSL")))
                .containsEntry("listeners", "CLIENT://a:1");
        assertThat(derived(Map.of("listeners", "a:1", "default.listener.name", "INTERNAL")))
                .containsEntry("listeners", "INTERNAL://a:1");
    }
}
