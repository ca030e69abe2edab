package io.kq.schema.avro;

import io.kq.protocol.schema.SchemaLimits;
import io.kq.schema.format.Reasons;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apache.avro.Schema;

/** Rejects a record that always contains itself, since no finite value has that type. */
final class AvroCycles {

    private final Set<Schema> finite = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Schema> path = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Types behind a union, an array or a map, where recursion can end. */
    private final Deque<Schema> pending = new ArrayDeque<>();

    private AvroCycles() {}

    static void check(Schema root) {
        AvroCycles cycles = new AvroCycles();
        cycles.pending.add(root);
        while (!cycles.pending.isEmpty()) {
            cycles.visit(cycles.pending.remove());
        }
    }

    private void visit(Schema schema) {
        switch (schema.getType()) {
            case UNION -> pending.addAll(schema.getTypes());
            case ARRAY -> pending.add(schema.getElementType());
            case MAP -> pending.add(schema.getValueType());
            case RECORD -> visitRecord(schema);
            default -> {}
        }
    }

    private void visitRecord(Schema record) {
        if (finite.contains(record)) {
            return;
        }
        if (!path.add(record)) {
            throw Reasons.invalid(
                    "Avro",
                    "record "
                            + record.getFullName()
                            + " is cyclic: it always contains itself. Use a union with null, an"
                            + " array or a map.");
        }
        if (path.size() > SchemaLimits.DEPTH_MAX) {
            throw Reasons.invalid(
                    "Avro", "nested more than " + SchemaLimits.DEPTH_MAX + " levels deep");
        }
        record.getFields().forEach(field -> visit(field.schema()));
        path.remove(record);
        finite.add(record);
    }
}
