package io.kq.broker.schema.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.VersionState;
import io.kq.runtime.RandomSource;
import io.kq.schema.protobuf.ProtobufSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RegistryDecisionsTest {

    private Snapshot snapshot = Snapshot.empty(HeapBudget.unlimited());
    private final Map<String, RegistryRecord> compacted = new LinkedHashMap<>();

    private static NewSchema avro(String subject, String text, SchemaReference... references) {
        return NewSchema.of(
                subject,
                SchemaDefinition.of(SchemaType.AVRO, text.replace('\'', '"'))
                        .withReferences(List.of(references)));
    }

    private static NewSchema imported(String subject, String text, int id, int version) {
        return new NewSchema(subject, avro(subject, text).definition(), false, id, version);
    }

    @CanIgnoreReturnValue
    private <R> R commit(Decision<R> decision) {
        snapshot = snapshot.apply(decision.records());
        decision.records().forEach(record -> compacted.put(record.key(), record));
        return decision.reply();
    }

    @CanIgnoreReturnValue
    private SchemaVersion register(NewSchema schema) {
        return commit(Registrations.register(snapshot, schema));
    }

    @CanIgnoreReturnValue
    private List<Integer> delete(String subject, int version, boolean permanent) {
        return commit(Deletions.delete(snapshot, new SubjectVersion(subject, version), permanent));
    }

    private void set(String subject, SubjectConfig config) {
        commit(ConfigRules.alter(snapshot.state(), SubjectConfigChange.set(subject, config)));
    }

    private static void assertFails(RegistryError error, Runnable action) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejection -> assertThat(RegistryError.of(rejection)).contains(error));
    }

    @Test
    void equalSchemasShareAnIdAndRepeatingChangesNothing() {
        assertThat(register(avro("a", "'int'")))
                .extracting(SchemaVersion::id, SchemaVersion::version)
                .containsExactly(1, 1);
        assertThat(register(avro("a", "'long'")))
                .extracting(SchemaVersion::id, SchemaVersion::version)
                .containsExactly(2, 2);
        assertThat(register(avro("b", "{'type':'long'}")))
                .extracting(SchemaVersion::id, SchemaVersion::version)
                .containsExactly(2, 1);
        assertThat(Registrations.register(snapshot, avro("a", " 'int' ")).records()).isEmpty();
    }

    @Test
    void theFingerprintIsStable() {
        assertThat(avro("a", "'int'").definition().fingerprint())
                .hasToString("090873d7-7b21-ea27-02a3-c9c5d92a744a");
    }

    @Test
    void aSubjectsLevelOverridesTheGlobalOneUntilTheSubjectIsDeleted() {
        register(avro("a", "'long'"));
        assertFails(RegistryError.INCOMPATIBLE_SCHEMA, () -> register(avro("a", "'int'")));
        set("a", SubjectConfig.of(Compatibility.FORWARD));
        assertThat(register(avro("a", "'int'")).version()).isEqualTo(2);
        assertThat(delete("a", 0, false)).containsExactly(1, 2);
        assertThat(snapshot.state().config("a").own()).isEqualTo(SubjectConfig.NONE);
        assertThat(register(avro("a", "'string'")).version()).isEqualTo(3);
    }

    @Test
    void anIdIsNotReusedAfterAPermanentDelete() {
        register(avro("a", "'int'"));
        assertFails(RegistryError.SUBJECT_NOT_SOFT_DELETED, () -> delete("a", 0, true));
        delete("a", 1, false);
        assertThat(snapshot.state().definition(1)).isPresent();
        assertFails(RegistryError.VERSION_SOFT_DELETED, () -> delete("a", 1, false));
        delete("a", 1, true);
        snapshot = Snapshot.empty(HeapBudget.unlimited()).apply(List.copyOf(compacted.values()));
        assertThat(snapshot.state().definition(1)).isEmpty();
        assertThat(register(avro("a", "'long'")))
                .extracting(SchemaVersion::id, SchemaVersion::version)
                .containsExactly(2, 1);
        set("b", SubjectConfig.of(RegistryMode.IMPORT));
        assertFails(
                RegistryError.OPERATION_NOT_PERMITTED,
                () -> register(imported("b", "'string'", 1, 1)));
        assertThat(register(imported("b", "'int'", 1, 1)).id()).isEqualTo(1);
    }

    @Test
    void aSchemaStaysWhileAnotherSubjectHasIt() {
        register(avro("a", "'int'"));
        register(avro("b", "'int'"));
        delete("a", 0, false);
        delete("a", 0, true);
        assertThat(snapshot.state().definition(1)).isPresent();
    }

    @Test
    void aReferencedVersionOutlivesItsReferrers() {
        register(avro("inner", "{'type':'fixed','name':'F','size':1}"));
        SchemaVersion outer =
                register(
                        avro(
                                "outer",
                                "['F']",
                                new SchemaReference("F", "inner", SubjectVersion.LATEST)));
        assertThat(outer.definition().references())
                .containsExactly(new SchemaReference("F", "inner", 1));
        assertFails(RegistryError.REFERENCE_EXISTS, () -> delete("inner", 0, false));
        delete("outer", 0, false);
        delete("inner", 0, false);
        assertFails(
                RegistryError.INVALID_SCHEMA,
                () ->
                        register(
                                avro(
                                        "other",
                                        "['F','null']",
                                        new SchemaReference("F", "inner", 1))));
        assertFails(RegistryError.REFERENCE_EXISTS, () -> delete("inner", 0, true));
        delete("outer", 0, true);
        assertThat(delete("inner", 0, true)).containsExactly(1);
    }

    @Test
    void aSchemaCannotReferenceItself() {
        assertFails(
                RegistryError.INVALID_SCHEMA,
                () -> register(avro("a", "'int'", new SchemaReference("a", "a", 1))));
    }

    @Test
    void anImportKeepsIdsAndSkipsTheChecks() {
        assertFails(
                RegistryError.OPERATION_NOT_PERMITTED,
                () -> register(imported("a", "'int'", 70, 4)));
        set(SubjectConfig.GLOBAL, SubjectConfig.of(RegistryMode.IMPORT));
        assertThat(register(imported("a", "'int'", 70, 4)))
                .extracting(SchemaVersion::id, SchemaVersion::version)
                .containsExactly(70, 4);
        assertThat(register(imported("a", "'string'", 9, 5)).id()).isEqualTo(9);
        assertFails(
                RegistryError.ID_DOES_NOT_MATCH, () -> register(imported("a", "'null'", 10, 5)));
        assertFails(RegistryError.OPERATION_NOT_PERMITTED, () -> register(avro("b", "'null'")));
        set(SubjectConfig.GLOBAL, SubjectConfig.of(RegistryMode.READWRITE));
        assertThat(register(avro("b", "'null'")).id()).isEqualTo(71);
        assertFails(
                RegistryError.OPERATION_NOT_PERMITTED,
                () -> set("a", SubjectConfig.of(RegistryMode.IMPORT)));
    }

    @Test
    void aReadOnlyRegistryStillAnswersForKnownSchemas() {
        register(avro("a", "'int'"));
        set("b", SubjectConfig.of(RegistryMode.READWRITE));
        set(SubjectConfig.GLOBAL, SubjectConfig.of(RegistryMode.READONLY));
        assertThat(register(avro("a", "'int'")).id()).isEqualTo(1);
        assertFails(RegistryError.OPERATION_NOT_PERMITTED, () -> register(avro("a", "'long'")));
        assertFails(RegistryError.OPERATION_NOT_PERMITTED, () -> delete("a", 0, false));
        assertThat(register(avro("b", "'long'")).id()).isEqualTo(2);
        set(SubjectConfig.GLOBAL, SubjectConfig.of(RegistryMode.READONLY_OVERRIDE));
        assertFails(RegistryError.OPERATION_NOT_PERMITTED, () -> register(avro("b", "'double'")));
    }

    @Test
    void aProducerCannotDropASubjectsRules() {
        register(
                NewSchema.of(
                        "a",
                        new SchemaDefinition(
                                SchemaType.AVRO,
                                "\"int\"",
                                List.of(),
                                "",
                                "{\"enableAt\": \"ALL\"}")));
        assertThat(register(avro("a", "'int'")).version()).isEqualTo(1);
        assertThat(register(avro("a", "'long'")).definition().ruleSet())
                .isEqualTo("{\"enableAt\":\"ALL\"}");
    }

    private static NewSchema described(String subject, String text, String metadata) {
        return NewSchema.of(
                subject,
                new SchemaDefinition(
                        SchemaType.AVRO, text, List.of(), metadata.replace('\'', '"'), ""));
    }

    /** Adds a first version as a release stored it. */
    private void store(int id, NewSchema schema) {
        snapshot =
                snapshot.apply(
                        List.of(
                                RegistryRecord.IdRecord.of(id, schema.definition()),
                                new RegistryRecord.VersionRecord(
                                        schema.subject(), 1, id, VersionState.LIVE)));
    }

    @Test
    void metadataIsComparedByMeaning() {
        String plain = "{'sensitive':['a','b']}";
        String verbose = "{'properties':{},'sensitive':['b','a'],'tags':null}";
        store(7, described("old", "\"int\"", verbose));
        assertThat(register(described("old", "\"int\"", verbose)).id()).isEqualTo(7);
        assertThat(register(described("old", "\"int\"", plain)).id()).isEqualTo(7);
        assertThat(register(described("a", "\"long\"", plain)).id())
                .isEqualTo(register(described("b", "\"long\"", verbose)).id());
        assertThat(register(described("a", "\"long\"", "{'sensitive':['a']}")).version())
                .isEqualTo(2);
    }

    @Test
    void metadataAloneIsAddedToTheLatestSchema() {
        NewSchema owner = described("a", "", "{'properties':{'owner':'shop'}}");
        assertFails(RegistryError.INVALID_SCHEMA, () -> register(owner));
        register(proto("a", "message M {}"));
        SchemaVersion second = register(owner);
        assertThat(second.version()).isEqualTo(2);
        assertThat(second.definition().text()).isEqualTo("message M {}\n");
        assertThat(second.definition().metadata()).contains("shop");
        assertThat(register(owner)).isEqualTo(second);
    }

    @Test
    void aSubjectThatBreaksTheRulesForNamesCanEvolve() {
        String text = "{'type':'record','name':'Row','namespace':'host-1.db','fields':[%s]}";
        String next = text.formatted("{'name':'n','type':'int','default':0}");
        store(1, avro("old", text.formatted("")));
        assertFails(RegistryError.INVALID_SCHEMA, () -> register(avro("new", next)));
        assertThat(register(avro("old", next)).version()).isEqualTo(2);
        assertThat(register(avro("new", next)).id()).isEqualTo(2);
    }

    private static NewSchema proto(String subject, String text) {
        return NewSchema.of(subject, SchemaDefinition.of(SchemaType.PROTOBUF, text));
    }

    @Test
    void aDescriptorAddsNoVersionToItsFile() {
        String text =
                "import 'confluent/meta.proto'; message M { map<string, N> m = 1"
                        + " [(confluent.field_meta).doc = 'd']; message N {} message O {} }";
        SchemaVersion file = register(proto("a", text));
        NewSchema descriptor =
                proto("a", ((ProtobufSchema) snapshot.parsed(file.id())).serializedText());
        assertThat(register(descriptor)).isEqualTo(file);
        assertThat(register(descriptor.normalized())).isEqualTo(file);
        assertThat(Registrations.lookup(snapshot, descriptor, false)).isEqualTo(file);
        assertThat(register(proto("a", text.replace("'d'", "'e'"))).version()).isEqualTo(2);
    }

    @Test
    void protobufFilesOfVersion020AreStillFound() {
        store(1, proto("map", "message M {\n  map<int32, N> m = 1;\n\n  message N {}\n}\n"));
        assertThat(register(proto("map", "message M { message N {} map<int32, N> m = 1; }")).id())
                .isEqualTo(1);
        String text = "message M {\n  optional string s = 1 [default = \"%s\"];\n}\n";
        store(2, proto("escapes", text.formatted("Ã¯ u00a3")));
        NewSchema escaped = proto("escapes", text.formatted("\\303\\257 \\u00a3"));
        assertThat(Registrations.lookup(snapshot, escaped, false).id()).isEqualTo(2);
    }

    @Test
    void avroDefaultsAreCheckedOnlyWithNormalization() {
        NewSchema sloppy =
                avro(
                        "a",
                        "{'type':'record','name':'A','fields':[{'name':'n','type':'string','default':null}]}");
        assertThatThrownBy(() -> register(new NewSchema("a", sloppy.definition(), true, 0, 0)))
                .hasMessageContaining("Invalid default");
        assertThat(register(sloppy).definition()).isEqualTo(sloppy.definition());
    }

    @Test
    void aRestoreAddsOnlyWhatWasLostAndSkipsIds() {
        register(avro("a", "'int'"));
        List<RegistryRecord> backup = List.copyOf(compacted.values());
        delete("a", 0, false);
        delete("a", 0, true);
        assertThat(Restoration.missing(snapshot.state(), backup)).isEmpty();
        snapshot =
                Snapshot.empty(HeapBudget.unlimited())
                        .apply(Restoration.missing(RegistryState.EMPTY, backup));
        assertThat(Restoration.missing(snapshot.state(), backup)).isEmpty();
        assertThat(Registrations.lookup(snapshot, avro("a", "'int'"), false).id()).isEqualTo(1);
        assertThat(register(avro("a", "'long'")).id()).isEqualTo(Restoration.IDS_SKIPPED + 2);
    }

    @Test
    void idsAreSkippedOnceAfterAnUncleanElectionOrOnAnEmptiedLog() {
        assertThat(Restoration.followsLoss(-1, 0, 0)).as("a new topic").isFalse();
        assertThat(Restoration.followsLoss(-1, 2, 0)).as("an empty disk").isTrue();
        assertThat(Restoration.followsLoss(0, 7, 0)).as("clean elections").isFalse();
        assertThat(Restoration.followsLoss(3, 5, 5)).as("an unclean election").isTrue();
        assertThat(Restoration.followsLoss(3, 7, 5)).as("clean ones after it").isTrue();
        assertThat(Restoration.followsLoss(5, 7, 5)).as("skipped already").isFalse();
        assertThat(Restoration.skip(Integer.MAX_VALUE)).isEmpty();
    }

    @Test
    void aPreparedRegistrationDecidesLikeOneThatIsCheckedAtItsTurn() {
        int shortcuts = 0;
        for (long seed = 0; seed < 100; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            snapshot = Snapshot.empty(HeapBudget.unlimited());
            for (int step = 0; step < 30; step++) {
                NewSchema schema = anySchema(random);
                Object prepared = outcome(() -> PreparedRegistration.of(snapshot, schema));
                Object _ = outcome(() -> changeAnything(random));
                if (prepared instanceof PreparedRegistration early) {
                    Object expected = outcome(() -> Registrations.register(snapshot, schema));
                    assertThat(outcome(() -> early.decide(snapshot)))
                            .as("seed %d", seed)
                            .isEqualTo(expected);
                    // Without memory to parse, only the shortcut can succeed.
                    Snapshot starved =
                            new Snapshot(
                                    snapshot.state(), snapshot.cache(), new HeapBudget(0), false);
                    shortcuts += outcome(() -> early.decide(starved)).equals(expected) ? 1 : 0;
                }
            }
        }
        assertThat(shortcuts).isGreaterThan(100);
    }

    private static Object outcome(Supplier<Object> decision) {
        try {
            return decision.get();
        } catch (RejectedException rejection) {
            return String.valueOf(rejection.getMessage());
        }
    }

    private static NewSchema anySchema(RandomSource random) {
        String subject = "s" + random.nextInt(3);
        String text = List.of("'int'", "'long'", "'double'", "'string'").get(random.nextInt(4));
        int version = random.nextInt(2) == 0 ? 1 : SubjectVersion.LATEST;
        return random.nextInt(3) == 0
                ? avro(subject, text, new SchemaReference("r", "s" + random.nextInt(3), version))
                : avro(subject, text);
    }

    private Object changeAnything(RandomSource random) {
        String subject = "s" + random.nextInt(3);
        List<Compatibility> levels = KnownValues.of(Compatibility.class);
        Compatibility level = levels.get(random.nextInt(levels.size()));
        return switch (random.nextInt(4)) {
            case 0 -> delete(subject, random.nextInt(3), random.nextInt(2) == 0);
            case 1 ->
                    commit(
                            ConfigRules.alter(
                                    snapshot.state(),
                                    SubjectConfigChange.set(
                                            random.nextInt(2) == 0 ? subject : SubjectConfig.GLOBAL,
                                            SubjectConfig.of(level))));
            default -> register(anySchema(random));
        };
    }

    @Test
    void parsingIsChargedToTheNodesBudgetAndReleased() {
        HeapBudget budget = new HeapBudget(1 << 20);
        snapshot = Snapshot.empty(budget);
        register(avro("a", "'int'"));
        register(avro("a", "'long'"));
        String dense = "{'x':[" + "{},".repeat(30_000) + "{}],'type':'int'}";
        NewSchema schema = avro("a", dense);
        for (Runnable request :
                List.<Runnable>of(
                        () -> register(schema),
                        () -> Registrations.lookup(snapshot, schema, false),
                        () -> Registrations.check(snapshot, schema, 0))) {
            assertThatThrownBy(request::run).hasMessageContaining("KQ_HEAP_OPTS");
        }
        assertThat(budget.usedBytes()).isZero();
    }

    private long sizeOfText(String text) {
        SchemaDefinition definition = SchemaDefinition.of(SchemaType.AVRO, text);
        return RegistryState.EMPTY
                .apply(List.of(RegistryRecord.IdRecord.of(1, definition)))
                .sizeBytes();
    }

    @Test
    void theSizeIsTheHeapThatATextTakes() {
        long overhead = sizeOfText("");
        assertThat(sizeOfText("é".repeat(200_000)) - overhead).isEqualTo(200_000);
        assertThat(sizeOfText("’" + "x".repeat(199_999)) - overhead).isEqualTo(400_000);
        assertThat(sizeOfText("x".repeat(600_000))).isBetween(1L << 20, (1L << 20) + overhead);
    }
}
