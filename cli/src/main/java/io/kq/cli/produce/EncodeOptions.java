package io.kq.cli.produce;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.serde.Serdes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Has keys and values, which are then JSON, encoded with registered schemas. */
final class EncodeOptions {

    @Option(
            names = "--value-subject",
            paramLabel = "S",
            description = "Encode each value, which is JSON, with this subject's schema.")
    @Nullable String valueSubject;

    @Option(
            names = "--value-version",
            paramLabel = "N",
            description = "Its version. Default: the latest.")
    @Nullable Integer valueVersion;

    @Option(
            names = "--value-message",
            paramLabel = "NAME",
            description = "Its Protobuf message. Default: the first.")
    String valueMessage = "";

    @Option(
            names = "--key-subject",
            paramLabel = "S",
            description = "Encode each key with this subject's latest schema.")
    @Nullable String keySubject;

    void check() {
        if (valueSubject == null && (valueVersion != null || !valueMessage.isEmpty())) {
            throw CommandFailure.usage(
                    "--value-version and --value-message require --value-subject");
        }
    }

    /** The format with encoding, if any was asked for. Fetches the schemas. */
    RecordFormat applyTo(RecordFormat plain, Session session) {
        if (valueSubject == null && keySubject == null) {
            return plain;
        }
        Serdes serdes = Serdes.of(session.admin().schemas());
        int version = valueVersion == null ? SubjectVersion.LATEST : valueVersion;
        return new EncodedLines(
                plain,
                Optional.ofNullable(keySubject)
                        .map(subject ->
                                serdes.jsonSerializer(
                                        new SubjectVersion(subject, SubjectVersion.LATEST), "")),
                Optional.ofNullable(valueSubject)
                        .map(subject ->
                                serdes.jsonSerializer(
                                        new SubjectVersion(subject, version), valueMessage)));
    }
}
