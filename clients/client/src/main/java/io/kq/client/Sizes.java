package io.kq.client;

/** The builders' check of sizes. The records' constructors accept any, and stay compatible. */
final class Sizes {

    private Sizes() {}

    static void requirePositive(String name, long bytes) {
        if (bytes <= 0) {
            throw new IllegalArgumentException(name + " is " + bytes + "; it must be positive");
        }
    }
}
