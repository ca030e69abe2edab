package io.kq.broker.schema.core;

import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.VersionState;
import java.util.Optional;

/**
 * A registration that was parsed and checked before its turn at the registry's only writer. While
 * its subject and its references stay the same, the writer only has to choose the id. Pure.
 *
 * @param basis the state that it was checked against
 * @param checked what that state would decide
 */
public record PreparedRegistration(
        NewSchema request, Snapshot basis, Decision<SchemaVersion> checked) {

    /** Throws as {@link Registrations#register} does. */
    public static PreparedRegistration of(Snapshot snapshot, NewSchema request) {
        return new PreparedRegistration(
                request, snapshot, Registrations.register(snapshot, request));
    }

    /** The version that the subject already has for the schema. Then there is nothing to write. */
    public Optional<SchemaVersion> existing() {
        return checked.records().isEmpty() ? Optional.of(checked.reply()) : Optional.empty();
    }

    /** The same as {@link Registrations#register} on a later state. */
    public Decision<SchemaVersion> decide(Snapshot snapshot) {
        // An import depends on the id that it names, and compares no versions anyway.
        if (existing().isPresent() || request.id() > 0 || !hasSameInputs(snapshot)) {
            return Registrations.register(snapshot.withOldNodes(basis.oldNodes()), request);
        }
        SchemaDefinition definition = checked.reply().definition();
        return Registrations.storing(
                snapshot.state(),
                definition,
                new VersionRecord(
                        request.subject(),
                        checked.reply().version(),
                        Registrations.idFor(snapshot.state(), definition),
                        VersionState.LIVE));
    }

    private boolean hasSameInputs(Snapshot snapshot) {
        RegistryState before = basis.state();
        RegistryState now = snapshot.state();
        String subject = request.subject();
        SchemaDefinition given = Candidate.numbered(now, request.definition());
        // Only states of one log share their cache, and only there does an id keep its meaning.
        return basis.cache().equals(snapshot.cache())
                && before.config(subject).equals(now.config(subject))
                && before.newestFirst(subject).toList().equals(now.newestFirst(subject).toList())
                && Candidate.numbered(before, request.definition()).equals(given)
                && given.references().stream()
                        .allMatch(one ->
                                before.version(one.target()).equals(now.version(one.target())));
    }
}
