package io.kq.broker.birth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;

/** A cluster's name for ever: a UUID in 22 characters of base64url, as in Kafka. */
public final class ClusterId {

    private ClusterId() {}

    static String mint(RandomSource random) {
        String text = text(random.nextUuid());
        return isName(text) ? text : mint(random);
    }

    /** Of a cluster that is restored from {@code origin}: the same wherever that is said. */
    public static String restored(String origin) {
        String text = text(UUID.nameUUIDFromBytes(("kq:restored:" + origin).getBytes(UTF_8)));
        return isName(text) ? text : restored(origin + "'");
    }

    /** A leading dash would read as an option wherever a person types it. */
    private static boolean isName(String text) {
        return !text.startsWith("-");
    }

    private static String text(UUID id) {
        byte[] bytes =
                ByteBuffer.allocate(16)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
