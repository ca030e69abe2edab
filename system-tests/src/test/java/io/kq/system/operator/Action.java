package io.kq.system.operator;

import java.util.Arrays;
import java.util.Locale;

/** What the operator does in one step. {@code operator-run.md} describes each. */
enum Action {
    DELETE,
    UNDELETE,
    RESTORE_AS,
    REWIND_TOPIC,
    PURGE_RECORDS,
    PURGE_TOPIC,
    CONFIGURE,
    CHANGE_ACLS,
    RESTORE_VOLUMES,
    RESTORE_METADATA,
    REWIND_CLUSTER,
    MIRROR,
    PROMOTE,
    FAILOVER,
    REVERSE;

    static Action parse(String name) {
        return Arrays.stream(values())
                .filter(action -> action.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "'" + name + "' is not one of " + Arrays.asList(values())));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
