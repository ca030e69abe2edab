package io.kq.broker.access;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Something that whoever looks after a cluster's safety wants to know later. Never holds what a
 * request carried, only what it was about, and of that no more than a line can say: strangers
 * choose how much there is, and it may be remembered for a while.
 *
 * @param method such as {@code kq.v1.TopicService/DeleteTopic}
 * @param operation as ACLs have it; empty: it did not come to that
 * @param about resources such as {@code topic:orders}
 * @param detail in a few words; empty: there is no more to say
 * @param result {@code OK}, or the reason why not
 */
record AuditEvent(
        Kind kind,
        Caller caller,
        String method,
        String operation,
        Resources about,
        String detail,
        String result) {

    private static final int TEXT_MAX = 500;

    AuditEvent {
        caller =
                new Caller(
                        caller.principal(),
                        caller.address(),
                        cut(caller.clientId(), TEXT_MAX),
                        cut(caller.requestId(), TEXT_MAX),
                        cut(caller.traceParent(), TEXT_MAX));
        detail = cut(detail, AuditLog.DETAIL_CHARS_MAX);
    }

    private static String cut(String text, int lengthMax) {
        return text.length() > lengthMax ? text.substring(0, lengthMax) + "..." : text;
    }

    /**
     * What an event is about.
     *
     * @param first as many as there is room for
     * @param count of all
     */
    record Resources(List<String> first, int count) {

        private static final int COUNT_MAX = 100;
        private static final int CHARS_MAX = 5_000;

        static Resources of(List<String> all) {
            List<String> first = new ArrayList<>();
            int chars = 0;
            for (String one : all) {
                String name = cut(one, TEXT_MAX);
                chars += name.length();
                if (chars > CHARS_MAX || first.size() == COUNT_MAX) {
                    break;
                }
                first.add(name);
            }
            return new Resources(List.copyOf(first), all.size());
        }
    }

    /** What happened. */
    enum Kind {
        /** Nobody knows who called. */
        UNAUTHENTICATED,
        /** Somebody wanted what they may not do. */
        DENIED,
        /** Somebody changed the cluster, or tried to. */
        CHANGE
    }

    /** Whether another one would only say the same again. */
    String sameness() {
        return String.join(
                "\n",
                kind.name(),
                caller.principal().name(),
                caller.address(),
                method,
                operation,
                result,
                String.join("\n", about.first()));
    }

    /**
     * One line of JSON, in ASCII: nothing in it can end the line or pass for another one.
     *
     * @param repeated how many more there were like it; 0: it stands for itself
     */
    String json(long epochMillis, long repeated) {
        JsonObject json = new JsonObject();
        text(json, "time", Instant.ofEpochMilli(epochMillis).toString());
        text(json, "event", kind.name().toLowerCase(Locale.ROOT));
        text(json, "principal", caller.principal().toString());
        text(json, "address", caller.address());
        text(json, "client", caller.clientId());
        text(json, "request", caller.requestId());
        text(json, "traceparent", caller.traceParent());
        text(json, "method", method);
        text(json, "operation", operation);
        if (about.count() > 0) {
            JsonArray resources = new JsonArray();
            about.first().forEach(resources::add);
            json.add("resources", resources);
            if (about.count() > about.first().size()) {
                json.addProperty("resourceCount", about.count());
            }
        }
        text(json, "detail", detail);
        text(json, "result", result);
        if (repeated > 0) {
            json.addProperty("repeated", repeated);
        }
        return ascii(json.toString());
    }

    private static void text(JsonObject json, String name, String value) {
        if (!value.isEmpty()) {
            json.addProperty(name, value);
        }
    }

    /**
     * Gson leaves most of Unicode as it is, including characters that reorder a terminal's line.
     */
    private static String ascii(String json) {
        StringBuilder ascii = new StringBuilder();
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            ascii.append(c > '~' ? String.format(Locale.ROOT, "\\u%04x", (int) c) : c);
        }
        return ascii.toString();
    }
}
