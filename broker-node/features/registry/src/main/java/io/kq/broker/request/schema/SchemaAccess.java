package io.kq.broker.request.schema;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.schema.core.Registrations;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaLimits;

/**
 * The registry's permissions that depend on the subject alone. A listener checks them before it
 * parses a request body. Each method throws PERMISSION_DENIED.
 */
public final class SchemaAccess {

    private SchemaAccess() {}

    public static void requireRegister(RequestContext context, String subject) {
        context.require(Operation.REGISTER_SCHEMA, Resource.subject(subject));
    }

    /** For versions, lookups and compatibility checks. */
    public static void requireRead(RequestContext context, String subject) {
        context.require(Operation.READ_SCHEMAS, Resource.subject(subject));
    }

    /** For the settings of a subject, or the global ones. */
    public static void requireAlter(RequestContext context, String subject) {
        context.require(Operation.ALTER_SCHEMA_CONFIG, Resource.schemaConfig(subject));
    }

    /** A reference shows the referenced schema in errors, and keeps it from being deleted. */
    static void requireReferences(RequestContext context, NewSchema schema) {
        if (Registrations.omitsSchema(schema)) {
            // It stands for the subject's latest schema, which the response shows.
            requireRead(context, schema.subject());
            return;
        }
        SchemaLimits.check(schema.definition());
        schema.definition()
                .references()
                .forEach(reference -> requireRead(context, reference.subject()));
    }
}
