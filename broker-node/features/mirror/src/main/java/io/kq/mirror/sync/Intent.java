package io.kq.mirror.sync;

import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the operator has decided about access.
 *
 * @param accepted the {@linkplain Deviation names} that {@code create} was given
 * @param reverse whether this cluster's topics of the same names are becoming copies
 */
public record Intent(Set<String> accepted, boolean reverse) {

    public Intent {
        accepted = Set.copyOf(accepted);
    }

    /** That of an existing mirror. */
    public static Intent stored(Target target) {
        return new Intent(
                target.noted(MirrorNote.Kind.ACL).stream()
                        .flatMap(key -> MirrorNotes.acceptedName(key).stream())
                        .collect(Collectors.toSet()),
                false);
    }
}
