package io.kq.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.kq.schema.format.WorkBudget;
import java.util.Collection;
import java.util.List;

/**
 * Charges what linking a file is about to take. Every descriptor repeats the names of its scopes,
 * and a type name is looked up in each scope of each import. One use.
 */
final class LinkingCost {

    private static final int BYTES_PER_DESCRIPTOR = 450;
    private static final int BYTES_PER_SYMBOL = 120;

    /** The length of a qualified name, and the number of its parts. */
    private record Scope(long length, long parts) {
        static Scope of(String name) {
            return new Scope(name.length(), 1 + name.chars().filter(c -> c == '.').count());
        }

        Scope with(String name) {
            Scope inner = of(name);
            return new Scope(length + 1 + inner.length, parts + inner.parts);
        }
    }

    private final WorkBudget budget;
    private final int importCount;

    private LinkingCost(WorkBudget budget, int importCount) {
        this.budget = budget;
        this.importCount = importCount;
    }

    /**
     * Charges for linking the file, and for interpreting its options.
     *
     * @param imports all files that it can see, directly or through public imports
     */
    static void before(
            FileDescriptorProto file, Collection<FileDescriptor> imports, WorkBudget budget) {
        LinkingCost cost = new LinkingCost(budget, imports.size());
        cost.definePackage(file.getPackage());
        imports.forEach(imported -> cost.definePackage(imported.getPackage()));
        budget.spend((long) file.getDependencyCount() * (1 + imports.size() / 16));
        Scope scope = Scope.of(file.getPackage());
        cost.options(file, file.getOptions(), scope);
        file.getMessageTypeList().forEach(message -> cost.message(message, scope));
        file.getEnumTypeList().forEach(type -> cost.enumeration(type, scope));
        file.getExtensionList().forEach(field -> cost.field(field, scope));
        file.getServiceList().forEach(service -> cost.service(service, scope));
    }

    /** Charges for collecting the extensions and types of these files. */
    static void search(Collection<FileDescriptor> files, WorkBudget budget) {
        files.forEach(file -> budget.spend(1 + file.toProto().getSerializedSize() / 32));
    }

    /** Reserves the memory for the qualified type names of the normalized form. */
    static void after(FileDescriptor file, WorkBudget budget) {
        long length = typeNames(file.getExtensions());
        for (Descriptor message : LinkedFile.messages(file)) {
            length += typeNames(message.getFields()) + typeNames(message.getExtensions());
        }
        length +=
                file.getServices().stream()
                        .flatMap(service -> service.getMethods().stream())
                        .mapToLong(method ->
                                (long) method.getInputType().getFullName().length()
                                        + method.getOutputType().getFullName().length())
                        .sum();
        // Printing holds them in the descriptor, in lines, in a block, and in the indented block.
        budget.spend(length / 16);
        budget.reserve(5 * length);
    }

    private static long typeNames(List<FieldDescriptor> fields) {
        long length = 0;
        for (FieldDescriptor field : fields) {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                length += field.getMessageType().getFullName().length();
            } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                length += field.getEnumType().getFullName().length();
            }
            length += field.isExtension() ? field.getContainingType().getFullName().length() : 0;
        }
        return length;
    }

    /** Each prefix of a package is a symbol. */
    private void definePackage(String name) {
        Scope scope = Scope.of(name);
        budget.spend(scope.parts() * (1 + scope.length() / 16));
        budget.allocate(scope.parts() * (BYTES_PER_SYMBOL + scope.length()));
    }

    private Scope define(String name, Scope outer) {
        Scope scope = outer.with(name);
        budget.spend(1 + scope.length() / 16);
        budget.allocate(BYTES_PER_DESCRIPTOR + 2 * scope.length());
        return scope;
    }

    private void lookUp(String name, Scope from) {
        if (!name.isEmpty()) {
            budget.spend(
                    from.parts() * (1 + importCount / 4 + (from.length() + name.length()) / 16));
        }
    }

    /**
     * The names of custom options are looked up as well, and the shortest takes a few bytes of
     * their owner.
     */
    private void options(Message owner, Message options, Scope from) {
        budget.spend(owner.getSerializedSize() / 8 * (from.parts() * from.length() / 1_024));
        merge(options);
    }

    /** Options that set parts of one message each copy what the earlier ones have set. */
    private void merge(Message options) {
        budget.spend((long) SourceOptions.of(options).size() * options.getSerializedSize() / 128);
    }

    private void message(DescriptorProto message, Scope outer) {
        Scope scope = define(message.getName(), outer);
        // The rules of the language compare each field with each reservation.
        long reservations =
                (long) message.getReservedRangeCount()
                        + message.getReservedNameCount()
                        + message.getExtensionRangeCount();
        budget.spend(message.getFieldCount() * reservations / 4);
        message.getFieldList().forEach(field -> field(field, scope));
        message.getExtensionList().forEach(field -> field(field, scope));
        message.getOneofDeclList().forEach(oneof -> define(oneof.getName(), scope));
        message.getEnumTypeList().forEach(type -> enumeration(type, scope));
        message.getNestedTypeList().forEach(nested -> message(nested, scope));
        message.getOneofDeclList().forEach(oneof -> merge(oneof.getOptions()));
        options(message, message.getOptions(), scope);
    }

    private void field(FieldDescriptorProto field, Scope outer) {
        Scope scope = define(field.getName(), outer);
        merge(field.getOptions());
        lookUp(field.getTypeName(), scope);
        lookUp(field.getExtendee(), scope);
        if (field.getType() != FieldDescriptorProto.Type.TYPE_STRING
                && field.getType() != FieldDescriptorProto.Type.TYPE_BYTES) {
            budget.spend(SourceScan.stepsAsNumber(field.getDefaultValue().length()));
        }
    }

    private void enumeration(EnumDescriptorProto type, Scope outer) {
        Scope scope = define(type.getName(), outer);
        long reservations = (long) type.getReservedRangeCount() + type.getReservedNameCount();
        budget.spend(type.getValueCount() * reservations / 4);
        merge(type.getOptions());
        type.getValueList().forEach(value -> merge(value.getOptions()));
        type.getValueList().forEach(value -> define(value.getName(), scope));
    }

    private void service(ServiceDescriptorProto service, Scope outer) {
        Scope scope = define(service.getName(), outer);
        merge(service.getOptions());
        service.getMethodList()
                .forEach(method -> {
                    merge(method.getOptions());
                    Scope own = define(method.getName(), scope);
                    lookUp(method.getInputType(), own);
                    lookUp(method.getOutputType(), own);
                });
    }
}
