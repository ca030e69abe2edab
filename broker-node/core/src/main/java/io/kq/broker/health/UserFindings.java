package io.kq.broker.health;

import io.kq.metadata.image.MetadataImage;
import java.util.List;
import java.util.Optional;

/** Findings about logins. Pure. */
public final class UserFindings {

    private UserFindings() {}

    /**
     * Whether the cluster lacks the users that a node's listeners need.
     *
     * @param listeners those of the node that accept nothing but passwords
     */
    public static Optional<Finding> of(int nodeId, List<String> listeners, MetadataImage image) {
        if (listeners.isEmpty() || !image.users().byName().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.of(
                        FindingKind.NO_USERS,
                        1,
                        "Node "
                                + nodeId
                                + " requires a password on "
                                + String.join(", ", listeners)
                                + ", but the cluster has no user.",
                        "No client can log in there.",
                        "create a user through another listener, or, if there has never been one,"
                                + " set auth.bootstrap.users.file on the voters and restart them"));
    }

    /** A node cannot use a listener's keytab. The cluster itself is healthy. */
    public static Finding ofKeytab(int nodeId, String cause) {
        return Finding.of(
                FindingKind.KEYTAB_UNUSABLE,
                1,
                "On node " + nodeId + ", " + cause + ".",
                "It keeps its previous keys, unless they were removed from the keytab. Without"
                        + " them, Kerberos logins fail there. It would not start again.",
                "replace the keytab, and check it with klist -k");
    }

    /** The KDC has a newer key than a node. A note, because any client can claim that. */
    public static Finding ofOutdatedKeytab(int nodeId, String cause) {
        return Finding.of(
                FindingKind.KEYTAB_OUTDATED,
                1,
                "On node " + nodeId + ", " + cause + ".",
                "Clients with new tickets cannot log in there, and retry.",
                "compare kvno with klist -k, and add the new key to the keytab");
    }

    /** A node cannot load an identity provider's keys. The cluster itself is healthy. */
    public static Finding ofTokenKeys(int nodeId, String cause) {
        return Finding.of(
                FindingKind.TOKEN_KEYS_UNUSABLE,
                1,
                "Node " + nodeId + " has no current keys of an identity provider: " + cause,
                "It keeps its previous keys. Without any, tokens or single sign-on fail there.",
                "check the provider, and the settings auth.jwks.* or console.oidc.*");
    }
}
