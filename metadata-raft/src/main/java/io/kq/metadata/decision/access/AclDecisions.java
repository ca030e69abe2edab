package io.kq.metadata.decision.access;

import io.kq.metadata.decision.CopiedGrants;
import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.MetadataOperation.CreateAcls;
import io.kq.metadata.decision.MetadataOperation.DeleteAcls;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.AclCreated;
import io.kq.metadata.record.MetadataRecord.AclDeleted;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclBinding;
import java.util.List;
import java.util.TreeSet;

/** ACLs come and go. Whether anybody obeys them is decided where calls come in. Pure. */
public final class AclDecisions {

    /**
     * Made or deleted by one operation: all of them change in one batch, so that nobody is ever
     * held to a part, for example without what denies.
     */
    static final int BINDINGS_MAX = 5_000;

    private AclDecisions() {}

    /** Checks all, then makes those that are not there. */
    public static Decision<Integer> create(
            CreateAcls operation, MetadataImage image, AccessLimit limit) {
        checkCount(operation.bindings().size());
        for (AclBinding binding : operation.bindings()) {
            binding.problem()
                    .ifPresent(problem -> {
                        throw new RejectedException(ErrorCode.INVALID_ARGUMENT, problem)
                                .with("field", "acls");
                    });
        }
        List<MetadataRecord> records =
                new TreeSet<>(operation.bindings())
                        .stream()
                                .filter(binding -> !image.acls().bindings().contains(binding))
                                .<MetadataRecord>map(AclCreated::new)
                                .toList();
        limit.check("ACLs", image.acls().size(), records.size());
        CopiedGrants.check(records, image);
        return operation.validateOnly()
                ? Decision.nothing(records.size())
                : Decision.of(records, records.size());
    }

    /** Deletes what is there and meant. */
    public static Decision<List<AclBinding>> delete(DeleteAcls operation, MetadataImage image) {
        List<AclBinding> chosen =
                image.acls().bindings().stream()
                        .filter(binding ->
                                operation.filters().stream()
                                        .anyMatch(filter -> filter.test(binding)))
                        .toList();
        checkCount(chosen.size());
        return operation.validateOnly()
                ? Decision.nothing(chosen)
                : Decision.of(
                        chosen.stream().<MetadataRecord>map(AclDeleted::new).toList(), chosen);
    }

    private static void checkCount(int count) {
        if (count > BINDINGS_MAX) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            "The request changes "
                                    + count
                                    + " ACLs; the maximum is "
                                    + BINDINGS_MAX
                                    + ". Split it into several requests.")
                    .with("limit", Integer.toString(BINDINGS_MAX));
        }
    }
}
