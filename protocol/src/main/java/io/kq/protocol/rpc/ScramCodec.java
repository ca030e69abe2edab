package io.kq.protocol.rpc;

import com.google.protobuf.ByteString;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramCredentialInfo;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.v1.ScramCredentialChange;
import io.kq.v1.UserScramCredential;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** SCRAM credentials as protobuf messages and back. Any thread. */
public final class ScramCodec {

    private ScramCodec() {}

    /** One message for each mechanism; an empty credential is a deletion. */
    public static List<ScramCredentialChange> toProto(
            Map<ScramMechanism, Optional<ScramCredential>> changes) {
        return changes.entrySet().stream()
                .map(change -> toProto(change.getKey(), change.getValue()))
                .toList();
    }

    public static ScramCredentialChange toProto(
            ScramMechanism mechanism, Optional<ScramCredential> credential) {
        ScramCredentialChange.Builder change =
                ScramCredentialChange.newBuilder().setMechanism(toProto(mechanism));
        credential.ifPresent(one ->
                change.setCredential(
                        io.kq.v1.ScramCredential.newBuilder()
                                .setIterations(one.iterations())
                                .setSalt(ByteString.copyFrom(one.salt()))
                                .setStoredKey(ByteString.copyFrom(one.storedKey()))
                                .setServerKey(ByteString.copyFrom(one.serverKey()))));
        return change.build();
    }

    /**
     * The credential that a change sets, unchecked; empty: it is a deletion.
     *
     * @throws RejectedException INVALID_ARGUMENT: the mechanism is unknown
     */
    public static Optional<ScramCredential> credential(ScramCredentialChange change) {
        if (!change.hasCredential()) {
            return Optional.empty();
        }
        io.kq.v1.ScramCredential proto = change.getCredential();
        return Optional.of(
                new ScramCredential(
                        fromProto(change.getMechanism()),
                        proto.getIterations(),
                        proto.getSalt().toByteArray(),
                        proto.getStoredKey().toByteArray(),
                        proto.getServerKey().toByteArray()));
    }

    public static UserScramCredential toProto(ScramCredentialInfo info) {
        return UserScramCredential.newBuilder()
                .setUser(info.user())
                .setMechanism(toProto(info.mechanism()))
                .setIterations(info.iterations())
                .build();
    }

    private static io.kq.v1.ScramMechanism toProto(ScramMechanism mechanism) {
        return switch (mechanism) {
            case SCRAM_SHA_256 -> io.kq.v1.ScramMechanism.SCRAM_MECHANISM_SHA_256;
            case SCRAM_SHA_512 -> io.kq.v1.ScramMechanism.SCRAM_MECHANISM_SHA_512;
        };
    }

    public static ScramCredentialInfo fromProto(UserScramCredential info) {
        return new ScramCredentialInfo(
                info.getUser(), fromProto(info.getMechanism()), info.getIterations());
    }

    /**
     * The mechanism.
     *
     * @throws RejectedException INVALID_ARGUMENT: it is missing or unknown
     */
    public static ScramMechanism fromProto(io.kq.v1.ScramMechanism mechanism) {
        return switch (mechanism) {
            case SCRAM_MECHANISM_SHA_256 -> ScramMechanism.SCRAM_SHA_256;
            case SCRAM_MECHANISM_SHA_512 -> ScramMechanism.SCRAM_SHA_512;
            case SCRAM_MECHANISM_UNSPECIFIED, UNRECOGNIZED ->
                    throw new RejectedException(
                                    ErrorCode.INVALID_ARGUMENT,
                                    "The mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512.")
                            .with("field", "mechanism");
        };
    }
}
