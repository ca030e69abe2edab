package io.kq.broker.rest;

import com.google.gson.JsonPrimitive;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The text of a response, produced in short fragments as the client reads. It refers to the
 * registry's own strings, so a slow reader of a long response holds no copy of them. Single use.
 */
@FunctionalInterface
interface ResponseText {

    /** The characters that a fragment takes of a long string. */
    int SLICE_LENGTH = 2 << 10;

    /** The next fragment; empty after the last. */
    Optional<String> next();

    /** Text that is sent as it is. */
    static ResponseText of(String text) {
        return slices(text, slice -> slice);
    }

    /** A JSON string. */
    static ResponseText quoted(String text) {
        return concat(List.of(of("\""), slices(text, ResponseText::escape), of("\"")));
    }

    private static String escape(String text) {
        String quoted = new JsonPrimitive(text).toString();
        return quoted.substring(1, quoted.length() - 1);
    }

    /** A JSON array. An element is computed when its turn comes. */
    static ResponseText array(Stream<ResponseText> elements) {
        Iterator<ResponseText> rest = elements.iterator();
        Iterator<String> separators = Stream.iterate("", first -> ",").iterator();
        ResponseText joined =
                flatten(() ->
                        rest.hasNext()
                                ? Optional.of(concat(List.of(of(separators.next()), rest.next())))
                                : Optional.empty());
        return concat(List.of(of("["), joined, of("]")));
    }

    static ResponseText concat(List<ResponseText> parts) {
        Iterator<ResponseText> rest = parts.iterator();
        return flatten(() -> rest.hasNext() ? Optional.of(rest.next()) : Optional.empty());
    }

    private static ResponseText flatten(Supplier<Optional<ResponseText>> parts) {
        return new ResponseText() {
            private Optional<ResponseText> current = Optional.of(Optional::empty);

            @Override
            public Optional<String> next() {
                for (; current.isPresent(); current = parts.get()) {
                    Optional<String> fragment = current.get().next();
                    if (fragment.isPresent()) {
                        return fragment;
                    }
                }
                return Optional.empty();
            }
        };
    }

    private static ResponseText slices(String text, Function<String, String> encoding) {
        return new ResponseText() {
            private int position;

            @Override
            public Optional<String> next() {
                int start = position;
                position = Math.min(text.length(), start + SLICE_LENGTH);
                if (position < text.length() && Character.isLowSurrogate(text.charAt(position))) {
                    position++;
                }
                return start == position
                        ? Optional.empty()
                        : Optional.of(encoding.apply(text.substring(start, position)));
            }
        };
    }
}
