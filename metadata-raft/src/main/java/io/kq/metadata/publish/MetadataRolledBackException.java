package io.kq.metadata.publish;

/** The quorum has lost a batch that this follower has applied. The node must stop. */
public final class MetadataRolledBackException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MetadataRolledBackException(long sequence) {
        super("the node has seen metadata batch " + sequence + ", which the quorum has replaced");
    }
}
