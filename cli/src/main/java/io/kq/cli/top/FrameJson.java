package io.kq.cli.top;

import io.kq.cli.shell.JsonText;

/** A frame as one JSON object; {@code schema/top.json} says what is in it. */
final class FrameJson {

    private FrameJson() {}

    static String of(Frame frame) {
        JsonText json = new JsonText();
        json.beginObject();
        json.time("at", frame.epochMillis());
        json.name("clusterId").value(frame.clusterId());
        json.name("total");
        write(json, frame.total());
        json.name("nodes").array(frame.nodes(), node -> write(json, node));
        json.name("topics")
                .array(
                        frame.topics(),
                        topic -> {
                            json.beginObject().name("name").value(topic.name()).name("rates");
                            write(json, topic.rates());
                            json.endObject();
                        });
        json.name("groups").array(frame.groups(), group -> write(json, group));
        json.name("skippedGroupCount").value(frame.skippedGroupCount());
        return json.endObject().toString();
    }

    private static void write(JsonText json, Frame.Node node) {
        json.beginObject();
        json.name("id").value(node.id());
        json.name("address").value(node.address());
        json.name("state").value(node.state().name());
        json.name("leaderCount").value(node.leaderCount());
        node.rates()
                .ifPresent(rates -> {
                    json.name("rates");
                    write(json, rates);
                });
        json.endObject();
    }

    private static void write(JsonText json, Frame.Group group) {
        json.beginObject();
        json.name("name").value(group.name());
        json.name("state").value(group.state());
        json.name("memberCount").value(group.memberCount());
        group.lag().ifPresent(lag -> json.name("lag").value(lag));
        json.name("lagPerSecond").value(group.growth());
        json.endObject();
    }

    private static void write(JsonText json, Rates rates) {
        json.beginObject();
        json.name("recordsInPerSecond").value(rates.recordsIn());
        json.name("bytesInPerSecond").value(rates.bytesIn());
        json.name("recordsOutPerSecond").value(rates.recordsOut());
        json.name("bytesOutPerSecond").value(rates.bytesOut());
        json.endObject();
    }
}
