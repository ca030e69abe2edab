package io.kq.mirror.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MirrorOperation;
import io.kq.mirror.source.AccessSettings;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mirror gives its copies the source's access, and changes no other. */
class MirrorAccessTest extends AccessFixture {

    @Test
    void patternsThatReachThisClustersTopicsApplyOnlyToTheCopies() {
        west.createTopic("orders-payroll", Map.of());
        add(local, "acl ALLOW User:hr READ orders-payroll");
        add(source, AUDIT, "acl DENY User:hr READ orders*");

        assertThat(create(MirrorSelection.ALL).warnings())
                .anyMatch(line -> line.contains("own topic 'orders-payroll'"));

        assertThat(localEntries())
                .containsExactlyInAnyOrder(
                        "acl ALLOW User:hr READ orders-payroll",
                        "acl ALLOW User:audit READ orders",
                        "acl DENY User:hr READ orders");
        assertThat(mirror.verify().differences()).isEmpty();
        assertThat(health()).isEmpty();

        east.createTopic("returns", Map.of());
        mirror.sync();
        assertThat(allows("audit", "returns")).isTrue();
        remove(source, AUDIT);
        mirror.sync();
        assertThat(localEntries()).noneMatch(key -> key.contains("audit"));
    }

    @Test
    void aFilteredMirrorCopiesOnlyWhatItsApplicationsNeed() {
        east.groups().commit("reports", new TopicPartition("orders", 0), 0, "", false);
        List<String> needed =
                List.of(
                        "acl ALLOW User:shop WRITE orders",
                        "acl ALLOW User:shop READ GROUP:shop",
                        "acl ALLOW User:shop WRITE TRANSACTIONAL_ID:shop-*",
                        "password shop",
                        "quota shop");
        needed.forEach(key -> add(source, key));
        add(source, AUDIT, "acl ALLOW User:audit READ GROUP:*", "quota ", "password ops");
        add(source, "acl ALLOW User:ops ALTER CLUSTER:kafka-cluster", "acl DENY User:* READ pay*");

        create(ORDERS);
        syncFully();
        west.createTopic("payroll", Map.of());

        assertThat(localEntries())
                .containsAll(needed)
                .contains(
                        "acl ALLOW User:audit READ orders",
                        "acl ALLOW User:audit READ GROUP:reports")
                .hasSize(needed.size() + 2);
        assertThat(mirror.verify().differences())
                .singleElement()
                .asString()
                .contains("User:audit may READ GROUP", "on the source, but not here");
    }

    @Test
    void aWholeClusterArrivesOnAnEmptyOneAsItIs() {
        List<String> all =
                List.of(
                        AUDIT,
                        "acl DENY User:* READ pay*",
                        "acl ALLOW Group:staff ALTER CLUSTER:kafka-cluster",
                        "acl ALLOW User:shop WRITE TRANSACTIONAL_ID:*",
                        "member ops",
                        "password ops",
                        "quota ");
        all.forEach(key -> add(source, key));

        create(MirrorSelection.ALL);

        assertThat(health()).isEmpty();
        assertThat(mirror.promote(true).differences()).isEmpty();
        mirror.run(new MirrorCommand.Delete(true));
        assertThat(localEntries()).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void aCopiedPatternIsNarrowedWhenATopicIsCreatedUnderIt() {
        add(source, AUDIT, "acl DENY User:hr READ *");
        create(MirrorSelection.ALL);
        west.createTopic("payroll", Map.of());

        assertThat(allows("audit", "payroll")).as("before any sync").isFalse();
        assertThat(allows("audit", "orders")).isTrue();
        mirror.sync();
        assertThat(localEntries())
                .containsExactly(
                        "acl ALLOW User:audit READ orders", "acl DENY User:hr READ orders");
        assertThat(health()).isEmpty();
        remove(source, AUDIT);
        mirror.sync();
        assertThat(allows("audit", "orders")).isFalse();
    }

    @Test
    void aCopiedGrantDoesNotCoverTheCopyOfAnotherSource() {
        add(source, AUDIT);
        create(MirrorSelection.ALL);
        SimulatedCluster north = new SimulatedCluster("north", clock, RandomSource.seeded(3));
        north.createTopic("payroll", Map.of());

        new SimulatedMirror("other", north, west)
                .run(
                        new MirrorCommand.Create(
                                MirrorSelection.ofTopics("payroll"),
                                false,
                                true,
                                false,
                                List.of("access")));

        assertThat(west.topic("payroll").isReadOnly()).isTrue();
        assertThat(allows("audit", "payroll")).isFalse();
    }

    @Test
    void aGrantIsNotCopiedOverATopicThatIsCreatedDuringTheSync() {
        create(MirrorSelection.ALL);
        add(source, AUDIT);
        west.beforeNext(
                MetadataOperation.CreateAcls.class, () -> west.createTopic("payroll", Map.of()));

        mirror.sync();

        assertThat(allows("audit", "payroll")).isFalse();
        assertThat(health()).isEmpty();
        assertThat(allows("audit", "orders")).isTrue();
    }

    @Test
    void aCopyDoesNotLoseItsLastAclToATopicThatIsCreatedDuringTheSync() {
        allowIfNoAcl();
        add(source, AUDIT);
        create(MirrorSelection.ALL);
        east.createTopic("returns", Map.of());
        west.beforeNext(
                MirrorOperation.CreateCopy.class, () -> west.createTopic("payroll", Map.of()));

        mirror.sync();
        assertThat(west.image().topics()).containsKeys("payroll", "returns");
        assertThat(localEntries())
                .as("without an ACL, everybody could read it")
                .contains("acl ALLOW User:audit READ returns");
    }

    @Test
    void afterAStagedCutoverOnlyTheMovedUsersKeepALaterTopic() {
        east.createTopic("payroll", Map.of());
        add(source, "acl ALLOW User:hr READ payroll", "acl ALLOW User:hr READ new-*");
        add(source, "acl ALLOW User:shop READ orders", "acl ALLOW User:shop READ new-*");
        create(MirrorSelection.ALL);
        mirror.run(new MirrorCommand.Promote(List.of("payroll"), false, Duration.ofSeconds(5)));

        west.createTopic("new-changelog", Map.of());

        assertThat(allows("hr", "new-changelog")).isTrue();
        assertThat(allows("shop", "new-changelog")).isFalse();
    }

    private void allowIfNoAcl() {
        Optional<Boolean> on = Optional.of(true);
        east.access = new AccessSettings(on, east.access.superUsers(), on, on);
        west.access = east.access;
    }

    @ParameterizedTest
    @CsvSource({
        "User:guest READ *, User:guest READ *",
        "User:guest READ payroll, User:guest READ pay*",
        "User:* READ pay*, User:guest READ payroll",
        "Group:staff READ *, User:guest READ *",
        "User:guest READ *, Group:staff READ *"
    })
    void aCopiedDenialStaysWhileItRestrictsAGrantOnALaterTopic(String grant, String denial) {
        String[] imported = {"acl ALLOW " + grant, "member guest"};
        add(source, imported);
        add(local, imported);
        create(MirrorSelection.ALL);
        add(source, "acl DENY " + denial);
        mirror.sync();
        west.createTopic("payroll", Map.of());

        syncFully();
        assertThat(allows("guest", "payroll")).isFalse();
        assertThat(health()).hasSize(1);
        assertThatThrownBy(() -> mirror.promote(false))
                .hasMessageContaining("access:Topic:payroll");

        remove(source, "acl DENY " + denial, "member guest");
        syncFully();
        assertThat(allows("guest", "payroll")).isFalse();
        mirror.run(new MirrorCommand.Delete(true));
        assertThat(allows("guest", "payroll")).isFalse();
    }

    @Test
    void aDenialThatHadToStayIsReplacedOnceItIsDeletedHere() {
        add(source, "acl DENY User:hr READ *");
        create(MirrorSelection.ALL);
        west.createTopic("payroll", Map.of());
        add(local, "acl ALLOW User:hr READ payroll");
        assertThat(health()).hasSize(1);

        remove(local, "acl DENY User:hr READ *");

        assertThat(health()).isEmpty();
        assertThat(localEntries())
                .containsExactly("acl ALLOW User:hr READ payroll", "acl DENY User:hr READ orders");
    }

    @Test
    void theLastDenialOfALaterTopicStaysIfEverybodyMayUseATopicWithoutAcls() {
        allowIfNoAcl();
        String copied = "acl DENY User:audit READ ";
        add(source, copied + "*");
        create(MirrorSelection.ALL);
        west.createTopic("payroll", Map.of());

        syncFully();
        assertThat(localEntries()).containsExactly(copied + "*");
        assertThat(health()).hasSize(1);

        add(local, "acl ALLOW User:hr READ payroll");
        assertThat(health()).isEmpty();
        assertThat(localEntries())
                .containsExactlyInAnyOrder("acl ALLOW User:hr READ payroll", copied + "orders");
    }

    @Test
    void aMovedApplicationKeepsTheTopicsThatItCreates() {
        east.createTopic("payroll", Map.of());
        add(source, "acl ALLOW User:hr READ payroll", "acl ALLOW User:hr READ hr-*");
        create(MirrorSelection.ALL);
        mirror.run(new MirrorCommand.Promote(List.of("payroll"), false, Duration.ofSeconds(5)));
        west.createTopic("hr-changelog", Map.of());

        assertThat(health()).hasSize(1);
        assertThat(allows("hr", "hr-changelog")).isTrue();
    }

    @Test
    void aPatternThatAnEarlierVersionHasCopiedIsReportedAndStillRevokedElsewhere() {
        String revoked = "acl ALLOW User:bob READ orders";
        west.createTopic("payroll", Map.of());
        create(ORDERS);
        add(source, AUDIT);
        add(local, AUDIT, revoked);
        west.submit(
                new MirrorOperation.PutNotes(
                        Stream.of(
                                        "The ACL ALLOW User:audit READ on LITERAL TOPIC '*' from *",
                                        "The ACL ALLOW User:bob READ on LITERAL TOPIC 'orders' from"
                                                + " *")
                                .map(key ->
                                        MirrorNote.flag(
                                                SimulatedMirror.NAME, MirrorNote.Kind.ACL, key))
                                .toList()));

        assertThat(health()).hasSize(1);
        assertThat(localEntries()).containsExactly(AUDIT);
        assertThat(mirror.verify().differences())
                .singleElement()
                .asString()
                .contains("User:audit", "own topic 'payroll'");
    }

    @Test
    void aCleanupOnTheSourceLeavesAMovedApplicationAlone() {
        east.createTopic("payroll", Map.of());
        String[] moved = {
            "acl ALLOW User:hr READ pay*",
            "acl ALLOW User:hr READ GROUP:hr",
            "acl ALLOW User:hr WRITE TRANSACTIONAL_ID:hr*",
            "acl ALLOW User:hr CREATE hr-internal*",
            "acl ALLOW Group:staff READ payroll",
            "acl DENY User:bob READ pay*",
            "member bob",
            "password hr",
            "quota hr"
        };
        String[] mirrored = {"acl ALLOW User:shop READ orders", "password shop", "quota shop"};
        add(source, moved);
        add(source, mirrored);
        create(MirrorSelection.ALL);
        mirror.run(new MirrorCommand.Promote(List.of("payroll"), false, Duration.ofSeconds(5)));

        remove(source, moved);
        remove(source, mirrored);

        assertThat(health()).isEmpty();
        assertThat(localEntries()).containsExactlyInAnyOrder(moved);
    }

    @Test
    void aRevocationThatWouldHitAMovedTopicWaitsAndIsReported() {
        east.createTopic("payroll", Map.of());
        add(source, AUDIT);
        create(MirrorSelection.ALL);
        mirror.run(new MirrorCommand.Promote(List.of("payroll"), false, Duration.ofSeconds(5)));

        remove(source, AUDIT);

        assertThat(health()).hasSize(1);
        assertThat(mirror.verify().differences())
                .singleElement()
                .asString()
                .contains("User:audit may READ TOPIC 'orders' here, but not on the source");
        create(MirrorSelection.ALL, "scope");
        assertThat(localEntries()).containsExactly(AUDIT);
        create(MirrorSelection.ALL, "scope:payroll");
        assertThat(localEntries()).isEmpty();
    }

    @Test
    void aCopiedLoginOrMembershipOpensNoTopicOfThisCluster() {
        west.createTopic("payroll", Map.of());
        add(local, "acl ALLOW User:hr READ payroll", "acl ALLOW Group:staff READ payroll");
        add(source, "acl ALLOW User:hr READ orders", "password hr", "password admin", "quota hr");
        add(source, "acl ALLOW Group:staff READ orders", "member bob", "quota ");

        create(MirrorSelection.ALL);

        assertThat(localEntries()).allMatch(key -> key.startsWith("acl "));
        assertThat(mirror.verify().differences())
                .anyMatch(line -> line.contains("User:hr has a password on the source, but none"))
                .anyMatch(line -> line.contains("User:bob may READ TOPIC 'orders' on the source"));
    }

    @Test
    void aLostRightToCreateTopicsIsADifference() {
        west.createTopic("canary", Map.of());
        add(source, "acl ALLOW User:app ALL *");
        create(MirrorSelection.ALL);

        assertThat(mirror.verify().differences())
                .singleElement()
                .asString()
                .contains("User:app may CREATE", "on the source, but not here");

        create(MirrorSelection.ALL, "scope:canary");
        assertThat(mirror.verify().differences()).isEmpty();
    }

    @Test
    void anAcceptedScopeKeepsAStandbyWithACanaryWhole() {
        String[] all = {AUDIT, "acl ALLOW User:ops ALTER CLUSTER:kafka-cluster", "quota "};
        west.createTopic("canary", Map.of());
        add(source, all);

        create(MirrorSelection.ALL, "scope:canary");
        mirror.changeController();

        assertThat(health()).isEmpty();
        assertThat(localEntries()).containsExactlyInAnyOrder(all);
    }

    @Test
    void aGrantThatWasRevokedBeforeTheMirrorKeepsItFromBeingCreated() {
        add(local, "acl ALLOW User:former READ orders");
        MirrorCommand dryRun = new MirrorCommand.Create(ORDERS, false, false, true);

        assertThat(mirror.run(dryRun).differences()).singleElement().asString().contains("former");
        assertThatThrownBy(() -> create(ORDERS))
                .hasMessageContaining("--accept access:User:former");
        assertThat(west.image().mirrors().links()).isEmpty();
        assertThat(west.image().topics()).isEmpty();

        create(ORDERS, "access:User:former");
        mirror.changeController();
        assertThat(health()).isEmpty();
        assertThat(mirror.verify().differences()).isEmpty();

        create(ORDERS);
        assertThat(health()).hasSize(1);
        assertThat(mirror.failOver().warnings()).anyMatch(line -> line.contains("User:former"));
        assertThat(health()).isEmpty();
    }

    @Test
    void accessThatCannotBeComparedIsRefused() {
        add(local, AUDIT);
        east.asSource.clusterRights = false;

        assertThatThrownBy(() -> create(ORDERS)).hasMessageContaining("cannot be compared");
    }

    @Test
    void aCredentialThatKafkaDeletedBeforeTheMirrorIsRefused() {
        east.asSource.exports = false;
        add(source, "acl ALLOW User:alice READ orders", "password alice");
        add(local, "password alice");
        local.setPassword("alice", ScramMechanism.SCRAM_SHA_512, Optional.of("revoked"));

        assertThatThrownBy(() -> create(MirrorSelection.ALL))
                .hasMessageContaining("User:alice has a SCRAM-SHA-512 password only here");
    }

    @Test
    void membersThatCannotBeFollowedAreRefused() {
        east.asSource.exports = false;
        add(source, "acl ALLOW Group:staff READ orders");
        add(local, "member former");

        assertThatThrownBy(() -> create(MirrorSelection.ALL))
                .hasMessageContaining("--accept access:Group:staff");
    }

    @ParameterizedTest
    @CsvSource({"Group:staff,*", "User:bob,10.0.0.0/8"})
    void aDenialThatOnlyTheSourceEnforcesIsAFinding(String who, String host) {
        add(source, "acl ALLOW User:bob READ orders", "member bob");
        east.setAcl(Facts.acl("acl DENY " + who + " READ orders").withHost(host), true);
        create(MirrorSelection.ALL);
        assertThat(health()).isEmpty();

        Optional<Boolean> off = Optional.of(false);
        west.access = new AccessSettings(off, east.access.superUsers(), off, off);
        assertThat(health()).hasSize(1);

        east.access = west.access;
        assertThat(health()).isEmpty();
    }

    @Test
    void aDeniedGroupWithoutCopiedMembersIsAFinding() {
        east.asSource.exports = false;
        add(source, "member bob", "acl DENY Group:staff READ orders");
        create(MirrorSelection.ALL);
        assertThat(health()).hasSize(1);

        east.asSource.exports = true;
        assertThat(health()).isEmpty();
    }

    @Test
    void passwordsThatCannotBeFollowedAreAFindingButBlockNoPromotion() {
        east.asSource.exports = false;
        add(source, "acl ALLOW User:alice READ orders", "password alice");
        add(local, "password alice");

        create(MirrorSelection.ALL);
        assertThat(health()).singleElement().asString().contains("cannot follow");
        assertThat(mirror.verify().differences()).isEmpty();

        create(MirrorSelection.ALL, "access:passwords");
        assertThat(health()).isEmpty();
        assertThat(mirror.failOver().warnings())
                .anyMatch(line -> line.contains("Not checked: Passwords"));
    }

    @Test
    void aDiscardedTrialLeavesOnlyWhatWasHereBefore() {
        String[] imported = {"acl ALLOW User:shop READ orders", "password shop"};
        add(source, imported);
        add(local, imported);
        add(
                source,
                AUDIT,
                "password audit",
                "quota ",
                "acl DENY Group:staff READ o*",
                "member bob");
        create(MirrorSelection.ALL);

        mirror.run(new MirrorCommand.Delete(true));

        assertThat(localEntries()).containsExactlyInAnyOrder(imported);
    }

    @Test
    void createAcceptsOnlyNamesAboutAccess() {
        assertThatThrownBy(() -> create(ORDERS, "retention")).hasMessageContaining("'retention'");
        assertThatThrownBy(() -> create(ORDERS, "access:" + "x".repeat(1_000)))
                .hasMessageContaining("at most");
    }

    @Test
    void aClusterBelowLevel10StoresNoDecision() {
        SimulatedCluster old = new SimulatedCluster("old", clock, RandomSource.seeded(3));
        SimulatedMirror toOld = new SimulatedMirror(east, old);
        add(source, AUDIT);

        assertThatThrownBy(() ->
                        toOld.run(
                                new MirrorCommand.Create(
                                        ORDERS, false, false, false, List.of("scope"))))
                .hasMessageContaining("metadata.version 10");
        toOld.run(new MirrorCommand.Create(ORDERS, false, false, false, List.of("access")));

        assertThat(old.image().mirrors().notes().values())
                .filteredOn(note -> note.kind() == MirrorNote.Kind.ACL)
                .extracting(note -> note.key() + "=" + note.value())
                .containsExactly(
                        "The ACL ALLOW User:audit READ on LITERAL TOPIC 'orders' from *=true");
    }
}
