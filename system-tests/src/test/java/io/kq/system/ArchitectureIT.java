package io.kq.system;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The arrows of docs/ARCHITECTURE.md, held over the class files of all modules. */
class ArchitectureIT {

    /** Shared with the other tests of the code, because the import takes seconds. */
    static final JavaClasses KQ =
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    // That option knows only directories, not the fixtures of another module.
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .withImportOption(location -> !location.contains("/io/kq/kafka/shaded/"))
                    .importPackages("io.kq");

    private static final String[] GENERATED = {"io.kq.v1..", "io.kq.internal.."};

    @Test
    void allModulesAreSeen() {
        assertThat(KQ.size()).isGreaterThan(100);
        for (String room :
                List.of(
                        "runtime",
                        "protocol",
                        "log",
                        "metadata",
                        "broker",
                        "client",
                        "cli",
                        "remote")) {
            assertThat(KQ.stream().anyMatch(c -> c.getPackageName().startsWith("io.kq." + room)))
                    .as("classes of io.kq." + room)
                    .isTrue();
        }
    }

    @Test
    void modulesImportOnlyWhatTheyMay() {
        mayOnlyUse("io.kq.runtime..");
        mayOnlyUse("io.kq.embedded..");
        mayOnlyUse("io.kq.protocol..", "io.kq.runtime..");
        mayOnlyUse("io.kq.log..", "io.kq.protocol..", "io.kq.runtime..");
        mayOnlyUse("io.kq.remote..", "io.kq.log.remote", "io.kq.runtime..");
        mayOnlyUse("io.kq.metadata..", "io.kq.protocol..", "io.kq.runtime..");
        mayOnlyUse("io.kq.schema..", "io.kq.protocol..", "io.kq.runtime..");
        mayOnlyUse("io.kq.serde..", "io.kq.client..", "io.kq.schema..", "io.kq.protocol..");
        mayOnlyUse(
                "io.kq.broker..",
                "io.kq.schema..",
                "io.kq.kafka.shaded..",
                "io.kq.log..",
                "io.kq.metadata..",
                "io.kq.protocol..",
                "io.kq.runtime..");
        mayOnlyUse(
                "io.kq.mirror..",
                "io.kq.broker..",
                "io.kq.client..",
                "io.kq.schema",
                "io.kq.schema.copy..",
                "io.kq.log..",
                "io.kq.metadata..",
                "io.kq.protocol..",
                "io.kq.runtime..");
        mayOnlyUse("io.kq.client..", "io.kq.protocol..", "io.kq.runtime..");
        mayOnlyUse(
                "io.kq.cli..",
                "io.kq.schema..",
                "io.kq.serde..",
                "io.kq.client..",
                "io.kq.protocol..",
                "io.kq.runtime..",
                "io.kq.log..");
    }

    /** The host reaches the whole node, so a feature's parts are given only what they use. */
    @Test
    void onlyEntryClassesOfFeaturesNameTheHost() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.kq.broker")
                .and()
                .haveNameNotMatching(".*Feature(Host|Plugin)?")
                .should()
                .dependOnClassesThat()
                .haveSimpleName("FeatureHost")
                .check(KQ);
    }

    private static void mayOnlyUse(String module, String... allowed) {
        String[] all = new String[allowed.length + 3];
        all[0] = module;
        all[1] = GENERATED[0];
        all[2] = GENERATED[1];
        System.arraycopy(allowed, 0, all, 3, allowed.length);
        noClasses()
                .that()
                .resideInAPackage(module)
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("io.kq..").and(not(resideInAnyPackage(all))))
                .allowEmptyShould(true)
                .check(KQ);
    }

    /** A package that is not named here belongs to the rules, so new ones are checked too. */
    @Test
    void theLayersOfTheNodeDependOnlyOnLowerOnes() {
        DescribedPredicate<JavaClass> dataPlane =
                brokerPackages(
                        "capacity compaction fetch partition replication share statelog stream"
                                + " scrub tiering");
        DescribedPredicate<JavaClass> listeners =
                brokerPackages("admin console history kafka rest rpc");
        DescribedPredicate<JavaClass> features = brokerPackages("feature");
        DescribedPredicate<JavaClass> wiring =
                brokerPackages("logging paging").or(resideInAnyPackage("io.kq.broker"));
        DescribedPredicate<JavaClass> rules =
                resideInAnyPackage("io.kq.broker..")
                        .and(not(dataPlane.or(listeners).or(features).or(wiring)));

        DescribedPredicate<JavaClass> above = wiring;
        for (DescribedPredicate<JavaClass> layer : List.of(features, listeners, rules, dataPlane)) {
            noClasses().that(layer).should().dependOnClassesThat(above).check(KQ);
            above = above.or(layer);
        }
    }

    /** Everything else is given what it needs, and cannot reach through the composition root. */
    @Test
    void onlyTheNodeNamesItsServices() {
        noClasses()
                .that()
                .haveNameNotMatching("io\\.kq\\.broker\\.Node(Services.*)?")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.kq\\.broker\\.NodeServices.*")
                .check(KQ);
    }

    private static DescribedPredicate<JavaClass> brokerPackages(String names) {
        return resideInAnyPackage(
                Stream.of(names.split(" "))
                        .map(name -> "io.kq.broker." + name + "..")
                        .toArray(String[]::new));
    }

    @Test
    void onlyInspectionTouchesTheLogStoreFromTheCommandLine() {
        noClasses()
                .that()
                .resideInAPackage("io.kq.cli..")
                .and()
                .resideOutsideOfPackage("io.kq.cli.inspect..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.kq.log..")
                .allowEmptyShould(true)
                .check(KQ);
    }

    @Test
    void librariesStayInTheRoomsThatHaveTheirPassport() {
        passport("org.apache.ratis..", "io.kq.metadata.raft..");
        passport("org.rocksdb..", "io.kq.log.index..");
        passport("org.yaml..", "io.kq.broker.compose..");
        passport("software.amazon..", "io.kq.remote.s3..");
        passport("io.grpc..", "io.kq..rpc..", "io.kq.v1..", "io.kq.internal..");
        passport(
                "io.netty..",
                "io.kq..rpc..",
                "io.kq.broker.net..",
                "io.kq.broker.kafka.codec..",
                "io.kq.broker.kafka.connection..");
        passport("io.kq.kafka.shaded..", "io.kq.broker.kafka..");
        passport(
                "org.apache.kafka..",
                "io.kq.mirror.source..",
                "io.kq.system..",
                "io.kq.examples..",
                "io.kq.embedded.spring..");
        passport("java.nio.channels..", "io.kq.log.io..", "io.kq.runtime.io..");
        passport("info.picocli..", "io.kq.cli..");
        passport("picocli..", "io.kq.cli..");
        passport("org.apache.avro..", "io.kq.schema.avro..", "io.kq.serde..");
        passport("org.springframework..", "io.kq.embedded.spring..");
        passport("io.kq.embedded.spring..", "io.kq.embedded.spring..");
        passport("com.squareup..", "io.kq.schema.protobuf..");
        passport("com.networknt..", "io.kq.schema.json..");
        passport("com.fasterxml..", "io.kq.schema..");
        passport(
                "com.google.protobuf..",
                "io.kq.schema.protobuf..",
                "io.kq.serde..",
                "io.kq.protocol..",
                "io.kq..rpc..",
                "io.kq..codec..",
                "io.kq.v1..",
                "io.kq.internal..");
        passport(
                "io.kq.v1..",
                "io.kq.protocol..",
                "io.kq..rpc..",
                "io.kq..codec..",
                "io.kq.v1..",
                "io.kq.internal..");
        passport(
                "io.kq.internal..",
                "io.kq.protocol..",
                "io.kq..rpc..",
                "io.kq..codec..",
                "io.kq.internal..");
    }

    private static void passport(String library, String... rooms) {
        noClasses()
                .that()
                .resideOutsideOfPackages(rooms)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .as("only " + String.join(", ", rooms) + " may use " + library)
                .allowEmptyShould(true)
                .check(KQ);
    }

    @Test
    void timeThreadsAndChanceComeFromTheRuntime() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.kq.runtime..", "io.kq.v1..", "io.kq.internal..")
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Thread.class, "sleep", long.class)
                .orShould()
                .callConstructor(Thread.class, Runnable.class)
                .orShould()
                .callConstructor(Thread.class, Runnable.class, String.class)
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.Random")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.concurrent.Executors")
                .check(KQ);
    }

    @Test
    void onlyTheMemoryPlanReadsTheHeapSize() {
        noClasses()
                .that()
                .doNotHaveSimpleName("MemoryPlan")
                .should()
                .callMethod(Runtime.class, "maxMemory")
                .check(KQ);
    }

    @Test
    void decidedFactsAndImagesArePure() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.kq.metadata.record..",
                        "io.kq.metadata.image..",
                        "io.kq.metadata.placement..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.io..",
                        "java.nio..",
                        "java.util.concurrent..",
                        "org.slf4j..",
                        "io.kq.runtime.io..")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("io.kq.runtime.Clock")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("io.kq.runtime.RandomSource")
                .check(KQ);
    }

    /** Time and chance come to them as arguments; threads, files and logs not at all. */
    @Test
    void decisionsArePure() {
        noClasses()
                .that()
                .resideInAnyPackage("io.kq.metadata.decision..", "io.kq..core..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.io..",
                        "java.nio..",
                        "java.util.concurrent..",
                        "org.slf4j..",
                        "io.kq.runtime.io..")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("io.kq.runtime.Clock")
                .check(KQ);
    }

    @Test
    void noCyclesBetweenPackages() {
        slices().matching("io.kq.(**)").should().beFreeOfCycles().check(KQ.that(handWritten()));
    }

    private static DescribedPredicate<JavaClass> handWritten() {
        return not(resideInAnyPackage(GENERATED)).as("hand-written");
    }

    @Test
    void classesDoNotInheritFromEachOther() {
        classes()
                .that(handWritten())
                .should(
                        new ArchCondition<>("extend no class of kq") {
                            @Override
                            public void check(JavaClass item, ConditionEvents events) {
                                item.getRawSuperclass()
                                        .filter(s -> s.getPackageName().startsWith("io.kq"))
                                        .filter(handWritten())
                                        .filter(s -> !s.isEnum())
                                        .ifPresent(s ->
                                                events.add(
                                                        SimpleConditionEvent.violated(
                                                                item,
                                                                item.getName()
                                                                        + " extends "
                                                                        + s.getName())));
                            }
                        })
                .check(KQ);
    }

    @Test
    void namesSayARole() {
        Pattern banned =
                Pattern.compile("(Manager|Util|Utils|Helper|Impl|Common|Misc|Data)(?![a-z])");
        Set<String> found = new TreeSet<>();
        for (JavaClass type : KQ.that(handWritten())) {
            if (banned.matcher(type.getSimpleName()).find()) {
                found.add(type.getName());
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void staticStateIsConstant() {
        Set<String> found = new TreeSet<>();
        for (JavaClass type : KQ.that(handWritten())) {
            type.getFields().stream()
                    .filter(f -> f.getModifiers().contains(JavaModifier.STATIC))
                    .filter(f -> !f.getModifiers().contains(JavaModifier.FINAL))
                    .forEach(f -> found.add(f.getFullName()));
        }
        assertThat(found).isEmpty();
    }
}
