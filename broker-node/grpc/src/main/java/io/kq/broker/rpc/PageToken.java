package io.kq.broker.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Base64;

/**
 * The pages of lists, as the API has them everywhere. Where one ends, a token says after which name
 * the list goes on: opaque to clients, and of no use for anything else.
 */
public final class PageToken {

    /** What one page has at most. */
    public static final int SIZE_MAX = 1000;

    private static final int SIZE_DEFAULT = 100;

    private static final String PREFIX = "1:";

    private PageToken() {}

    /**
     * How much the next page has at most.
     *
     * @param asked {@code page_size}; 0: not said
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static int size(int asked) {
        if (asked < 0) {
            throw new RejectedException(ErrorCode.INVALID_ARGUMENT, "page_size is negative")
                    .with("field", "page_size");
        }
        return asked == 0 ? SIZE_DEFAULT : Math.min(asked, SIZE_MAX);
    }

    public static String after(String name) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString((PREFIX + name).getBytes(UTF_8));
    }

    /** The name; empty for the first page. */
    public static String parse(String token) {
        if (token.isEmpty()) {
            return "";
        }
        try {
            String text = new String(Base64.getUrlDecoder().decode(token), UTF_8);
            if (text.startsWith(PREFIX)) {
                return text.substring(PREFIX.length());
            }
        } catch (IllegalArgumentException e) {
            // Refused below.
        }
        throw unknown();
    }

    /** The refusal of a token that the list did not make. */
    public static RejectedException unknown() {
        return new RejectedException(
                        ErrorCode.INVALID_ARGUMENT, "page_token was not returned by a list call")
                .with("field", "page_token");
    }
}
