package io.kq.mirror.control;

import static io.kq.mirror.control.ApplicationModel.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a mirror has copied does not apply to an application that is added to its cluster later. */
class LaterApplicationsTest {
    private static final String ADMIN = "acl ALLOW User:ops ALTER CLUSTER:kafka-cluster";
    private static final String SHOP_GROUPS = "acl ALLOW User:shop READ GROUP:app-*";
    private static final String HR_TOPIC = "acl ALLOW User:hr READ payroll";
    private static final String HR_GROUP = "acl ALLOW User:hr READ GROUP:app-hr";
    private static final String OVERRIDE = "--accept scope:payroll";

    private final ManualClock clock = new ManualClock();
    private final SimulatedCluster east =
            new SimulatedCluster("east", clock, RandomSource.seeded(1));
    private final SimulatedCluster west =
            new SimulatedCluster("west", clock, RandomSource.seeded(2));
    private final Facts source = new Facts(east);
    private final Facts local = new Facts(west);
    private final SimulatedMirror mirror = new SimulatedMirror(east, west);

    @BeforeEach
    void fill() {
        east.createTopic("orders", Map.of());
        east.groups().commit("app-shop", new TopicPartition("orders", 0), 0, "", false);
    }

    private void mirrorWith(String... entries) {
        west.upgrade();
        add(source, entries);
        accept();
        mirror.sync();
    }

    private void accept(String... names) {
        mirror.run(
                new MirrorCommand.Create(MirrorSelection.ALL, false, true, false, List.of(names)));
    }

    private static void add(Facts cluster, String... keys) {
        Stream.of(keys).forEach(key -> cluster.write(key, "1"));
    }

    private void createPayroll() {
        west.createTopic("payroll", Map.of());
    }

    private boolean allows(String user, String resource) {
        return new AccessRules(local.read()).allows(user, resource);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER CLUSTER:kafka-cluster",
                "CREATE CLUSTER:kafka-cluster",
                "READ GROUP:*",
                "WRITE TRANSACTIONAL_ID:*"
            })
    void noOwnTopicIsCreatedUnderACopiedGrantThatCoversEveryApplication(String right) {
        String grant = "acl ALLOW User:ops " + right;
        mirrorWith(grant);

        assertThatThrownBy(this::createPayroll).hasMessageContainingAll("User:ops", OVERRIDE);

        accept("scope:canary");
        west.createTopic("canary", Map.of());
        mirror.run(new MirrorCommand.Pause());
        local.write(grant, ABSENT);
        createPayroll();
        mirror.run(new MirrorCommand.Resume(OptionalLong.empty()));
        mirror.sync();
        assertThat(local.read()).doesNotContainKey(grant);

        local.grant(grant);
        west.createTopic("expenses", Map.of());
    }

    @Test
    void importedAndHarmlessClusterGrantsRefuseNothing() {
        add(local, ADMIN);
        mirrorWith(ADMIN, "acl ALLOW User:shop IDEMPOTENT_WRITE CLUSTER:kafka-cluster");

        createPayroll();

        assertThat(allows("ops", "CLUSTER:kafka-cluster")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"READ GROUP", "WRITE TRANSACTIONAL_ID"})
    void anOwnUserGetsNoNameUnderACopiedPrefix(String right) {
        String own = "acl ALLOW User:hr " + right + ":app-hr";
        mirrorWith("acl ALLOW User:shop " + right + ":app-*");
        createPayroll();

        assertThatThrownBy(() -> local.grant(HR_TOPIC, own))
                .hasMessageContainingAll("User:shop", "'app-'", "'app-hr'", OVERRIDE);
        assertThat(local.read()).doesNotContainKeys(HR_TOPIC, own);

        local.grant(HR_TOPIC, "acl ALLOW User:hr " + right + ":hr");
        local.grant("acl ALLOW User:hr DESCRIBE GROUP:app-shop");
        assertThatThrownBy(() -> local.grant(own)).hasMessageContaining(OVERRIDE);
        accept("scope:payroll");
        local.grant(own);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Group:staff", "User:*"})
    void anOwnUserGetsNoSuchNameThroughAnotherPrincipal(String principal) {
        mirrorWith(SHOP_GROUPS);
        createPayroll();
        add(local, "member hr");
        local.grant(HR_TOPIC);

        assertThatThrownBy(() -> local.grant("acl ALLOW " + principal + " READ GROUP:app-hr"))
                .hasMessageContainingAll("User:shop", "'app-hr'", OVERRIDE);
    }

    @Test
    void theStepThatCompletesTheApplicationIsRefused() {
        mirrorWith(SHOP_GROUPS);
        local.grant(HR_GROUP, HR_TOPIC);
        assertThatThrownBy(this::createPayroll).hasMessageContaining(OVERRIDE);

        local.write(HR_TOPIC, ABSENT);
        createPayroll();
        assertThatThrownBy(() -> local.grant(HR_TOPIC)).hasMessageContaining(OVERRIDE);

        local.grant("acl ALLOW Group:staff READ payroll");
        assertThatThrownBy(() -> add(local, "member hr")).hasMessageContaining(OVERRIDE);
    }

    @ParameterizedTest
    @CsvSource({
        "password hr, User:hr READ payroll",
        "password hr, User:* READ pay*",
        "password hr, User:hr ALTER CLUSTER:kafka-cluster",
        "member hr, Group:staff READ payroll"
    })
    void aCopiedLoginOrMemberGetsNoRightOnAnOwnTopic(String copied, String grant) {
        mirrorWith(copied, "acl ALLOW Group:staff READ orders");
        createPayroll();

        assertThatThrownBy(() -> local.grant("acl ALLOW " + grant))
                .hasMessageContainingAll("'hr'", OVERRIDE);

        local.grant("acl ALLOW User:hr WRITE orders");
    }

    @Test
    void movedApplicationsCreateTopicsAndGetGrants() {
        east.createTopic("payroll", Map.of());
        mirrorWith(ADMIN, SHOP_GROUPS, HR_TOPIC, "password hr", "acl ALLOW User:hr READ hr-*");
        mirror.run(new MirrorCommand.Promote(List.of("payroll"), false, Duration.ofSeconds(5)));

        west.createTopic("hr-changelog", Map.of());
        local.grant("acl ALLOW User:hr WRITE hr-changelog", HR_GROUP);

        assertThat(allows("ops", "CLUSTER:kafka-cluster")).isTrue();
        west.createTopic("fleet", Map.of());
        local.grant("acl ALLOW User:fleet READ fleet");
        assertThatThrownBy(() -> local.grant("acl ALLOW User:fleet READ GROUP:app-fleet"))
                .hasMessageContaining("--accept scope:fleet");
    }

    @Test
    void aPrefixOfAMirroredGroupIsNotCopiedOverTheUnusedNameOfAnOwnUser() {
        createPayroll();
        local.grant(HR_TOPIC, HR_GROUP);
        mirrorWith();

        add(source, SHOP_GROUPS);
        mirror.sync();

        assertThat(allows("shop", "GROUP:app-shop")).isTrue();
        assertThat(allows("shop", "GROUP:app-hr")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRevokedPrefixIsDeletedAlthoughItCoversTheUnusedNameOfAnOwnUser(boolean imported) {
        createPayroll();
        if (imported) {
            local.grant(SHOP_GROUPS, HR_TOPIC, HR_GROUP);
        }
        mirrorWith(SHOP_GROUPS);
        local.grant(HR_TOPIC, "acl ALLOW User:hr DESCRIBE GROUP:app-hr");
        // An imported prefix is adopted by the first sync after its group has been copied.
        accept();
        assertThat(local.read()).containsKey(SHOP_GROUPS);

        source.write(SHOP_GROUPS, ABSENT);
        accept();

        assertThat(allows("shop", "GROUP:app-shop")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "Group:staff, READ GROUP",
        "Group:staff, WRITE TRANSACTIONAL_ID",
        "User:*, READ GROUP",
        "User:*, WRITE TRANSACTIONAL_ID"
    })
    void noPrefixIsCopiedOverANameThatAnOwnUserHasThroughAnotherPrincipal(
            String principal, String right) {
        createPayroll();
        add(local, "member hr");
        local.grant(HR_TOPIC, "acl ALLOW " + principal + " " + right + ":app-hr");
        local.grant("acl ALLOW " + principal + " DESCRIBE GROUP:web-hr");
        mirrorWith();
        String prefix = "acl ALLOW User:shop " + right + ":app-*";
        String harmless = "acl ALLOW User:shop READ GROUP:web-*";

        add(source, prefix, harmless);
        mirror.sync();

        assertThat(local.read()).doesNotContainKey(prefix).containsKey(harmless);
    }

    @ParameterizedTest
    @ValueSource(strings = {"READ GROUP", "WRITE TRANSACTIONAL_ID"})
    void noMemberIsCopiedIntoAGroupThatGivesAnOwnUserAName(String right) {
        mirrorWith("acl ALLOW Group:staff READ orders", "member ann");
        add(source, "member bob");
        source.write("member ann", ABSENT);
        createPayroll();
        add(local, "member hr");
        local.grant(HR_TOPIC, "acl ALLOW Group:staff " + right + ":app-hr");

        accept();

        assertThat(local.read()).doesNotContainKeys("member ann", "member bob");
        accept("scope:payroll");
        assertThat(local.read()).containsKey("member bob");
    }

    @Test
    void aMemberIsCopiedBesideAnOwnUserIfTheGroupHasOnlyTheSourcesNames() {
        mirrorWith("acl ALLOW Group:staff READ orders", "acl ALLOW Group:staff READ GROUP:web");
        local.grant("acl ALLOW Group:staff READ GROUP:app-shop");
        createPayroll();
        add(local, "member hr");
        local.grant(HR_TOPIC);
        add(source, "member bob");

        accept();

        assertThat(local.read()).containsKey("member bob");
    }

    @ParameterizedTest
    @CsvSource({"READ, GROUP", "WRITE, TRANSACTIONAL_ID"})
    void aRevokedPrefixWithoutAMirroredGroupIsDeletedToo(String operation, String type) {
        String prefix = "acl ALLOW User:shop " + operation + " " + type + ":web-*";
        createPayroll();
        mirrorWith(prefix);
        local.grant(HR_TOPIC, "acl ALLOW User:hr DESCRIBE " + type + ":web-hr");
        assertThat(local.read()).containsKey(prefix);

        source.write(prefix, ABSENT);
        accept();

        assertThat(local.read()).doesNotContainKey(prefix);
    }

    @Test
    void removingAMemberIsNeverRefused() {
        east.createTopic("returns", Map.of());
        mirrorWith("password hr", "acl ALLOW Group:staff READ returns");
        mirror.run(new MirrorCommand.Promote(List.of("returns"), false, Duration.ofSeconds(5)));
        add(local, "member hr");
        createPayroll();
        local.grant(HR_TOPIC);

        local.write("member hr", ABSENT);

        assertThat(allows("hr", "returns")).isFalse();
    }

    @Test
    void aPasswordMayArriveByAnotherWayDuringTheSync() {
        mirrorWith();
        add(source, "password hr");
        west.beforeNext(AlterScramCredentials.class, () -> add(local, "password hr"));

        accept();

        assertThat(local.read()).containsEntry("password hr", "1");
    }

    @Test
    void aCopiedPrefixIsNarrowedWhenAGroupUnderItConsumesAnOwnTopic() {
        mirrorWith(SHOP_GROUPS);
        createPayroll();
        local.grant(HR_TOPIC, "acl ALLOW User:hr READ GROUP:*");

        west.groups().commit("app-hr", new TopicPartition("payroll", 0), 0, "", false);
        mirror.sync();

        assertThat(allows("shop", "GROUP:app-shop")).isTrue();
        assertThat(allows("shop", "GROUP:app-hr")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {ADMIN, SHOP_GROUPS, "password hr", "member bob"})
    void nothingIsCopiedOverAnApplicationThatIsAddedDuringTheSync(String entry) {
        mirrorWith("acl ALLOW Group:staff READ orders");
        add(source, entry);
        west.beforeNext(
                switch (entry) {
                    case "password hr" -> AlterScramCredentials.class;
                    case "member bob" -> AlterMemberships.class;
                    default -> MetadataOperation.CreateAcls.class;
                },
                () -> {
                    createPayroll();
                    local.grant(HR_TOPIC, HR_GROUP, "acl ALLOW Group:staff READ payroll");
                });

        accept();
        accept();

        assertThat(local.read()).containsKey(HR_TOPIC).doesNotContainKey(entry);
    }

    @ParameterizedTest
    @ValueSource(strings = {ADMIN, "acl ALLOW User:ops READ *"})
    void aGrantOfUnknownOriginRefusesTheFirstOwnTopicUnderIt(String grant) {
        add(source, grant);
        accept();
        west.upgrade();

        assertThatThrownBy(this::createPayroll).hasMessageContainingAll("User:ops", OVERRIDE);
    }

    @Test
    void anUpgradedClusterWithOwnTopicsCanStillCreateMore() {
        add(source, ADMIN, "acl ALLOW User:ops READ *");
        accept();
        createPayroll();
        west.upgrade();

        west.createTopic("expenses", Map.of());

        assertThat(mirror.verify().differences())
                .anyMatch(line -> line.contains("access:Topic:expenses"));
    }

    @Test
    void aMirrorWhoseCopiesWereDeletedFirstLeavesNoGrant() {
        mirrorWith(ADMIN, "acl ALLOW User:audit READ *");
        mirror.run(new MirrorCommand.Pause());
        west.deleteTopic(west.topic("orders"));

        mirror.run(new MirrorCommand.Delete(false));

        assertThat(local.read().keySet()).noneMatch(key -> key.startsWith("acl "));
    }
}
