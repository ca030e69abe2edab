package io.kq.client.fake;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A node of a later version. Its responses are derived from the descriptors: every enum, string and
 * oneof has a value that this version does not know, and every message has an unknown field.
 */
public final class NewerNode implements AutoCloseable {

    public static final String NEW_NAME = "NEW_NAME";

    private static final int NEW_NUMBER = 999;
    private static final UnknownFieldSet NEW_FIELD =
            UnknownFieldSet.newBuilder()
                    .addField(NEW_NUMBER, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                    .build();

    private final Set<String> called = ConcurrentHashMap.newKeySet();
    private final Server server;

    public NewerNode(List<Descriptors.ServiceDescriptor> services) throws IOException {
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        services.forEach(service -> builder.addService(serve(service)));
        server = builder.directExecutor().build().start();
    }

    public String address() {
        return "127.0.0.1:" + server.getPort();
    }

    /** The names of the methods to which it has responded. */
    public Set<String> called() {
        return Set.copyOf(called);
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private ServerServiceDefinition serve(Descriptors.ServiceDescriptor service) {
        var definition = ServerServiceDefinition.builder(service.getFullName());
        for (Descriptors.MethodDescriptor method : service.getMethods()) {
            definition.addMethod(
                    MethodDescriptor.newBuilder(
                                    marshaller(method.getInputType()),
                                    marshaller(method.getOutputType()))
                            .setType(MethodDescriptor.MethodType.UNARY)
                            .setFullMethodName(service.getFullName() + "/" + method.getName())
                            .build(),
                    ServerCalls.asyncUnaryCall((request, responses) -> {
                        called.add(method.getName());
                        responses.onNext(message(method.getOutputType()));
                        responses.onCompleted();
                    }));
        }
        return definition.build();
    }

    private static MethodDescriptor.Marshaller<DynamicMessage> marshaller(Descriptor type) {
        return ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(type));
    }

    private DynamicMessage message(Descriptor type) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRepeated()) {
                message.addRepeatedField(field, value(field));
            } else if (field.getRealContainingOneof() == null) {
                message.setField(field, value(field));
            }
        }
        return message.setUnknownFields(NEW_FIELD).build();
    }

    private Object value(FieldDescriptor field) {
        return switch (field.getName()) {
            case "next_page_token" -> "";
            case "principal" -> NEW_NAME + ":alice";
            case "host" -> "127.0.0.1";
            case "port" -> server.getPort();
            case "address" -> address();
            case "topic_id" -> ByteString.copyFrom(new byte[16]);
            case "done" -> called.contains("GetMirrorTask");
            default ->
                    switch (field.getJavaType()) {
                        case ENUM ->
                                field.getEnumType().findValueByNumberCreatingIfUnknown(NEW_NUMBER);
                        case STRING -> NEW_NAME;
                        case MESSAGE -> message(field.getMessageType());
                        case INT -> 0;
                        case LONG -> 0L;
                        case FLOAT -> 0f;
                        case DOUBLE -> 0d;
                        case BOOLEAN -> false;
                        case BYTE_STRING -> ByteString.EMPTY;
                    };
        };
    }
}
