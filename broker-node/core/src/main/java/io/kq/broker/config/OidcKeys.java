package io.kq.broker.config;

import io.kq.metadata.record.FeatureLevel;

/** Settings of the console's single sign-on; part of {@link KeyCatalog#ALL}. */
public final class OidcKeys {

    public static final ConfigKey<String> ISSUER =
            ConfigKey.absent(
                    "console.oidc.issuer",
                    ConfigType.text(),
                    "none: no single sign-on",
                    "The issuer URL of the OpenID Connect provider through which users sign in to"
                            + " the console. Must be https, except on loopback.");

    public static final ConfigKey<String> CLIENT_ID =
            ConfigKey.absent(
                    "console.oidc.client.id",
                    ConfigType.text(),
                    "required with `console.oidc.issuer`",
                    "The console's client id at the provider.");

    public static final ConfigKey<String> CLIENT_SECRET =
            ConfigKey.absent(
                    "console.oidc.client.secret",
                    ConfigType.secret(),
                    "none: a public client",
                    "The client's secret. It never reaches the browser.");

    public static final ConfigKey<String> SCOPES =
            ConfigKey.of(
                    "console.oidc.scopes",
                    ConfigType.text(),
                    "openid,profile,email",
                    "The scopes to request. Some providers need `groups` to list a user's groups,"
                            + " and `offline_access` to renew a session.");

    public static final ConfigKey<String> PARAMETERS =
            ConfigKey.absent(
                    "console.oidc.parameters",
                    ConfigType.text(),
                    "none",
                    "Further parameters of the authorization request, as a URL query. Google renews"
                            + " a session only with `access_type=offline&prompt=consent`.");

    public static final ConfigKey<Boolean> GROUPS_REQUIRED =
            ConfigKey.absent(
                            "console.oidc.groups.required",
                            ConfigType.flag(),
                            "If neither the ID token nor UserInfo has the groups claim: `true`"
                                    + " gives the user the denies of all groups, and `false` no"
                                    + " groups.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_5,
                            "Gives a user whose groups the provider never lists the [denies of all"
                                    + " groups](../deploy/logins.md#single-sign-on)")
                    .appliedByReader();

    public static final ConfigKey<String> USER_CLAIM =
            ConfigKey.absent(
                    "console.oidc.user.claim",
                    ConfigType.text(),
                    "`auth.jwt.claim`",
                    "The claim that holds the principal. Choose one that users cannot"
                            + " change. `email` also needs `email_verified`.");

    public static final ConfigKey<String> CA =
            ConfigKey.absent(
                    "console.oidc.ca",
                    ConfigType.text(),
                    "the system trust store",
                    "A PEM file with the CAs to trust for the provider.");

    private OidcKeys() {}
}
