package io.kq.broker.access;

import io.kq.broker.config.AccessKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.listener.SecuredListeners;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.acl.Principal;
import java.util.Optional;
import java.util.Set;

/**
 * How clients are known and held back.
 *
 * @param tokens empty: they mean nothing
 * @param listeners which credentials each listener accepts
 * @param authorizes whether clients may do only what ACLs allow
 * @param allowsIfNoAcl whether they may also do anything to a resource that no ACL applies to
 * @param groupsEnabled empty: only in a cluster that was created with user groups
 * @param rangesEnabled empty: only in a cluster that was created with address ranges
 */
public record AccessConfig(
        Optional<TokenRules> tokens,
        SecuredListeners listeners,
        boolean authorizes,
        boolean allowsIfNoAcl,
        Set<Principal> superUsers,
        Optional<Boolean> groupsEnabled,
        Optional<Boolean> rangesEnabled,
        Optional<OidcConfig> singleSignOn) {

    /**
     * Whether {@code Group:} ACLs apply. Version 0.3.0 stored them without effect, and an upgrade
     * alone must not change who has access.
     */
    public boolean groupsApply(MetadataImage.ClusterInfo cluster) {
        return cluster.supports(Capability.USER_GROUPS)
                && groupsEnabled.orElse(
                        AccessKeys.AUTHORIZATION_GROUPS_ENABLED
                                .changedDefaultIn(cluster)
                                .orElse(false));
    }

    /** The same for ACLs with address ranges, which had no effect before 0.5.0. */
    public boolean rangesApply(MetadataImage.ClusterInfo cluster) {
        return cluster.supports(Capability.ADDRESS_RANGES)
                && rangesEnabled.orElse(
                        AccessKeys.AUTHORIZATION_RANGES_ENABLED
                                .changedDefaultIn(cluster)
                                .orElse(false));
    }

    /** Whether the SCRAM users may log in on any listener. */
    public boolean passwords() {
        return listeners.all().stream().anyMatch(one -> one.logins().sasl().acceptsPasswords());
    }

    /**
     * As the settings have it. Reads no files.
     *
     * @throws StartRefusedException they would lock everybody out, or half of them are missing
     */
    public static AccessConfig of(Settings settings) {
        AccessConfig config =
                new AccessConfig(
                        TokenRules.of(settings),
                        SecuredListeners.of(settings),
                        settings.get(AccessKeys.AUTHORIZATION_ENABLED),
                        settings.get(AccessKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND),
                        settings.find(AccessKeys.SUPER_USERS).orElse(Set.of()),
                        settings.find(AccessKeys.AUTHORIZATION_GROUPS_ENABLED),
                        settings.find(AccessKeys.AUTHORIZATION_RANGES_ENABLED),
                        OidcConfig.of(settings));
        if (config.authorizes() && !config.allowsIfNoAcl() && config.superUsers().isEmpty()) {
            throw StartRefusedException.config(
                    "MISSING_CONFIG",
                    "authorization.enabled=true, but super.users is empty, so nobody could create"
                            + " ACLs",
                    "set super.users=User:admin, with the name in your certificate or token");
        }
        return config;
    }
}
