package io.kq.schema;

import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SubjectVersion;
import java.util.Optional;

/** Finds referenced schemas in the registry, which is the only place that they can come from. */
@FunctionalInterface
public interface ReferenceResolver {

    /** For schemas that have no references. */
    ReferenceResolver NONE = target -> Optional.empty();

    /** The schema of that version, even if it is soft-deleted. */
    Optional<SchemaDefinition> find(SubjectVersion target);
}
