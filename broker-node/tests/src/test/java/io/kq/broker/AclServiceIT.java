package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.AclBinding;
import io.kq.v1.AclFilter;
import io.kq.v1.AclNameFilter;
import io.kq.v1.AclOperation;
import io.kq.v1.AclPatternType;
import io.kq.v1.AclPermission;
import io.kq.v1.AclResourceType;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.AclServiceGrpc.AclServiceBlockingStub;
import io.kq.v1.CreateAclsRequest;
import io.kq.v1.CreateAclsResponse;
import io.kq.v1.DeleteAclsRequest;
import io.kq.v1.DeleteAclsResponse;
import io.kq.v1.ListAclsRequest;
import io.kq.v1.ListAclsResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** What clients of any language ask about ACLs, of one whole node. */
@TestInstance(Lifecycle.PER_CLASS)
class AclServiceIT {

    private InJvmNode node;

    @BeforeAll
    void start(@TempDir Path directory) {
        node = InJvmNode.start(directory);
    }

    @AfterAll
    void stop() {
        node.close();
        assertThat(node.faults()).isEmpty();
    }

    @AfterEach
    void deleteAll() {
        DeleteAclsResponse _ = acls().deleteAcls(deletion(AclFilter.getDefaultInstance()));
    }

    private AclServiceBlockingStub acls() {
        return AclServiceGrpc.newBlockingStub(node.channel())
                .withDeadlineAfter(30, TimeUnit.SECONDS);
    }

    private static AclBinding reading(String topic, AclPatternType pattern) {
        return AclBinding.newBuilder()
                .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                .setResourceName(topic)
                .setPatternType(pattern)
                .setPrincipal("User:alice")
                .setOperation(AclOperation.ACL_OPERATION_READ)
                .setPermission(AclPermission.ACL_PERMISSION_ALLOW)
                .build();
    }

    private static AclBinding reading(String topic) {
        return reading(topic, AclPatternType.ACL_PATTERN_TYPE_LITERAL);
    }

    private static CreateAclsRequest creation(AclBinding... bindings) {
        return CreateAclsRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .addAllAcls(List.of(bindings))
                .build();
    }

    private static DeleteAclsRequest deletion(AclFilter filter) {
        return DeleteAclsRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .addFilters(filter)
                .build();
    }

    private static AclFilter matching(String topic) {
        return AclFilter.newBuilder()
                .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                .setResourceName(topic)
                .setNameFilter(AclNameFilter.ACL_NAME_FILTER_MATCH)
                .build();
    }

    private static RejectedException refusal(ThrowingCallable call) {
        RejectedException why = RejectionCodec.fromThrowable(catchThrowable(call));
        assertThat(why.definite()).isTrue();
        return why;
    }

    @Test
    void repeatedRequestsHaveOneEffectAndOneAnswer() {
        CreateAclsRequest create = creation(reading("orders"), reading("payments"));
        CreateAclsResponse created = acls().createAcls(create);
        DeleteAclsRequest delete = deletion(matching("orders"));
        DeleteAclsResponse deleted = acls().deleteAcls(delete);

        assertThat(created.getCreatedCount()).isEqualTo(2);
        assertThat(created.getWarningsList()).hasSize(1);
        assertThat(deleted.getDeletedList()).containsExactly(reading("orders"));
        assertThat(acls().createAcls(create).getCreatedCount()).isEqualTo(2);
        assertThat(acls().deleteAcls(delete).getDeletedList()).isEqualTo(deleted.getDeletedList());
        assertThat(acls().listAcls(ListAclsRequest.getDefaultInstance()).getAclsList())
                .containsExactly(reading("payments"));
    }

    @Test
    void trialsChangeNothing() {
        CreateAclsRequest create = creation(reading("orders"));
        CreateAclsRequest trial = create.toBuilder().setValidateOnly(true).build();

        assertThat(acls().createAcls(trial).getCreatedCount()).isEqualTo(1);
        assertThat(acls().listAcls(ListAclsRequest.getDefaultInstance()).getAclsCount()).isZero();

        CreateAclsResponse _ = acls().createAcls(creation(reading("orders")));
        DeleteAclsRequest removal =
                deletion(AclFilter.getDefaultInstance()).toBuilder().setValidateOnly(true).build();

        assertThat(acls().deleteAcls(removal).getDeletedCount()).isEqualTo(1);
        assertThat(acls().listAcls(ListAclsRequest.getDefaultInstance()).getAclsCount()).isOne();
    }

    @Test
    void listsInPages() {
        AclBinding prefix = reading("t", AclPatternType.ACL_PATTERN_TYPE_PREFIXED);
        CreateAclsResponse _ =
                acls().createAcls(creation(reading("t3"), reading("t1"), prefix, reading("t2")));
        List<AclBinding> all = new ArrayList<>();
        ListAclsRequest request = ListAclsRequest.newBuilder().setPageSize(3).build();
        ListAclsResponse page = acls().listAcls(request);
        all.addAll(page.getAclsList());
        page = acls().listAcls(request.toBuilder().setPageToken(page.getNextPageToken()).build());
        all.addAll(page.getAclsList());

        assertThat(page.getNextPageToken()).isEmpty();
        assertThat(all).containsExactly(prefix, reading("t1"), reading("t2"), reading("t3"));
        assertThat(
                        acls().listAcls(
                                        ListAclsRequest.newBuilder()
                                                .addFilters(matching("t2"))
                                                .build())
                                .getAclsList())
                .containsExactly(prefix, reading("t2"));
    }

    @Test
    void anAclThatCannotMatchIsStoredWithAWarning() {
        CreateAclsResponse created = acls().createAcls(creation(reading("billing*")));

        assertThat(created.getCreatedCount()).isEqualTo(1);
        assertThat(created.getWarningsList()).anyMatch(text -> text.contains("is not a wildcard"));
    }

    @Test
    void nonsenseIsRefusedWhole() {
        CreateAclsRequest half = creation(reading("orders"), reading("not\tlegal"));
        AclBinding vague = reading("orders").toBuilder().clearPrincipal().build();
        ListAclsRequest.Builder list = ListAclsRequest.newBuilder();

        assertThat(
                        List.of(
                                refusal(() -> acls().createAcls(half)),
                                refusal(() -> acls().createAcls(creation(vague))),
                                refusal(() ->
                                        acls().deleteAcls(DeleteAclsRequest.getDefaultInstance())),
                                refusal(() -> acls().listAcls(list.setPageSize(-1).build())),
                                refusal(() ->
                                        acls().listAcls(
                                                        list.clearPageSize()
                                                                .setPageToken("MTp0MQ")
                                                                .build()))))
                .extracting(RejectedException::code)
                .containsOnly(ErrorCode.INVALID_ARGUMENT);
        assertThat(acls().listAcls(ListAclsRequest.getDefaultInstance()).getAclsCount()).isZero();
    }
}
