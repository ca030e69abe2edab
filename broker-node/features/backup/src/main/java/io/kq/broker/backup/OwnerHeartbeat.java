package io.kq.broker.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An object that the owner's active controller keeps rewriting, so that a restore can see it run
 * without comparing clocks. Blocking.
 */
public record OwnerHeartbeat(ObjectStore store) {

    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final String KEY = "heartbeat";

    /** Replaces the last one. */
    public void write(String clusterId, long nowMillis) throws ObjectStoreException {
        store.put(KEY, ObjectContent.of((clusterId + " " + nowMillis + "\n").getBytes(UTF_8)));
    }

    /** The time of the last one by its writer's clock; empty unless this cluster wrote it. */
    public OptionalLong read(String clusterId) throws ObjectStoreException {
        try {
            Matcher text =
                    Pattern.compile(Pattern.quote(clusterId) + " (\\d{1,18})\n")
                            .matcher(new String(store.get(KEY), UTF_8));
            return text.matches()
                    ? OptionalLong.of(Long.parseLong(text.group(1)))
                    : OptionalLong.empty();
        } catch (ObjectStoreException e) {
            if (e.kind() != Kind.NOT_FOUND) {
                throw e;
            }
            return OptionalLong.empty();
        }
    }
}
