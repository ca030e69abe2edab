package io.kq.log.remote;

import java.util.regex.Pattern;

/**
 * The keys that mean the same in every store: parts of letters, digits and {@code ._=-}, separated
 * by slashes. No part starts with a dot, so none can lead out of a directory.
 */
public final class ObjectKeys {

    private static final Pattern PART = Pattern.compile("[A-Za-z0-9_=-][A-Za-z0-9._=-]*");

    private ObjectKeys() {}

    public static boolean isValid(String key) {
        for (String part : key.split("/", -1)) {
            if (!PART.matcher(part).matches()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns a valid key. Keys are also read from manifests, so an invalid one need not be a bug.
     *
     * @throws ObjectStoreException REJECTED
     */
    public static String checked(String key) throws ObjectStoreException {
        if (!isValid(key)) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.REJECTED, "'" + key + "' is not a valid object key");
        }
        return key;
    }

    /** As {@link #checked}, for the start of a key, which may be empty. */
    public static String checkedPrefix(String prefix) throws ObjectStoreException {
        if (!prefix.isEmpty()) {
            checked(prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix);
        }
        return prefix;
    }
}
