package io.kq.system.operations;

import io.kq.client.KqAdmin;
import io.kq.client.admin.ConfigDescription;
import io.kq.client.admin.ConfigResource;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How a run differs from the product's defaults. Its verdict holds under these conditions. */
final class Deviations {
    /** The settings that every installation chooses. */
    private static final Pattern IDENTITY =
            Pattern.compile(
                    "(node\\.id|data\\.dirs|metadata\\.peers|[a-z.]*listeners?|tls\\.(ca|cert|key))=.*");

    private final Set<String> lines = new TreeSet<>();

    void add(String subject, String deviation) {
        lines.add(subject + ": " + deviation);
    }

    /** Adds the settings and JVM options with which a node last started. */
    void addNode(NodeProcess node) throws IOException {
        Files.readAllLines(node.configFile()).stream()
                .filter(setting -> !IDENTITY.matcher(setting).matches())
                .forEach(setting -> add("nodes", setting));
        add("JVM", node.jvmOptions());
    }

    /** Adds the configs that are set for a topic or group, as the cluster reports them. */
    void addConfigs(KqAdmin admin, ConfigResource resource) {
        String configs =
                admin.describeConfigs(resource).join().stream()
                        .filter(config ->
                                config.source() == ConfigDescription.Source.TOPIC
                                        || config.source() == ConfigDescription.Source.GROUP)
                        .map(config -> config.name() + "=" + config.value())
                        .collect(Collectors.joining(" "));
        if (!configs.isEmpty()) {
            add(resource.type().name().toLowerCase(Locale.ROOT) + " " + resource.name(), configs);
        }
    }

    /** Adds what a schedule and the environment change outside the cluster's configuration. */
    void addConditions(Schedule schedule) {
        add(
                "clients",
                "one producer has a delivery timeout of "
                        + Workloads.SHORT_DELIVERY_TIMEOUT.toSeconds()
                        + " s");
        if (schedule.has(Feature.SHORT_TIMEOUTS)) {
            add("clients", "shorter request, delivery and session timeouts");
        }
        if (schedule.has(Feature.QUOTAS)) {
            add("clients", "a producer and a consumer have byte rate quotas");
        }
        if (schedule.has(Feature.SATURATION)) {
            add("rules", "L1 and L2 are not judged");
        }
        if (schedule.has(Feature.UPGRADED)) {
            add("cluster", "has the defaults of the release that created it");
        }
        if (Host.favoursStarts()) {
            add("host", "FAVOUR_STARTS raises the priority of a starting node");
        }
    }

    void print() {
        lines.forEach(line -> System.out.println("differs " + line));
    }
}
