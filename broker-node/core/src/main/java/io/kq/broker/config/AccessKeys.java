package io.kq.broker.config;

import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsVersions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Settings of who clients are and what they may do; part of {@link KeyCatalog#ALL}. */
public final class AccessKeys {

    public static final ConfigKey<String> AUTH_JWKS_FILE =
            ConfigKey.absent(
                    "auth.jwks.file",
                    ConfigType.text(),
                    "none: tokens are ignored, unless `auth.jwks.url` is set",
                    "A file with the token issuer's public keys (a JSON Web Key Set). With it, a"
                            + " client without a certificate must send a token. A replaced file is"
                            + " reloaded within ten seconds.");

    public static final ConfigKey<String> AUTH_JWKS_URL =
            ConfigKey.absent(
                    "auth.jwks.url",
                    ConfigType.text(),
                    "none",
                    "The identity provider's `jwks_uri`, in place of `auth.jwks.file`. Must be"
                            + " https, except on loopback. Fetched every five minutes, and when a"
                            + " token names an unknown key. The last keys stay in use during an"
                            + " outage.");

    public static final ConfigKey<String> AUTH_JWKS_CA =
            ConfigKey.absent(
                    "auth.jwks.ca",
                    ConfigType.text(),
                    "the system trust store",
                    "A PEM file with the CAs to trust for `auth.jwks.url`.");

    public static final ConfigKey<String> AUTH_JWT_ISSUER =
            ConfigKey.absent(
                    "auth.jwt.issuer",
                    ConfigType.text(),
                    "required with `auth.jwks.file` or `auth.jwks.url`",
                    "The value that a token's `iss` claim must have.");

    public static final ConfigKey<String> AUTH_JWT_AUDIENCE =
            ConfigKey.absent(
                    "auth.jwt.audience",
                    ConfigType.text(),
                    "required with `auth.jwks.file` or `auth.jwks.url`",
                    "A value that a token's `aud` claim must contain, so that tokens for other"
                            + " services are rejected.");

    public static final ConfigKey<String> AUTH_JWT_AUDIENCE_CLAIM =
            ConfigKey.of(
                    "auth.jwt.audience.claim",
                    ConfigType.text(),
                    "aud",
                    "The claim that must contain `auth.jwt.audience`. Amazon Cognito's access"
                            + " tokens have no `aud`: use `scope` or `client_id`.");

    public static final ConfigKey<String> AUTH_JWT_CLAIM =
            ConfigKey.of(
                    "auth.jwt.claim",
                    ConfigType.text(),
                    "sub",
                    "The claim that holds the principal: `alice` becomes `User:alice` in ACLs.");

    public static final ConfigKey<String> AUTH_JWT_GROUPS_CLAIM =
            ConfigKey.of(
                    "auth.jwt.groups.claim",
                    ConfigType.text(),
                    "groups",
                    "The claim that lists a user's groups: `ops` becomes `Group:ops` in ACLs."
                            + " Dots select a nested claim, such as `realm_access.roles`.");

    public static final ConfigKey<Boolean> AUTH_PASSWORD_ENABLED =
            ConfigKey.of(
                    "auth.password.enabled",
                    ConfigType.flag(),
                    "false",
                    "Whether clients may log in as the cluster's SCRAM users: with SASL SCRAM or"
                        + " PLAIN on the Kafka protocol, and with `authorization: Basic` on gRPC."
                        + " With it, a client without a certificate must send a password or a"
                        + " token.");

    public static final ConfigKey<String> AUTH_CERTIFICATE_NAME =
            ConfigKey.of(
                    "auth.certificate.name",
                    ConfigType.oneOf("cn", "dn", "uri"),
                    "cn",
                    "The part of a client certificate that becomes the principal: the common name,"
                            + " the whole subject (`User:CN=alice,O=Example`), or the first URI"
                            + " among the subject alternative names.");

    public static final ConfigKey<String> TLS_LISTENER_CERT =
            ConfigKey.absent(
                    "tls.listener.cert",
                    ConfigType.text(),
                    "`tls.cert`",
                    "A certificate chain (PEM) that only the client listeners and"
                        + " `schema.registry.listener` present, for example from a public CA. It"
                        + " must cover every name that clients dial, and needs no node URI. A"
                        + " replaced file is reloaded within ten seconds.");

    public static final ConfigKey<String> TLS_LISTENER_KEY =
            ConfigKey.absent(
                    "tls.listener.key",
                    ConfigType.text(),
                    "required with `tls.listener.cert`",
                    "The private key of `tls.listener.cert`, in the same formats as `tls.key`.");

    public static final ConfigKey<TlsVersions> SSL_ENABLED_PROTOCOLS =
            ConfigKey.of(
                    "ssl.enabled.protocols",
                    new ConfigType<>(
                            "list", "`TLSv1.3` or `TLSv1.2,TLSv1.3`", AccessKeys::tlsVersions),
                    TlsCredentials.VERSION,
                    "The TLS versions of the client listeners. Add TLS 1.2 for clients that lack"
                            + " 1.3, such as Kafka's Java client on Java 8. The other ports accept"
                            + " only TLS 1.3.");

    public static final ConfigKey<Boolean> AUTHORIZATION_ENABLED =
            ConfigKey.of(
                    "authorization.enabled",
                    ConfigType.flag(),
                    "false",
                    "Whether clients may do only what ACLs allow. Set it on all nodes: each one"
                            + " authorizes the clients that connect to it.");

    public static final ConfigKey<Boolean> AUTHORIZATION_GROUPS_ENABLED =
            ConfigKey.absent(
                            "authorization.groups.enabled",
                            ConfigType.flag(),
                            "Whether the ACLs of `Group:` principals apply to the groups' members."
                                    + " Set it on all nodes. Needs `metadata.version` 8.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_4,
                            "Applies [`Group:` ACLs](../deploy/acls.md#user-groups)")
                    .appliedByReader();

    public static final ConfigKey<Boolean> AUTHORIZATION_RANGES_ENABLED =
            ConfigKey.absent(
                            "authorization.ranges.enabled",
                            ConfigType.flag(),
                            "Whether an ACL whose host is a CIDR range applies to the clients in"
                                    + " it. Set it on all nodes. Needs `metadata.version` 9.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_5,
                            "Applies ACLs with [address ranges](../deploy/acls.md#hosts)")
                    .appliedByReader();

    public static final ConfigKey<Boolean> AUTHORIZATION_RESTORE_RESTRICTED =
            ConfigKey.absent(
                            "authorization.restore.restricted",
                            ConfigType.flag(),
                            "Whether restoring a topic also needs Alter on the cluster. Otherwise"
                                + " the rights on a name reach all former topics of that name. Set"
                                + " it on all nodes.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_6,
                            "Restoring a topic also needs Alter on the cluster. Without it, the"
                                    + " rights on a name reach all [former"
                                    + " topics](recovery.md#permissions) of that name.")
                    .appliedByReader();

    public static final ConfigKey<Boolean> ALLOW_EVERYONE_IF_NO_ACL_FOUND =
            ConfigKey.of(
                    "allow.everyone.if.no.acl.found",
                    ConfigType.flag(),
                    "false",
                    "With `authorization.enabled`: whether every client may do anything to a"
                            + " resource that no ACL applies to.");

    public static final ConfigKey<Set<Principal>> SUPER_USERS =
            ConfigKey.absent(
                    "super.users",
                    ConfigType.principals(),
                    "none; required with `authorization.enabled` unless"
                            + " `allow.everyone.if.no.acl.found`",
                    "Principals that bypass ACLs: `User:admin;User:ops`.");

    private AccessKeys() {}

    private static TlsVersions tlsVersions(String text) {
        List<String> names = Stream.of(text.split(",", -1)).map(String::strip).toList();
        for (String name : names) {
            if (!name.equals(TlsCredentials.VERSION) && !name.equals(TlsVersions.TLS_1_2)) {
                throw new IllegalArgumentException(
                        "lists '" + name + "'; only TLSv1.2 and TLSv1.3 are supported");
            }
        }
        if (!names.contains(TlsCredentials.VERSION)) {
            throw new IllegalArgumentException("must include TLSv1.3, which kq's own clients need");
        }
        return names.contains(TlsVersions.TLS_1_2)
                ? TlsVersions.TLS_1_2_AND_1_3
                : TlsVersions.TLS_1_3;
    }
}
