package io.kq.schema.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.kq.schema.format.JsonOutput;
import io.kq.schema.format.JsonTrees;
import io.kq.schema.format.PayloadProblem;
import io.kq.schema.format.WorkBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/** Converts messages to and from Protobuf's JSON mapping. */
final class MessageJson {

    private MessageJson() {}

    /** Fields have the names of the schema, and those with default values are shown. */
    static String print(Descriptor type, ByteBuffer message, WorkBudget budget) {
        try {
            JsonOutput json = new JsonOutput(budget);
            JsonFormat.printer()
                    .usingTypeRegistry(types(type))
                    .preservingProtoFieldNames()
                    .alwaysPrintFieldsWithNoPresence()
                    .omittingInsignificantWhitespace()
                    .appendTo(
                            DynamicMessage.parseFrom(type, CodedInputStream.newInstance(message)),
                            json);
            return json.toString();
        } catch (PayloadProblem problem) {
            throw problem.rejection();
        } catch (IOException | IllegalArgumentException e) {
            throw new PayloadProblem("it has no JSON form: " + e.getMessage()).rejection();
        } catch (StackOverflowError nestedAny) {
            throw PayloadProblem.limit("nested too deeply").rejection();
        }
    }

    static byte[] parse(Descriptor type, String json) {
        try {
            JsonNode value = JsonTrees.read(json, PayloadProblem::new);
            JsonFormat.TypeRegistry types = types(type);
            JsonSpellings spellings = new JsonSpellings(types);
            value = spellings.check(type, value);
            JsonFormat.Parser parser = JsonFormat.parser().usingTypeRegistry(types);
            DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
            // The tree has lost the sign of a negative zero, so the text is used where it can be.
            Optional<String> failure =
                    merge(parser, spellings.hasChanged() ? value.toString() : json, message);
            if (failure.isPresent()) {
                throw locate(parser, type, value, failure.get());
            }
            if (!message.isInitialized()) {
                throw new PayloadProblem("required, but missing")
                        .within(message.findInitializationErrors().get(0));
            }
            return message.build().toByteArray();
        } catch (PayloadProblem problem) {
            throw problem.rejection();
        }
    }

    private static Optional<String> merge(
            JsonFormat.Parser parser, String json, DynamicMessage.Builder message) {
        try {
            parser.merge(json, message);
            return Optional.empty();
        } catch (InvalidProtocolBufferException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The library does not say which field is wrong, so each is parsed on its own. */
    private static PayloadProblem locate(
            JsonFormat.Parser parser, Descriptor type, JsonNode value, String failure) {
        if (type.getFile().getPackage().equals("google.protobuf")) {
            return new PayloadProblem(failure);
        }
        for (Map.Entry<String, JsonNode> member : value.properties()) {
            String name = member.getKey();
            Optional<String> own =
                    merge(
                            parser,
                            "{" + JsonTrees.quote(name) + ":" + member.getValue() + "}",
                            DynamicMessage.newBuilder(type));
            if (own.isPresent()) {
                return type.getFields().stream()
                        .filter(field ->
                                field.getName().equals(name) || field.getJsonName().equals(name))
                        .filter(field ->
                                field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                                        && !field.isRepeated())
                        .findFirst()
                        .map(field ->
                                locate(
                                        parser,
                                        field.getMessageType(),
                                        member.getValue(),
                                        own.get()))
                        .orElseGet(() -> new PayloadProblem(own.get()))
                        .within(name);
            }
        }
        return new PayloadProblem(failure);
    }

    /** The types that an {@code Any} can hold. Collecting them is skipped if there can be none. */
    private static JsonFormat.TypeRegistry types(Descriptor type) {
        boolean hasAny =
                LinkedFile.withImports(type.getFile()).stream()
                        .anyMatch(file -> file.getName().equals("google/protobuf/any.proto"));
        return hasAny
                ? JsonFormat.TypeRegistry.newBuilder()
                        .add(type)
                        .add(BuiltInFiles.valueTypes())
                        .build()
                : JsonFormat.TypeRegistry.getEmptyTypeRegistry();
    }
}
