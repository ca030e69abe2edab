package io.kq.broker.console.filter;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A case-insensitive substring search in what the console shows of a record. */
public final class TextSearch {

    /** In the worst case a search takes this many steps for each character of a record. */
    private static final int LENGTH_MAX = 256;

    private static final List<String> SCOPES = List.of("", "key", "value", "headers");

    private final List<String> spellings;
    private final String scope;

    private TextSearch(String text, String scope) {
        // The table shows JSON as it is stored, and an opened record with a space after each name.
        String compact = lower(text).replace("\": ", "\":");
        this.spellings =
                Stream.of(lower(text), compact, compact.replace("\":", "\": ")).distinct().toList();
        this.scope = scope;
    }

    /**
     * A search; empty if there is no text.
     *
     * @param scope {@code key}, {@code value} or {@code headers}; empty: all three
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static Optional<TextSearch> of(String text, String scope) {
        if (text.length() > LENGTH_MAX) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "The search text has "
                            + text.length()
                            + " characters, but the limit is "
                            + LENGTH_MAX
                            + ".");
        }
        if (!SCOPES.contains(scope)) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "The parameter 'in' must be key, value or headers, not '" + scope + "'.");
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(new TextSearch(text, scope));
    }

    public boolean matches(RecordView record) {
        return (covers("key") && occursIn(record.key()))
                || (covers("headers") && record.anyHeader(this::occursInHeader))
                || (covers("value") && occursIn(record.value()));
    }

    private boolean covers(String part) {
        return scope.isEmpty() || scope.equals(part);
    }

    private boolean occursInHeader(String name, Optional<Content> value) {
        return occursIn(name + "=" + value.map(Content::text).orElse("")) || occursIn(value);
    }

    private boolean occursIn(Optional<Content> content) {
        return content.filter(it -> occursIn(it.text()) || occursIn(it.hex())).isPresent();
    }

    private boolean occursIn(String text) {
        return JsonEscapes.anySpelling(
                text, one -> spellings.stream().anyMatch(lower(one)::contains));
    }

    /**
     * By character: {@link String#toLowerCase} depends on neighbours, and can take quadratic time.
     */
    static String lower(String text) {
        StringBuilder lower = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            lower.appendCodePoint(Character.toLowerCase(Character.toUpperCase(codePoint)));
            i += Character.charCount(codePoint);
        }
        return lower.toString();
    }
}
