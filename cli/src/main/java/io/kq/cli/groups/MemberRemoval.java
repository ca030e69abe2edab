package io.kq.cli.groups;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.ShellWord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** {@code --remove-member}. */
final class MemberRemoval {

    private MemberRemoval() {}

    /** Removes the instances that are members, and then fails if there were others. */
    static void run(Session session, String group, List<String> instanceIds) {
        Set<String> missing = new TreeSet<>(instanceIds);
        Set<String> removed;
        try {
            removed = session.await(session.admin().removeGroupMembers(group, missing));
        } catch (RejectedException e) {
            throw e.code() == ErrorCode.GROUP_NOT_FOUND
                    ? GroupSelection.notFound(session, e, group)
                    : e;
        }
        print(session, group, removed);
        missing.removeAll(removed);
        if (!missing.isEmpty()) {
            throw CommandFailure.of(
                            ErrorCode.UNKNOWN_MEMBER,
                            "Group '"
                                    + group
                                    + "' has no static member "
                                    + String.join(", ", missing)
                                    + ".")
                    .next("kq groups --describe --group " + ShellWord.of(group) + " --members");
        }
    }

    private static void print(Session session, String group, Set<String> removed) {
        switch (session.format()) {
            case JSON, JSONL -> {
                JsonText json = new JsonText();
                json.beginObject().name("group").value(group);
                json.name("removed").array(removed, json::value).endObject();
                session.terminal().println(json.toString());
            }
            case NAME -> removed.forEach(session.terminal()::println);
            case TABLE, WIDE ->
                    removed.forEach(id ->
                            session.terminal()
                                    .println("Removed " + id + " from group " + group + "."));
        }
    }
}
