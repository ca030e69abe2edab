package io.kq.broker;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.protobuf.ProtoServiceDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.Error;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A method that a node serves to clients, called without knowing what it is for. */
record PublicMethod(MethodDescriptor<DynamicMessage, DynamicMessage> method, Message sample) {

    /** What requests name. */
    static final String TOPIC = "hidden-topic";

    static final String GROUP = "hidden-group";
    static final String TRANSACTIONAL_ID = "hidden-id";

    static final String SUBJECT = "hidden-subject";

    /** No node has this id: whoever may do it does no harm. */
    private static final int NOBODY = 4711;

    private static final Map<String, Object> WORDS =
            Map.of(
                    "topic",
                    TOPIC,
                    "topics",
                    TOPIC,
                    "name",
                    TOPIC,
                    "names",
                    TOPIC,
                    "group",
                    GROUP,
                    "subject",
                    SUBJECT,
                    "broker_id",
                    NOBODY,
                    "broker_ids",
                    NOBODY,
                    "node_id",
                    NOBODY,
                    "validate_only",
                    true);

    /**
     * What a call came to.
     *
     * @param refusals of the call, or of single things in it
     */
    record Outcome(List<RejectedException> refusals, String answer) {

        /** Whether who called was the reason of a refusal. */
        boolean isDenied() {
            return refusals.stream()
                    .anyMatch(refusal ->
                            refusal.code() == ErrorCode.PERMISSION_DENIED
                                    || refusal.code() == ErrorCode.UNAUTHENTICATED
                                    || refusal.metadata().containsKey("principal"));
        }
    }

    /** All methods of a service, by the name that gRPC gives it, such as kq.v1.TopicService. */
    static Map<String, PublicMethod> of(String service) {
        Map<String, PublicMethod> methods = new TreeMap<>();
        for (var method : schema(service).getMethods()) {
            MethodType type =
                    method.isClientStreaming()
                            ? MethodType.BIDI_STREAMING
                            : method.isServerStreaming()
                                    ? MethodType.SERVER_STREAMING
                                    : MethodType.UNARY;
            String name = MethodDescriptor.generateFullMethodName(service, method.getName());
            methods.put(
                    name,
                    new PublicMethod(
                            MethodDescriptor.newBuilder(
                                            marshaller(method.getInputType()),
                                            marshaller(method.getOutputType()))
                                    .setType(type)
                                    .setFullMethodName(name)
                                    .build(),
                            sample(method.getInputType())));
        }
        return methods;
    }

    private static com.google.protobuf.Descriptors.ServiceDescriptor schema(String service) {
        try {
            Class<?> generated = Class.forName(service.replace("kq.v1", "io.kq.v1") + "Grpc");
            var descriptor =
                    (io.grpc.ServiceDescriptor)
                            generated.getMethod("getServiceDescriptor").invoke(null);
            var supplier = (ProtoServiceDescriptorSupplier) descriptor.getSchemaDescriptor();
            return Objects.requireNonNull(supplier).getServiceDescriptor();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(service, e);
        }
    }

    private static MethodDescriptor.Marshaller<DynamicMessage> marshaller(Descriptor type) {
        return ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(type));
    }

    /** One of each thing that can be asked for, all of them about the same topic and group. */
    private static Message sample(Descriptor type) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            boolean isOther =
                    field.getRealContainingOneof() != null
                            && field.getRealContainingOneof().getField(0) != field;
            Object value = field.isMapField() || isOther ? null : value(field);
            if (value != null && field.isRepeated()) {
                message.addRepeatedField(field, value);
            } else if (value != null) {
                message.setField(field, value);
            }
        }
        return message.build();
    }

    private static @Nullable Object value(FieldDescriptor field) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            return sample(field.getMessageType());
        }
        if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            EnumValueDescriptor first = field.getEnumType().findValueByNumber(1);
            return field.getName().equals("type") ? first : null;
        }
        if (field.getName().equals("transactional_id")) {
            // In a batch it is optional, and would need a further right.
            return field.getContainingType().getName().equals("ProduceBatch")
                    ? null
                    : TRANSACTIONAL_ID;
        }
        return WORDS.get(field.getName());
    }

    /** Calls it with its sample and waits for the end, or the first word of one without end. */
    Outcome call(Channel channel) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        List<RejectedException> refusals = new ArrayList<>();
        StringBuilder answer = new StringBuilder();
        ClientCall<DynamicMessage, DynamicMessage> call =
                channel.newCall(
                        method, CallOptions.DEFAULT.withDeadlineAfter(30, TimeUnit.SECONDS));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(DynamicMessage message) {
                        answer.append(message);
                        collect(message, refusals);
                        if (method.getType() == MethodType.SERVER_STREAMING) {
                            call.cancel("seen enough", null);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (!status.isOk() && answer.isEmpty()) {
                            refusals.add(RejectionCodec.fromStatus(status, trailers));
                        }
                        outcome.complete(new Outcome(refusals, answer.toString()));
                    }
                },
                new Metadata());
        call.request(100);
        call.sendMessage((DynamicMessage) sample);
        call.halfClose();
        return outcome.join();
    }

    /** Errors wherever they are in an answer. */
    private static void collect(Message message, List<RejectedException> refusals) {
        if (message.getDescriptorForType().equals(Error.getDescriptor())) {
            try {
                refusals.add(RejectionCodec.fromProto(Error.parseFrom(message.toByteString())));
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }
        for (Object value : message.getAllFields().values()) {
            for (Object one : value instanceof List<?> many ? many : List.of(value)) {
                if (one instanceof Message inner) {
                    collect(inner, refusals);
                }
            }
        }
    }
}
