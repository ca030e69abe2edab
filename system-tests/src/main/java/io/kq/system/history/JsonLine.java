package io.kq.system.history;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;

/** Reads one line of a history or of {@code kq inspect -o jsonl}. */
public final class JsonLine {

    private static final Gson GSON = new GsonBuilder().setStrictness(Strictness.STRICT).create();

    private JsonLine() {}

    /**
     * A new {@code type} whose fields are set from the members of the same names. Other members are
     * ignored, and other fields keep their initial values.
     *
     * @throws IllegalArgumentException if the line is no such JSON object
     */
    public static <T> T read(String line, Class<T> type) {
        T members;
        try {
            members = GSON.fromJson(line, type);
        } catch (JsonParseException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (members == null) {
            throw new IllegalArgumentException("a JSON object was expected");
        }
        return members;
    }
}
