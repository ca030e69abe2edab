package io.kq.cli.configs;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.ShellWord;
import io.kq.client.admin.ConfigResource;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.KafkaSettingNames;
import io.kq.protocol.config.TopicConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code --alter}: all changes or none. */
final class ConfigAlteration {

    private final Session session;
    private final ChangeOptions options;

    ConfigAlteration(Session session, ChangeOptions options) {
        this.session = session;
        this.options = options;
    }

    void run(ConfigResource resource) {
        Map<String, Optional<String>> changes = new TreeMap<>();
        boolean kafkaNames = session.isKafkaTool() && resource.type() == ConfigResource.Type.BROKER;
        options.all()
                .forEach((name, value) ->
                        changes.put(kafkaNames ? KafkaSettingNames.toKq(name) : name, value));
        List<String> warnings;
        try {
            if (session.isKafkaTool() && resource.type() == ConfigResource.Type.TOPIC) {
                dropUnknownDeletions(resource, changes);
            }
            warnings =
                    session.await(session.admin().alterConfigs(resource, changes, options.dryRun));
        } catch (RejectedException e) {
            throw explained(e, resource);
        }
        warnings.forEach(warning -> session.notice("WARNING: " + warning));
        print(resource, changes, warnings);
        if (options.dryRun) {
            session.notice("Dry run: nothing changed. Omit --dry-run to apply.");
        }
    }

    /** Kafka's tool deletes any name with success. A newer node may know more names than this. */
    private void dropUnknownDeletions(ConfigResource topic, Map<String, Optional<String>> changes) {
        for (String name : List.copyOf(changes.keySet())) {
            if (Optional.empty().equals(changes.get(name))
                    && TopicConfig.of(name).isEmpty()
                    && session.await(session.admin().describeConfigs(topic)).stream()
                            .noneMatch(config -> config.name().equals(name))) {
                changes.remove(name);
                session.warn("There is no topic config '" + name + "' to delete.");
            }
        }
    }

    private CommandFailure explained(RejectedException e, ConfigResource resource) {
        if (e.code() == ErrorCode.TOPIC_NOT_FOUND) {
            return Explanation.noTopic(session, e, resource.name(), "kq topics --list");
        }
        boolean aboutConfig =
                e.code() == ErrorCode.INVALID_CONFIG || e.code() == ErrorCode.UNKNOWN_CONFIG;
        if (resource.type() == ConfigResource.Type.BROKER && aboutConfig) {
            String which =
                    resource.name().isEmpty()
                            ? "--entity-default"
                            : "--entity-name " + ShellWord.of(resource.name());
            return CommandFailure.from(e)
                    .next(
                            "kq configs --describe --entity-type brokers "
                                    + which
                                    + " --all (shows the effective settings)");
        }
        if (resource.type() == ConfigResource.Type.GROUP && aboutConfig) {
            return CommandFailure.from(e)
                    .next(
                            "kq configs --describe --entity-type groups --entity-name "
                                    + ShellWord.of(resource.name())
                                    + " --all (shows the effective configs)");
        }
        return Explanation.of(e);
    }

    private void print(
            ConfigResource resource, Map<String, Optional<String>> changes, List<String> warnings) {
        switch (session.format()) {
            case JSON, JSONL -> {
                JsonText json = new JsonText();
                json.beginObject();
                json.name("resource");
                ConfigListing.write(json, resource);
                json.name("changes")
                        .array(
                                changes.entrySet(),
                                change ->
                                        json.beginObject()
                                                .name("name")
                                                .value(change.getKey())
                                                .name("value")
                                                .value(change.getValue().orElse(null))
                                                .endObject());
                json.name("changed").value(!options.dryRun);
                json.name("warnings").array(warnings, json::value);
                session.terminal().println(json.endObject().toString());
            }
            case NAME -> session.terminal().println(resource.name());
            case TABLE, WIDE -> {
                if (!options.dryRun) {
                    session.terminal()
                            .println(
                                    resource.equals(ConfigResource.allBrokers())
                                            ? "Completed updating default config for brokers in the"
                                                    + " cluster."
                                            : "Completed updating config for "
                                                    + ConfigListing.text(resource)
                                                    + ".");
                }
            }
        }
    }
}
