package io.kq.broker.console.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;

/**
 * Messages as JSON in protobuf's own mapping: names in lowerCamelCase, 64-bit numbers and bytes
 * (base64) as strings. One line.
 */
final class Json {

    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer()
                    .alwaysPrintFieldsWithNoPresence()
                    .omittingInsignificantWhitespace();

    private static final JsonFormat.Parser PARSER = JsonFormat.parser();

    /**
     * In a row. Java takes many seconds for a number of a million digits, before it is found to be
     * too large; and nobody has said yet who he is.
     */
    private static final int DIGITS_MAX = 1_000;

    private Json() {}

    static String print(Message message) {
        try {
            return PRINTER.print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("only messages with Any cannot be printed", e);
        }
    }

    /**
     * Reads a body.
     *
     * @throws io.kq.protocol.RejectedException INVALID_ARGUMENT, and says what is wrong with it
     */
    static <B extends Message.Builder> B parse(String json, B into) {
        if (hasEndlessNumber(json)) {
            throw ApiCall.invalid(
                    "the body cannot be read: a number in it has more than "
                            + DIGITS_MAX
                            + " digits");
        }
        try {
            PARSER.merge(json.isBlank() ? "{}" : json, into);
            return into;
        } catch (InvalidProtocolBufferException e) {
            throw ApiCall.invalid("the body cannot be read: " + e.getMessage());
        }
    }

    /** The same as a message of the type of {@code empty}. */
    @SuppressWarnings("unchecked") // A message's builder builds that message's type.
    static <M extends Message> M read(String json, M empty) {
        return (M) parse(json, empty.newBuilderForType()).build();
    }

    private static boolean hasEndlessNumber(String json) {
        int digits = 0;
        for (int i = 0; i < json.length() && digits <= DIGITS_MAX; i++) {
            digits = Character.isDigit(json.charAt(i)) ? digits + 1 : 0;
        }
        return digits > DIGITS_MAX;
    }
}
