package io.kq.cli.groups;

import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;

/** {@code --retry-now}. */
final class RetryNow {

    private RetryNow() {}

    static void run(Session session, String group) {
        long count = session.await(session.admin().shareGroups().endBackoffs(group));
        session.terminal()
                .println(
                        switch (session.format()) {
                            case JSON, JSONL -> json(group, count);
                            case NAME -> group;
                            case TABLE, WIDE ->
                                    "Ended the backoff of "
                                            + count
                                            + (count == 1 ? " record." : " records.");
                        });
    }

    private static String json(String group, long count) {
        JsonText json = new JsonText();
        json.beginObject().name("group").value(group).name("records").value(count).endObject();
        return json.toString();
    }
}
