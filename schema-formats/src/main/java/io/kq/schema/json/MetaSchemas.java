package io.kq.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The schemas that describe schemas, from the copies in networknt's jar. Any thread. */
final class MetaSchemas {

    private static final Pattern ADDRESS =
            Pattern.compile(
                    "https?://json-schema\\.org(/draft-0[467]/|/draft/(?:2019-09|2020-12)/)"
                            + "(schema|meta/[a-z-]+)");

    /** In a meta-schema that nothing extends, these always lead to its root. */
    private static final Pattern DYNAMIC_REF =
            Pattern.compile("\"\\$(recursive|dynamic)Ref\": *\"#(meta)?\"");

    private MetaSchemas() {}

    /** The meta-schema or the vocabulary with this URI. Nothing is fetched. */
    static Optional<String> find(String uri) {
        Matcher address = ADDRESS.matcher(uri);
        if (!address.matches()) {
            return Optional.empty();
        }
        String directory = address.group(1);
        String toRoot = "\"\\$ref\": \"https://json-schema.org" + directory + "schema\"";
        try (InputStream in =
                SpecificationVersion.class.getResourceAsStream(directory + address.group(2))) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(
                            DYNAMIC_REF
                                    .matcher(new String(in.readAllBytes(), UTF_8))
                                    .replaceAll(toRoot));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
