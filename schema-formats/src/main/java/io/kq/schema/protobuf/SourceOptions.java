package io.kq.schema.protobuf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.internal.parser.OptionElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Options in source form: uninterpreted, with their name and value as text. This keeps custom
 * options whose definition the registry does not have.
 */
final class SourceOptions {

    private static final String OPTIONS = "options";
    private static final String UNINTERPRETED = "uninterpreted_option";

    /** An option as it is written: {@code (pkg.extension).field = value}. */
    record Option(String name, String value) {
        boolean isCustom() {
            return name.startsWith("(");
        }

        @Override
        public String toString() {
            return name + " = " + value;
        }
    }

    private SourceOptions() {}

    /** Adds options to any descriptor that can have some. */
    static void add(Message.Builder owner, List<OptionElement> elements) {
        FieldDescriptor field = owner.getDescriptorForType().findFieldByName(OPTIONS);
        Message.Builder options = owner.newBuilderForField(field);
        for (OptionElement element : elements) {
            Option option = option(element);
            options.addRepeatedField(
                    options.getDescriptorForType().findFieldByName(UNINTERPRETED),
                    UninterpretedOption.newBuilder()
                            .setIdentifierValue(option.name())
                            .setAggregateValue(option.value())
                            .build());
        }
        if (!elements.isEmpty()) {
            owner.setField(field, options.build());
        }
    }

    private static Option option(OptionElement element) {
        String name = element.isParenthesized() ? "(" + element.getName() + ")" : element.getName();
        if (element.getValue() instanceof OptionElement inner) {
            Option nested = option(inner);
            return new Option(name + "." + nested.name(), nested.value());
        }
        return new Option(
                name,
                element.getKind() == OptionElement.Kind.STRING
                        ? text(element.getValue())
                        : bare(element.getValue()));
    }

    private static String bare(Object value) {
        return value instanceof String word ? word : text(value);
    }

    private static String text(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> entry.getKey() + ": " + text(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream()
                    .map(SourceOptions::text)
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof OptionElement.OptionPrimitive primitive) {
            return bare(primitive.getValue());
        }
        return quote(value.toString());
    }

    /** A string literal. Characters outside ASCII stay, since Wire reads escapes as characters. */
    static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.chars()
                .forEach(
                        c -> {
                            if (c == '"' || c == '\\') {
                                quoted.append('\\');
                            }
                            quoted.append(
                                    c < ' '
                                            ? String.format(Locale.ROOT, "\\x%02x", c)
                                            : String.valueOf((char) c));
                        });
        return quoted.append('"').toString();
    }

    /** The options in source form, whether or not they are interpreted. */
    static List<Option> of(MessageOrBuilder options) {
        List<Option> all = new ArrayList<>();
        options.getAllFields()
                .forEach(
                        (field, value) -> {
                            for (Object one :
                                    field.isRepeated() ? (List<?>) value : List.of(value)) {
                                all.add(
                                        one instanceof UninterpretedOption written
                                                ? new Option(
                                                        written.getIdentifierValue(),
                                                        written.getAggregateValue())
                                                : new Option(
                                                        field.isExtension()
                                                                ? "(" + field.getFullName() + ")"
                                                                : field.getName(),
                                                        valueText(field, one)));
                            }
                        });
        return all;
    }

    private static String valueText(FieldDescriptor field, Object value) {
        if (value instanceof List<?> list) {
            return list.stream()
                    .map(one -> valueText(field, one))
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof Message message) {
            return message.getAllFields().entrySet().stream()
                    .filter(entry -> !entry.getKey().isExtension())
                    .map(
                            entry ->
                                    entry.getKey().getName()
                                            + ": "
                                            + valueText(entry.getKey(), entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof ByteString bytes) {
            return quote(bytes.toString(ISO_8859_1));
        }
        return switch (field.getType()) {
            case STRING -> quote((String) value);
            case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
            default -> value.toString();
        };
    }

    /**
     * Replaces the source options in a descriptor and all its parts with real ones. Custom options
     * that {@code extensions} do not define are dropped.
     *
     * @param scope the package, against which the names of extensions are resolved
     */
    static Message interpret(Message proto, String scope, ExtensionRegistry extensions) {
        Message.Builder result = proto.toBuilder();
        proto.getAllFields()
                .forEach(
                        (field, value) -> {
                            if (field.getName().equals(OPTIONS)) {
                                Message.Builder options = result.newBuilderForField(field);
                                of((Message) value)
                                        .forEach(option -> set(options, option, scope, extensions));
                                result.setField(field, options.buildPartial());
                            } else if (field.isRepeated()
                                    && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                                result.setField(
                                        field,
                                        ((List<?>) value)
                                                .stream()
                                                        .map(
                                                                part ->
                                                                        interpret(
                                                                                (Message) part,
                                                                                scope,
                                                                                extensions))
                                                        .toList());
                            }
                        });
        return result.buildPartial();
    }

    private static void set(
            Message.Builder options, Option option, String scope, ExtensionRegistry extensions) {
        String name = option.name();
        String text = name + ": " + option.value();
        if (option.isCustom()) {
            int end = name.indexOf(')');
            Optional<String> extension = resolve(name.substring(1, end), scope, extensions);
            if (extension.isEmpty()) {
                return;
            }
            List<String> path =
                    Arrays.stream(name.substring(end + 1).split("\\.", -1)).skip(1).toList();
            text =
                    "["
                            + extension.get()
                            + "]"
                            + path.stream().map(step -> " { " + step).collect(Collectors.joining())
                            + ": "
                            + option.value()
                            + " }".repeat(path.size());
        }
        try {
            TextFormat.merge(text, extensions, options);
        } catch (TextFormat.ParseException e) {
            // Wire keeps too little of a custom value for a failure to prove that it is wrong.
            if (!option.isCustom()) {
                throw LinkedFile.invalid("unknown option, or an invalid value: " + option);
            }
        }
    }

    private static Optional<String> resolve(
            String name, String scope, ExtensionRegistry extensions) {
        for (String outer = name.startsWith(".") ? "" : scope;
                ;
                outer = outer.substring(0, Math.max(0, outer.lastIndexOf('.')))) {
            String candidate = outer.isEmpty() ? name.replaceFirst("^\\.", "") : outer + "." + name;
            if (extensions.findImmutableExtensionByName(candidate) != null) {
                return Optional.of(candidate);
            }
            if (outer.isEmpty()) {
                return Optional.empty();
            }
        }
    }
}
