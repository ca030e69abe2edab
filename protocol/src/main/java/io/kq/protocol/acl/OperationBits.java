package io.kq.protocol.acl;

import io.kq.protocol.KnownValues;

/**
 * What bindings say about all operations, in one int: the lower half has a bit for each one that is
 * allowed, the upper half for each that is denied. What two places say together is their {@code |}.
 */
final class OperationBits {

    private static final int DENIED_SHIFT = 16;

    private static final int OPERATION_COUNT = KnownValues.of(AclOperation.class).size();

    private OperationBits() {}

    /** What a binding says with this operation and permission. */
    static int of(AclOperation operation, AclPermission permission) {
        if (permission == AclPermission.DENY) {
            return asked(operation) << DENIED_SHIFT;
        }
        int bits = asked(operation);
        for (AclOperation implied : operation.implied()) {
            bits |= asked(implied);
        }
        return bits;
    }

    /** Whether {@code bits} allow the operation and nothing denies it. */
    static boolean allow(int bits, AclOperation operation) {
        int asked = asked(operation);
        return (bits & asked) == asked && ((bits >>> DENIED_SHIFT) & asked) == 0;
    }

    /** The operation's bit; all of them for {@link AclOperation#ALL}. */
    @SuppressWarnings("EnumOrdinal") // never leaves this process
    private static int asked(AclOperation operation) {
        return operation == AclOperation.ALL
                ? ((1 << OPERATION_COUNT) - 1) & ~(1 << operation.ordinal())
                : 1 << operation.ordinal();
    }
}
