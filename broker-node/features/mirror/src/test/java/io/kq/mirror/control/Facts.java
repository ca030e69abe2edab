package io.kq.mirror.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.CleanupHold;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads and writes a simulated cluster in the terms of the {@link ApplicationModel}. */
record Facts(SimulatedCluster cluster) {
    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;

    /** For the keys that administrators change. */
    void write(String key, String text) {
        String[] words = key.split(" ", -1);
        String name = words[1];
        Optional<String> value =
                Optional.of(text).filter(one -> !one.equals(ApplicationModel.ABSENT));
        switch (words[0]) {
            case "acl" -> cluster.setAcl(acl(key), value.isPresent());
            case "member" -> {
                List<UserMembership> one = List.of(new UserMembership("staff", name));
                cluster.submit(
                        value.isPresent()
                                ? new AlterMemberships(one, List.of(), false)
                                : new AlterMemberships(List.of(), one, false));
            }
            case "password" -> setPassword(name, MECHANISM, value);
            case "quota" ->
                    cluster.submit(
                            new MetadataOperation.AlterQuotas(
                                    new QuotaEntity(Optional.of(name), Optional.empty()),
                                    Map.of("producer_byte_rate", value.map(Double::valueOf)),
                                    false));
            case "partitions" ->
                    cluster.submit(
                            new MetadataOperation.AddPartitions(
                                    name, Integer.parseInt(text), List.of(), false));
            default ->
                    cluster.submit(
                            new MetadataOperation.AlterTopicConfigs(
                                    name, Map.of(words[0], value), false));
        }
    }

    /** Creates ACLs in one request, which the controller may refuse. */
    void grant(String... keys) {
        cluster.submit(
                new MetadataOperation.CreateAcls(Stream.of(keys).map(Facts::acl).toList(), false));
    }

    /** Parses {@code acl ALLOW User:bob READ GROUP:app*}. The type TOPIC is left out. */
    static AclBinding acl(String key) {
        String[] words = key.split(" ", -1);
        String[] resource = (words[4].contains(":") ? words[4] : "TOPIC:" + words[4]).split(":", 2);
        boolean prefixed = resource[1].length() > 1 && resource[1].endsWith("*");
        return new AclBinding(
                ResourceType.valueOf(resource[0]),
                prefixed ? resource[1].substring(0, resource[1].length() - 1) : resource[1],
                prefixed ? PatternType.PREFIXED : PatternType.LITERAL,
                Principal.parse(words[2]),
                AclOperation.valueOf(words[3]),
                AclPermission.valueOf(words[1]));
    }

    void setPassword(String user, ScramMechanism mechanism, Optional<String> password) {
        cluster.submit(
                new AlterScramCredentials(
                        user,
                        Map.of(mechanism, password.map(text -> credential(mechanism, text))),
                        false));
    }

    /** The salt stands for the password, whose hash would take most of the run's time. */
    private static ScramCredential credential(ScramMechanism mechanism, String password) {
        byte[] key = new byte[mechanism.keyBytes()];
        return new ScramCredential(
                mechanism, ScramCredential.ITERATIONS_MIN, password.getBytes(UTF_8), key, key);
    }

    Map<String, String> read() {
        Map<String, String> facts = new TreeMap<>(offsets());
        MetadataImage image = cluster.image();
        for (AclBinding acl : image.acls().bindings()) {
            facts.put(
                    "acl "
                            + acl.permission()
                            + " "
                            + acl.principal()
                            + " "
                            + acl.operation()
                            + " "
                            + (acl.type() == ResourceType.TOPIC ? "" : acl.type() + ":")
                            + acl.name()
                            + (acl.pattern() == PatternType.PREFIXED ? "*" : ""),
                    "yes");
        }
        image.acls()
                .groups()
                .memberships()
                .forEach(one -> facts.put("member " + one.user(), "yes"));
        image.users()
                .byName()
                .forEach((user, all) ->
                        facts.put(
                                "password " + user,
                                new String(requireNonNull(all.get(MECHANISM)).salt(), UTF_8)));
        image.quotas()
                .quotas()
                .forEach(quota ->
                        facts.put(
                                "quota " + quota.entity().user().orElseThrow(),
                                Long.toString((long) quota.value())));
        for (TopicImage topic : image.topics().values()) {
            facts.put("partitions " + topic.name(), Integer.toString(topic.partitions().size()));
            facts.put("min.insync.replicas " + topic.name(), Integer.toString(topic.minIsr()));
            facts.put(
                    "retention.ms " + topic.name(), TopicConfig.RETENTION_MS.text(topic.configs()));
            cluster.registry()
                    .state()
                    .latest(topic.name())
                    .ifPresent(version ->
                            facts.put("latest " + topic.name(), Integer.toString(version.id())));
        }
        cluster.partitions()
                .forEach(partition ->
                        facts.put("records " + partition, String.join("", cluster.log(partition))));
        return facts;
    }

    /**
     * Without those that a coordinator has set to the start, where a consumer would begin anyway.
     */
    Map<String, String> offsets() {
        Map<String, String> facts = new TreeMap<>();
        for (String group : cluster.groups().ids()) {
            for (PartitionOffset at : cluster.groups().offsets(group)) {
                if (at.offset() > 0 || !at.metadata().isEmpty()) {
                    facts.put(
                            "offset " + group + " " + at.partition(),
                            at.offset() + " " + at.metadata());
                }
            }
        }
        return facts;
    }

    /** The age at which the brokers delete a topic's records now. */
    long deletesAfterMillis(String topic) {
        long millis = TopicSettings.BUILT_IN.retention(cluster.topic(topic)).retentionMillis();
        return millis < 0 || CleanupHold.applies(cluster.topic(topic), cluster.image())
                ? Long.MAX_VALUE
                : millis;
    }

    String schema(int id) {
        return cluster.registry()
                .state()
                .definition(id)
                .map(SchemaDefinition::text)
                .orElse(ApplicationModel.ABSENT);
    }
}
