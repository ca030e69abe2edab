package io.kq.broker.share.codec;

import io.kq.internal.v1.AclClientRecord;
import io.kq.protocol.acl.AclClient;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.rpc.AclClientCodec;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * Who set a group's dead-letter topic. It is stored among the group's configs, under a name that
 * clients can neither set nor describe.
 */
public final class DeadLetterAuthor {
    public static final String KEY = "errors.deadletterqueue.set.by";

    private DeadLetterAuthor() {}

    public static String format(AclClient client) {
        return Base64.getEncoder().encodeToString(AclClientCodec.toProto(client).toByteArray());
    }

    public static Optional<AclClient> of(Map<String, String> configs) {
        return Optional.ofNullable(configs.get(KEY)).map(DeadLetterAuthor::parse);
    }

    private static AclClient parse(String text) {
        try {
            return AclClientCodec.fromProto(
                    AclClientRecord.parseFrom(Base64.getDecoder().decode(text)));
        } catch (IOException | IllegalArgumentException editedBackup) {
            return new AclClient(Principal.ANONYMOUS, "", false);
        }
    }
}
