package io.kq.protocol.schema.codec;

import static io.kq.protocol.KnownValues.requireKnown;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectSummary;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.TextForm;
import io.kq.protocol.schema.VersionState;
import io.kq.v1.AlterSchemaConfigRequest;
import io.kq.v1.AlterSchemaConfigResponse;
import io.kq.v1.DeleteSchemaVersionsRequest;
import io.kq.v1.RegisteredSchema;
import io.kq.v1.Schema;
import io.kq.v1.SchemaCompatibility;
import io.kq.v1.SchemaConfig;
import io.kq.v1.SchemaFormat;
import io.kq.v1.SchemaMode;
import io.kq.v1.SchemaSubject;
import io.kq.v1.SchemaSubmission;
import io.kq.v1.SchemaTextForm;
import io.kq.v1.SchemaVersionState;
import java.util.Optional;

/**
 * Schemas, versions and settings. A value that this version does not know is UNKNOWN in a response,
 * and is rejected in a request or a stored record.
 */
public final class SchemaCodec {

    private static final String TYPE = "SCHEMA_FORMAT_";
    private static final String LEVEL = "SCHEMA_COMPATIBILITY_";
    private static final String MODE = "SCHEMA_MODE_";
    private static final String STATE = "SCHEMA_VERSION_STATE_";

    private SchemaCodec() {}

    public static Schema toProto(SchemaDefinition definition) {
        var proto =
                Schema.newBuilder()
                        .setType(SchemaFormat.valueOf(TYPE + requireKnown(definition.type())))
                        .setText(definition.text())
                        .setMetadata(definition.metadata())
                        .setRuleSet(definition.ruleSet());
        definition
                .references()
                .forEach(one ->
                        proto.addReferencesBuilder()
                                .setName(one.name())
                                .setSubject(one.subject())
                                .setVersion(one.version()));
        return proto.build();
    }

    public static SchemaSubmission toProto(NewSchema schema) {
        return SchemaSubmission.newBuilder()
                .setSubject(schema.subject())
                .setDefinition(toProto(schema.definition()))
                .setNormalize(schema.normalize())
                .setId(schema.id())
                .setVersion(schema.version())
                .build();
    }

    public static RegisteredSchema toProto(VersionRecord version) {
        return RegisteredSchema.newBuilder()
                .setSubject(version.subject())
                .setVersion(version.version())
                .setId(version.id())
                .setState(SchemaVersionState.valueOf(STATE + requireKnown(version.state())))
                .build();
    }

    public static RegisteredSchema toProto(SchemaVersion version) {
        VersionState state = version.deleted() ? VersionState.SOFT_DELETED : VersionState.LIVE;
        return toProto(new VersionRecord(version.subject(), version.version(), version.id(), state))
                .toBuilder()
                .setDefinition(toProto(version.definition()))
                .build();
    }

    public static SchemaSubject toProto(SubjectSummary subject) {
        return SchemaSubject.newBuilder()
                .setSubject(subject.subject())
                .setVersion(subject.version())
                .setId(subject.id())
                .setType(SchemaFormat.valueOf(TYPE + requireKnown(subject.type())))
                .setDeleted(subject.deleted())
                .build();
    }

    public static SchemaConfig toProto(SubjectConfig config) {
        SchemaConfig.Builder proto = SchemaConfig.newBuilder();
        config.compatibility()
                .ifPresent(level ->
                        proto.setCompatibility(
                                SchemaCompatibility.valueOf(LEVEL + requireKnown(level))));
        config.normalize().ifPresent(proto::setNormalize);
        config.mode()
                .ifPresent(mode -> proto.setMode(SchemaMode.valueOf(MODE + requireKnown(mode))));
        return proto.build();
    }

    public static AlterSchemaConfigRequest toProto(SubjectConfigChange change) {
        return AlterSchemaConfigRequest.newBuilder()
                .setSubject(change.subject())
                .setSet(toProto(change.set()))
                .setClearRules(change.clearRules())
                .setClearMode(change.clearMode())
                .setForce(change.force())
                .build();
    }

    /** The request that deletes a version, or all if the version is 0. */
    public static DeleteSchemaVersionsRequest deletion(SubjectVersion target, boolean permanent) {
        DeleteSchemaVersionsRequest.Builder request =
                DeleteSchemaVersionsRequest.newBuilder()
                        .setSubject(target.subject())
                        .setPermanent(permanent);
        return (target.version() == 0 ? request.setAll(true) : request.setVersion(target.version()))
                .build();
    }

    public static SchemaDefinition fromProto(Schema proto) {
        SchemaDefinition definition = fromResponse(proto);
        requireKnown(definition.type());
        return definition;
    }

    public static SchemaDefinition fromResponse(Schema proto) {
        return new SchemaDefinition(
                type(proto.getType()),
                proto.getText(),
                proto.getReferencesList().stream()
                        .map(one ->
                                new SchemaReference(
                                        one.getName(), one.getSubject(), one.getVersion()))
                        .toList(),
                proto.getMetadata(),
                proto.getRuleSet());
    }

    public static NewSchema fromProto(SchemaSubmission proto) {
        return new NewSchema(
                proto.getSubject(),
                fromProto(proto.getDefinition()),
                proto.getNormalize(),
                proto.getId(),
                proto.getVersion());
    }

    public static SchemaVersion fromProto(RegisteredSchema proto) {
        return new SchemaVersion(
                proto.getSubject(),
                proto.getVersion(),
                proto.getId(),
                fromResponse(proto.getDefinition()),
                !recordFromResponse(proto).isLive());
    }

    public static SubjectSummary fromProto(SchemaSubject proto) {
        return new SubjectSummary(
                proto.getSubject(),
                proto.getVersion(),
                proto.getId(),
                type(proto.getType()),
                proto.getDeleted());
    }

    public static SubjectConfig fromProto(SchemaConfig proto) {
        SubjectConfig config = fromResponse(proto);
        config.compatibility().ifPresent(KnownValues::requireKnown);
        config.mode().ifPresent(KnownValues::requireKnown);
        return config;
    }

    public static SubjectConfig fromResponse(SchemaConfig proto) {
        return new SubjectConfig(
                constant(Compatibility.UNKNOWN, LEVEL, proto.getCompatibility()),
                proto.hasNormalize() ? Optional.of(proto.getNormalize()) : Optional.empty(),
                constant(RegistryMode.UNKNOWN, MODE, proto.getMode()));
    }

    public static SubjectConfigChange fromProto(AlterSchemaConfigRequest proto) {
        return new SubjectConfigChange(
                proto.getSubject(),
                fromProto(proto.getSet()),
                proto.getClearRules(),
                proto.getClearMode(),
                proto.getForce());
    }

    /** The settings as they were before a change. */
    public static ConfigView fromProto(AlterSchemaConfigResponse proto) {
        return new ConfigView(
                fromResponse(proto.getPreviousOwn()), fromResponse(proto.getPreviousEffective()));
    }

    /** A version without its definition. */
    public static VersionRecord record(RegisteredSchema proto) {
        VersionRecord version = recordFromResponse(proto);
        requireKnown(version.state());
        return version;
    }

    public static VersionRecord recordFromResponse(RegisteredSchema proto) {
        return new VersionRecord(
                proto.getSubject(),
                proto.getVersion(),
                proto.getId(),
                constant(VersionState.UNKNOWN, STATE, proto.getState()).orElse(VersionState.LIVE));
    }

    private static SchemaType type(SchemaFormat proto) {
        return constant(SchemaType.UNKNOWN, TYPE, proto).orElse(SchemaType.AVRO);
    }

    private static <E extends Enum<E>> Optional<E> constant(
            E unknown, String prefix, Enum<?> proto) {
        if (!proto.name().startsWith(prefix)) {
            return Optional.of(unknown);
        }
        String name = proto.name().substring(prefix.length());
        return name.equals("UNSPECIFIED")
                ? Optional.empty()
                : Optional.of(Enum.valueOf(unknown.getDeclaringClass(), name));
    }

    public static SchemaTextForm toProto(TextForm form) {
        return switch (form) {
            case STORED -> SchemaTextForm.SCHEMA_TEXT_FORM_UNSPECIFIED;
            case RESOLVED -> SchemaTextForm.SCHEMA_TEXT_FORM_RESOLVED;
            case SERIALIZED -> SchemaTextForm.SCHEMA_TEXT_FORM_SERIALIZED;
        };
    }

    public static TextForm fromProto(SchemaTextForm form) {
        return switch (form) {
            case SCHEMA_TEXT_FORM_UNSPECIFIED -> TextForm.STORED;
            case SCHEMA_TEXT_FORM_RESOLVED -> TextForm.RESOLVED;
            case SCHEMA_TEXT_FORM_SERIALIZED -> TextForm.SERIALIZED;
            case UNRECOGNIZED ->
                    throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "This node does not know the requested form of the schema.");
        };
    }
}
