package io.kq.mirror.control;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Names the groups whose state or output may be wrong after a failover. Their offsets are older
 * than the records that they wrote in the same transactions. Pure.
 */
final class RepeatedWork {

    private static final int NAMED_MAX = 20;
    private static final String GUIDE =
            " See 'Rebuild application state' in docs/operate/mirroring.md.";

    private RepeatedWork() {}

    /** Streams names a changelog {@code GROUP-STORE-changelog}, and both names may have dashes. */
    static List<String> warnings(Collection<String> groups, Collection<String> topics) {
        Map<String, List<String>> changelogs = new TreeMap<>();
        List<String> unowned = new ArrayList<>();
        for (String topic : topics.stream().filter(name -> name.endsWith("-changelog")).toList()) {
            List<String> owners =
                    groups.stream().filter(group -> topic.startsWith(group + "-")).toList();
            owners.forEach(group ->
                    changelogs.computeIfAbsent(group, first -> new ArrayList<>()).add(topic));
            if (owners.isEmpty()) {
                unowned.add(topic);
            }
        }
        List<String> warnings = new ArrayList<>();
        changelogs.forEach((group, own) ->
                warnings.add(
                        "The state of group '"
                                + group
                                + "' may count records twice, also with exactly-once: it"
                                + " can be newer than the group's offsets."
                                + GUIDE
                                + " It is in "
                                + named(own)
                                + "."));
        if (!unowned.isEmpty()) {
            warnings.add("No group has offsets for the state in " + named(unowned) + "." + GUIDE);
        }
        List<String> others =
                groups.stream().filter(group -> !changelogs.containsKey(group)).toList();
        if (!others.isEmpty()) {
            warnings.add(
                    "If they commit offsets in transactions, these groups may repeat committed"
                            + " output and state changes: "
                            + named(others)
                            + ".");
        }
        return warnings;
    }

    private static String named(List<String> names) {
        return names.stream().sorted().limit(NAMED_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "");
    }
}
