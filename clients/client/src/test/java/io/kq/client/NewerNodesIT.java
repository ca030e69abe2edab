package io.kq.client;

import static io.kq.client.fake.NewerNode.NEW_NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.grpc.protobuf.ProtoServiceDescriptorSupplier;
import io.kq.client.admin.ClientList;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.SchemaRegistry;
import io.kq.client.admin.TransactionFilter;
import io.kq.client.fake.NewerNode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** The client reads responses with values of a later version, and takes none for a harmless one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NewerNodesIT {

    private static final Path PROTOS = Path.of("../../protocol/src/main/proto/kq/v1");
    private static final Pattern SERVICE = Pattern.compile("(?m)^service (\\w+)");
    private static final Pattern NAMES_A_CONSTANT =
            Pattern.compile("(.*_)?(state|status|type|kind|mode|code)s?");

    /** The client does not read the first. The request chooses the second. */
    private static final Set<String> NOT_INTERPRETED =
            Set.of("kq.v1.ReadSource", "kq.v1.FetchData");

    private final List<ServiceDescriptor> services = new ArrayList<>();

    private NewerNode node;
    private KqAdmin admin;

    @BeforeAll
    void start() throws IOException, ReflectiveOperationException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(PROTOS, "*.proto")) {
            for (Path file : files) {
                Matcher names = SERVICE.matcher(Files.readString(file));
                while (names.find()) {
                    services.add(service(names.group(1)));
                }
            }
        }
        node = new NewerNode(services);
        admin = KqAdmin.open(ClientConfig.of(node.address()));
    }

    @AfterAll
    void stop() {
        admin.close();
        node.close();
    }

    @Test
    void aclsAreListedButCannotBeCreated() {
        List<AclBinding> acls = admin.listAcls(List.of()).join();
        AclBinding acl = acls.get(0);
        assertUnknown(acl.type(), acl.pattern(), acl.operation(), acl.permission());
        assertThat(admin.deleteAcls(List.of(), true).join()).isEqualTo(acls);
        assertThatThrownBy(admin.createAcls(acls, true)::join)
                .hasCauseInstanceOf(RejectedException.class);
        AclFilter ofUnknownType =
                new AclFilter(
                        Optional.of(acl.type()),
                        Optional.empty(),
                        NameFilter.ANY,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        assertThat(admin.listAcls(List.of(ofUnknownType)).join()).isEqualTo(acls);
    }

    @Test
    void credentialsOfOtherMechanismsAreLeftOut() {
        assertThat(admin.listScramCredentials().join()).isEmpty();
    }

    @Test
    void mirrorsDoNotCountAsCopying() {
        var mirror = admin.mirrors().describe("m").join();
        assertUnknown(mirror.state());
        assertThat(mirror.selection().skipped()).isEmpty();
        MirrorPartition partition = mirror.partitions().get(0);
        assertThat(partition.state()).isEqualTo(MirrorPartition.State.UNAVAILABLE);
        assertThat(partition.detail()).contains("the state " + NEW_NAME);
        var task = admin.mirrors().run("m", new MirrorCommand.Pause(), progress -> {}).join();
        assertThat(task.partitions()).containsExactly(partition);
    }

    @Test
    void schemasAreNeitherAvroNorLive() {
        SchemaRegistry registry = admin.schemas();
        NewSchema schema =
                new NewSchema("s", SchemaDefinition.of(SchemaType.JSON, "{}"), false, 0, 0);
        var version = registry.version(new SubjectVersion("s", 1), true).join();
        assertThat(version.deleted()).isTrue();
        assertThat(registry.register(schema).join()).isEqualTo(version);
        assertThat(registry.lookup(schema, true).join()).isEqualTo(version);
        assertUnknown(
                version.definition().type(),
                registry.schema(1).join().type(),
                registry.subjects("", true).join().get(0).type(),
                registry.versions("s", true).join().get(0).state());
    }

    @Test
    void registrySettingsDoNotCountAsUnset() {
        var config = admin.schemas().config("s").join();
        assertUnknown(
                config.own().compatibility().orElseThrow(),
                config.effective().mode().orElseThrow());
        var change =
                new SubjectConfigChange(
                        "s", SubjectConfig.of(RegistryMode.IMPORT), false, false, false);
        assertThat(admin.schemas().alterConfig(change).join()).isEqualTo(config);
    }

    @Test
    void exportFailsRatherThanLoseRecords() {
        assertThatThrownBy(admin.schemas().export()::join)
                .hasCauseInstanceOf(RejectedException.class);
    }

    @Test
    void brokersAndFindingsDoNotCountAsHealthy() {
        var broker = admin.describeCluster().join().brokers().get(0);
        assertThat(broker.up()).isFalse();
        assertUnknown(broker.directories().get(0).state());
        HealthReport.Finding finding = admin.healthReport().join().findings().get(0);
        assertThat(finding.code()).isEqualTo(NEW_NAME);
        assertThat(finding.severity()).isEqualTo(HealthReport.Severity.WARNING);
    }

    @Test
    void transactionStatesAreUnknown() {
        var listing = admin.listTransactions(TransactionFilter.ALL).join().get(0);
        assertUnknown(listing.state());

        assertThat(admin.describeTransaction("t").join().listing()).isEqualTo(listing);
    }

    @Test
    void groupsKeepTheNameOfTheirState() {
        var listing = admin.listGroups().join().get(0);
        assertThat(listing.state()).isEqualTo(NEW_NAME);
        assertThat(admin.describeGroup("g").join().listing()).isEqualTo(listing);
        assertThat(admin.shareGroups().describe("g").join().listing()).isEqualTo(listing);
    }

    @Test
    void clientsAreListed() {
        assertThat(admin.listClients(ClientList.Filter.ALL).join().clients()).isNotEmpty();
    }

    @Test
    void holdsKeepTheNameOfTheirKind() {
        assertThat(admin.describeHolds("t").join().get(0).kind()).isEqualTo(NEW_NAME);
    }

    @Test
    void configSourcesAndTheBalancerAreUnknown() {
        var config = admin.describeConfigs(ConfigResource.topic("t")).join().get(0);
        assertUnknown(config.source(), config.synonyms().get(0).source());
        var balance = admin.describeBalance(1).join();
        assertUnknown(balance.state(), balance.moves().get(0).reason());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theOtherTestsMakeEveryUnaryCallWhoseResponseCanGainAValue() {
        assertThat(services.stream().flatMap(service -> service.getMethods().stream()))
                .filteredOn(method -> !method.isServerStreaming())
                .filteredOn(method -> canGainAValue(method.getOutputType()))
                .extracting(MethodDescriptor::getName)
                .isNotEmpty()
                .isSubsetOf(node.called());
    }

    private static boolean canGainAValue(Descriptor message) {
        return !NOT_INTERPRETED.contains(message.getFullName())
                && (!message.getRealOneofs().isEmpty()
                        || message.getFields().stream().anyMatch(NewerNodesIT::canGainAValue));
    }

    private static boolean canGainAValue(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case ENUM -> !NOT_INTERPRETED.contains(field.getEnumType().getFullName());
            case STRING -> NAMES_A_CONSTANT.matcher(field.getName()).matches();
            case MESSAGE -> canGainAValue(field.getMessageType());
            default -> false;
        };
    }

    private static ServiceDescriptor service(String name) throws ReflectiveOperationException {
        Class<?> stubs = Class.forName("io.kq.v1." + name + "Grpc");
        var service =
                (io.grpc.ServiceDescriptor) stubs.getMethod("getServiceDescriptor").invoke(null);
        Object schema = Objects.requireNonNull(service.getSchemaDescriptor());
        return ((ProtoServiceDescriptorSupplier) schema).getServiceDescriptor();
    }

    private static void assertUnknown(Enum<?>... values) {
        assertThat(values).extracting(Enum::name).containsOnly("UNKNOWN");
    }
}
