package io.kq.broker.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Kerberos principal with one or two components: {@code primary[/instance][@REALM]}.
 *
 * @param primary a user or a service
 * @param instance of a service, its host
 * @param realm empty: the name has none
 */
public record KerberosName(String primary, Optional<String> instance, String realm) {

    private static final Pattern FORM = Pattern.compile("([^/@]*)(?:/([^/@]*))?(?:@([^/@]*))?");

    /** Empty if the text has more components, or more than one {@code @}. */
    public static Optional<KerberosName> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                new KerberosName(
                        parts.group(1),
                        Optional.ofNullable(parts.group(2)),
                        Optional.ofNullable(parts.group(3)).orElse("")));
    }

    @Override
    public String toString() {
        return primary
                + instance.map(host -> "/" + host).orElse("")
                + (realm.isEmpty() ? "" : "@" + realm);
    }
}
