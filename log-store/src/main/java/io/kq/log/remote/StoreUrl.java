package io.kq.log.remote;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The location of an object store. It never contains a secret. */
public sealed interface StoreUrl {

    /**
     * Parses {@code s3://bucket/prefix} or {@code file:///directory}.
     *
     * @throws IllegalArgumentException with the end of a sentence, which does not repeat the text
     */
    static StoreUrl parse(String text) {
        if (text.startsWith("s3://")) {
            return Bucket.parse(text);
        }
        if (text.startsWith("file:///")) {
            return Directory.parse(text);
        }
        throw new IllegalArgumentException("is neither s3://bucket/prefix nor file:///directory");
    }

    /**
     * A location in an S3 bucket.
     *
     * @param prefix without slashes at its ends; may be empty
     */
    record Bucket(String name, String prefix) implements StoreUrl {

        private static final Pattern FORM =
                Pattern.compile("s3://([A-Za-z0-9][A-Za-z0-9._-]{2,254})(?:/(.*?)/?)?");

        /** S3 allows 1024 bytes for a whole key. */
        private static final int PREFIX_MAX = 512;

        private static Bucket parse(String text) {
            if (text.contains("@") || text.contains("?")) {
                throw new IllegalArgumentException(
                        "has credentials or parameters, which belong in settings of their own");
            }
            Matcher parts = FORM.matcher(text);
            if (!parts.matches()) {
                throw new IllegalArgumentException(
                        "has no valid bucket name after s3://; a server's address belongs in"
                                + " remote.storage.endpoint");
            }
            String prefix = parts.group(2) == null ? "" : parts.group(2);
            if (!prefix.isEmpty()
                    && (prefix.length() > PREFIX_MAX || !ObjectKeys.isValid(prefix))) {
                throw new IllegalArgumentException(
                        "has an invalid prefix: use at most "
                                + PREFIX_MAX
                                + " letters, digits and ._=- in parts that are separated by / and"
                                + " do not start with a dot");
            }
            return new Bucket(parts.group(1), prefix);
        }

        @Override
        public String toString() {
            return "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix);
        }
    }

    /** A directory that all nodes share. */
    record Directory(Path path) implements StoreUrl {

        private static Directory parse(String text) {
            try {
                return new Directory(Path.of(new URI(text)).normalize());
            } catch (URISyntaxException | IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "is not a valid file URL; use forward slashes, and percent-encoding such"
                                + " as %20 for a space");
            }
        }

        @Override
        public String toString() {
            String url = path.toUri().toString();
            return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
        }
    }
}
