package io.kq.runtime.text;

import java.util.Optional;

/**
 * One {@code key=value} setting and where it was given.
 *
 * @param place such as {@code client.properties line 3}; empty if it is not from a file
 * @param ambiguity why {@code value}, which follows Java's rules, may not be what its author meant.
 *     The caller refuses it or warns, unless it is a secret, in which any character is plausible
 * @param untrimmed the value with the blanks around it, such as no-break spaces, which Java keeps
 */
public record Property(
        String key, String value, String place, Optional<String> ambiguity, String untrimmed) {

    /** A setting that is not from a file. */
    public static Property of(String key, String value) {
        return new Property(key, value, "", Optional.empty(), value);
    }

    /** The same setting under another key. */
    public Property withKey(String other) {
        return new Property(other, value, place, ambiguity, untrimmed);
    }

    /** Puts the place, if there is one, before a message. */
    public String at(String message) {
        return place.isEmpty() ? message : place + ": " + message;
    }

    /** Leaves out the value, which may be a secret. */
    @Override
    public String toString() {
        return at(key);
    }
}
