package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Translates tiered storage. Kafka leaves the store to a plug-in; these are the settings of
 * Aiven's, which is the usual one for S3.
 */
final class RemoteTranslation {

    private static final String ENABLE = "remote.log.storage.system.enable";
    private static final String URL = "remote.storage.url";
    private static final String ENDPOINT = "remote.storage.endpoint";

    /** By the plug-in's key. */
    private static final Map<String, String> RENAMED =
            Map.of(
                    "storage.s3.region", "remote.storage.region",
                    "storage.s3.endpoint.url", ENDPOINT,
                    "storage.s3.path.style.access.enabled", "remote.storage.path.style",
                    "storage.aws.access.key.id", "remote.storage.access.key",
                    "storage.aws.secret.access.key", "remote.storage.secret.key");

    private final KafkaFile file;
    private final Draft draft;
    private final String prefix;

    RemoteTranslation(KafkaFile file, Draft draft) {
        this.file = file;
        this.draft = draft;
        this.prefix =
                file.find("remote.log.storage.manager.impl.prefix")
                        .map(KafkaFile::value)
                        .orElse("rsm.config.");
    }

    void run() {
        for (String key : List.of(URL, ENDPOINT)) {
            file.find(key).ifPresent(line -> set(line, key));
        }
        Optional<Property> enabled = file.find(ENABLE).filter(RemoteTranslation::isTrue);
        if (enabled.isEmpty()) {
            return;
        }
        Optional<Property> bucket = ofPlugin("storage.s3.bucket.name");
        if (file.find(URL).isPresent()) {
            draft.note(enabled.get(), URL + " enables tiered storage");
        } else if (bucket.isPresent()) {
            draft.note(enabled.get(), URL + " enables tiered storage");
            url(bucket.get());
        } else {
            draft.refuse(
                    enabled.get(),
                    "for tiered storage, set "
                            + URL
                            + " to s3://bucket/prefix or file:///directory");
            return;
        }
        RENAMED.forEach((key, renamed) -> ofPlugin(key).ifPresent(line -> set(line, renamed)));
        file.find("remote.log.reader.threads")
                .ifPresent(line -> set(line, "remote.storage.read.threads"));
        ofPlugin("encryption.enabled")
                .filter(RemoteTranslation::isTrue)
                .ifPresent(line ->
                        draft.refuse(
                                line,
                                "kq does not encrypt objects. Turn on the bucket's"
                                        + " default encryption"));
    }

    private void url(Property bucket) {
        Optional<Property> keyPrefix = ofPlugin("key.prefix");
        String path = keyPrefix.map(KafkaFile::value).orElse("").replaceAll("^/+|/+$", "");
        draft.note(bucket, "kq cannot read Kafka's objects, and gets a prefix of its own");
        draft.set(
                bucket,
                URL,
                "s3://" + KafkaFile.value(bucket) + "/" + (path.isEmpty() ? "kq" : path + "-kq"));
        keyPrefix.ifPresent(line -> draft.note(line, "it is part of " + URL));
    }

    private void set(Property line, String key) {
        String value = KafkaFile.value(line);
        if ((key.equals(URL) || key.equals(ENDPOINT)) && value.matches("(?s)(?!file:).*[@?].*")) {
            draft.refuse(line, "it has credentials or parameters; set " + key + " without them");
        } else {
            draft.set(line, key, value);
        }
    }

    private Optional<Property> ofPlugin(String key) {
        return file.find(prefix + key).filter(line -> !KafkaFile.value(line).isEmpty());
    }

    private static boolean isTrue(Property line) {
        return KafkaFile.value(line).equalsIgnoreCase("true");
    }
}
