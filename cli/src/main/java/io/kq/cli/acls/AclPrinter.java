package io.kq.cli.acls;

import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.cli.shell.TextTable;
import io.kq.protocol.acl.AclBinding;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints ACLs, as Kafka's tool does: by resource. */
final class AclPrinter {

    private final Session session;

    AclPrinter(Session session) {
        this.session = session;
    }

    /**
     * What there is, or was removed.
     *
     * @param heading before each resource
     * @param name of the array that a JSON document has
     */
    void print(String heading, String name, Collection<AclBinding> bindings) {
        print(heading, "", name, bindings);
    }

    /** The same with the blanks that Kafka's tool has around what it adds. */
    void printAdded(Collection<AclBinding> bindings) {
        print("Adding ACLs for resource", " ", "added", bindings);
    }

    private void print(String heading, String blank, String name, Collection<AclBinding> bindings) {
        Terminal terminal = session.terminal();
        switch (session.format()) {
            case JSON, JSONL -> session.printJson(name, bindings, AclPrinter::write);
            case WIDE, NAME -> table(bindings).print(terminal);
            case TABLE ->
                    byResource(bindings)
                            .forEach((resource, entries) -> {
                                terminal.println(heading + " `" + resource + "`:" + blank);
                                terminal.println(blank + String.join("\n", entries));
                                terminal.println("");
                            });
        }
    }

    /** Indented entries by resource, in their order. */
    static Map<String, List<String>> byResource(Collection<AclBinding> bindings) {
        return bindings.stream()
                .collect(
                        Collectors.groupingBy(
                                KafkaWords::resource,
                                LinkedHashMap::new,
                                Collectors.mapping(
                                        binding -> "\t" + KafkaWords.entry(binding),
                                        Collectors.toList())));
    }

    /** Has a column of hosts only if an ACL names one. */
    private static TextTable table(Collection<AclBinding> bindings) {
        int columns = bindings.stream().allMatch(AclBinding::isForAllHosts) ? 6 : 7;
        String[] heading = {
            "PRINCIPAL", "PERMISSION", "OPERATION", "RESOURCE", "PATTERN", "NAME", "HOST"
        };
        TextTable table = new TextTable(Arrays.copyOf(heading, columns));
        for (AclBinding binding : bindings) {
            String[] cells = {
                binding.principal().toString(),
                binding.permission().name(),
                binding.operation().name(),
                binding.type().name(),
                binding.pattern().name(),
                binding.name(),
                binding.host()
            };
            table.row(Arrays.copyOf(cells, columns));
        }
        return table;
    }

    private static void write(JsonText json, AclBinding binding) {
        json.beginObject();
        json.name("resourceType").value(binding.type().name());
        json.name("resourceName").value(binding.name());
        json.name("patternType").value(binding.pattern().name());
        json.name("principal").value(binding.principal().toString());
        json.name("operation").value(binding.operation().name());
        json.name("permission").value(binding.permission().name());
        if (!binding.isForAllHosts()) {
            json.name("host").value(binding.host());
        }
        json.endObject();
    }
}
