package io.kq.system.history;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import java.util.List;
import java.util.Locale;

/** Events as lines and back. Names are short, since there are millions of lines. */
final class EventText {

    private EventText() {}

    /** Appends the event's line with its end. */
    static void write(Event event, StringBuilder to) {
        to.append("{\"t\":").append(event.nanos());
        switch (event) {
            case Event.Sent e -> {
                value(kind(to, "sent"), e.value(), e.partition());
                text(to, "acks", word(e.acks()));
            }
            case Event.Acked e -> {
                value(kind(to, "acked"), e.value(), e.partition());
                number(to, "o", e.offset());
            }
            case Event.Failed e -> {
                value(kind(to, e.definite() ? "failed" : "unknown"), e.value(), e.partition());
                text(to, "code", e.code());
            }
            case Event.Polled e -> polled(kind(to, "polled"), e);
            case Event.Positioned e -> {
                text(kind(to, "positioned"), "r", e.reader());
                number(number(to, "p", e.partition()), "o", e.offset());
            }
            case TransactionEvent _, QueueEvent _ -> ComponentEventText.write(event, to);
            default -> writeRest(event, to);
        }
        to.append("}\n");
    }

    private static void writeRest(Event event, StringBuilder to) {
        switch (event) {
            case Event.Started e -> {
                text(kind(to, "started"), "topic", e.topic());
                number(number(to, "partitions", e.partitions()), "replicas", e.replicas());
                number(to, "minIsr", e.minIsr()).append(",\"kafka\":").append(e.kafkaProtocol());
            }
            case Event.Asked e -> number(kind(to, "asked"), "q", e.question());
            case Event.OffsetTold e -> {
                number(number(kind(to, "offset"), "q", e.question()), "p", e.partition());
                text(to, "bound", word(e.bound()));
                number(number(to, "epoch", e.leaderEpoch()), "o", e.offset());
            }
            case Event.StateTold e -> {
                number(number(kind(to, "state"), "q", e.question()), "p", e.partition());
                number(number(to, "leader", e.leader()), "epoch", e.leaderEpoch());
                number(to, "version", e.partitionEpoch())
                        .append(",\"isr\":")
                        .append(numbers(e.isr()));
            }
            case Event.AdminTold e -> {
                number(kind(to, "admin"), "q", e.question());
                text(text(text(to, "op", e.operation()), "name", e.name()), "code", e.code());
                to.append(",\"definite\":").append(e.definite());
            }
            case Event.Marked e -> {
                text(text(kind(to, "mark"), "mark", word(e.mark())), "text", e.text());
                to.append(",\"led\":").append(numbers(e.partitions()));
            }
            default -> writeOfGroup(event, to);
        }
    }

    private static void writeOfGroup(Event event, StringBuilder to) {
        if (event instanceof Event.ShareTold e) {
            text(text(kind(to, "share"), "r", e.member()), "share", word(e.share()));
            to.append(",\"of\":").append(numbers(e.partitions()));
        } else if (event instanceof Event.CommitAsked e) {
            text(number(kind(to, "commit"), "c", e.commit()), "r", e.member());
            number(number(to, "p", e.partition()), "o", e.offset());
        } else if (event instanceof Event.CommitTold e) {
            number(number(kind(to, "committed"), "c", e.commit()), "p", e.partition());
            text(to, "code", e.code());
            to.append(",\"definite\":").append(e.definite());
        } else if (event instanceof Event.GroupTold e) {
            number(number(kind(to, "group"), "q", e.question()), "p", e.partition());
            number(to, "o", e.committed());
            text(to, "owners", String.join(" ", e.owners()));
        }
    }

    private static void polled(StringBuilder to, Event.Polled e) {
        text(to, "r", e.reader());
        number(number(to, "p", e.partition()), "at", e.position());
        if (e.highWatermark() >= 0) {
            number(to, "hw", e.highWatermark());
        }
        number(to, "o", e.first()).append(",\"v\":[");
        for (int i = 0; i < e.values().length; i++) {
            to.append(i == 0 ? "\"" : ",\"").append(WrittenValue.text(e.values()[i])).append('"');
        }
        to.append(']');
    }

    private static StringBuilder kind(StringBuilder to, String kind) {
        return to.append(",\"e\":\"").append(kind).append('"');
    }

    private static void value(StringBuilder to, long value, int partition) {
        number(text(to, "v", WrittenValue.text(value)), "p", partition);
    }

    private static StringBuilder number(StringBuilder to, String name, long number) {
        return to.append(",\"").append(name).append("\":").append(number);
    }

    private static StringBuilder text(StringBuilder to, String name, String text) {
        to.append(",\"").append(name).append("\":\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                to.append('\\').append(c);
            } else if (c < ' ') {
                to.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                to.append(c);
            }
        }
        return to.append('"');
    }

    private static String numbers(List<Integer> numbers) {
        return numbers.toString().replace(" ", "");
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Reads a line. Refuses what is none with IllegalArgumentException. */
    static Event read(String line) {
        return JsonLine.read(line, Members.class).event(line);
    }

    /** What stood in a line; the fields are named as its members. */
    private static final class Members {
        private long t = -1;
        private String e = "";
        private int p = -1;
        private long o = -1;
        private long q = -1;
        private long at = -1;
        private long hw = -1;
        private int epoch = -1;
        private int version = -1;
        private int leader = -1;
        private int partitions;
        private int replicas;
        private int minIsr;
        private boolean definite;
        private boolean kafka;
        private String r = "";
        private String acks = "";
        private String bound = "";
        private String code = "";
        private String op = "";
        private String name = "";
        private String topic = "";
        private String text = "";
        private String mark = "";
        private long c = -1;
        private String share = "";
        private String owners = "";
        private List<Integer> isr = List.of();
        private List<Integer> led = List.of();
        private List<Integer> of = List.of();

        /** One value of a write, or all of a poll. */
        private JsonElement v = JsonNull.INSTANCE;

        private Event event(String line) {
            return switch (e) {
                case "sent" -> new Event.Sent(t, value(v), p, constant(Event.Acks.class, acks));
                case "acked" -> new Event.Acked(t, value(v), p, o);
                case "failed" -> new Event.Failed(t, value(v), p, true, code);
                case "unknown" -> new Event.Failed(t, value(v), p, false, code);
                case "polled" -> new Event.Polled(t, r, p, at, hw, o, parsed());
                case "positioned" -> new Event.Positioned(t, r, p, o);
                case "asked" -> new Event.Asked(t, q);
                case "offset" ->
                        new Event.OffsetTold(t, q, p, constant(Event.Bound.class, bound), epoch, o);
                case "state" -> new Event.StateTold(t, q, p, leader, epoch, version, isr);
                case "admin" -> new Event.AdminTold(t, q, op, name, code, definite);
                case "mark" -> new Event.Marked(t, constant(Event.Mark.class, mark), text, led);
                case "started" -> new Event.Started(t, topic, partitions, replicas, minIsr, kafka);
                case "share" -> new Event.ShareTold(t, r, constant(Event.Share.class, share), of);
                case "commit" -> new Event.CommitAsked(t, c, r, p, o);
                case "committed" -> new Event.CommitTold(t, c, p, code, definite);
                case "group" ->
                        new Event.GroupTold(
                                t,
                                q,
                                p,
                                o,
                                owners.isEmpty() ? List.of() : List.of(owners.split(" ")));
                default -> ComponentEventText.read(e, t, line);
            };
        }

        private long[] parsed() {
            if (!(v instanceof JsonArray values)) {
                throw new IllegalArgumentException("an array of values was expected");
            }
            return values.asList().stream().mapToLong(Members::value).toArray();
        }

        private static long value(JsonElement text) {
            if (!text.isJsonPrimitive()) {
                throw new IllegalArgumentException("a value was expected");
            }
            return WrittenValue.parse(text.getAsString());
        }

        private static <E extends Enum<E>> E constant(Class<E> type, String word) {
            return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
        }
    }
}
