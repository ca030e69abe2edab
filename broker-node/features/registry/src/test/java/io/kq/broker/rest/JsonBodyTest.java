package io.kq.broker.rest;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JsonBodyTest {

    private static final Set<String> NAMES = Set.of("schema", "references", "metadata");

    private static JsonBody read(String json) {
        return JsonBody.read(json.replace('\'', '"').getBytes(UTF_8), NAMES);
    }

    @Test
    void keepsNothingOfUnknownOrMisshapenMembers() {
        String many = "[" + "{},".repeat(100_000) + "{}]";
        JsonBody body =
                read("{'x':%s,'schema':%s,'references':[{'y':%s}]}".formatted(many, many, many));
        assertThat(body.members().toString()).isEqualTo("{\"schema\":[],\"references\":[{}]}");
    }

    @Test
    void limitsReferencesAndMetadataWhileReading() {
        String allowed = "{'references':[" + "{},".repeat(SchemaLimits.REFERENCES_MAX - 1) + "{}";
        assertThat(read(allowed + "]}").members().getAsJsonArray("references"))
                .hasSize(SchemaLimits.REFERENCES_MAX);
        // Neither body ends, so an error about the limit shows that the reading stopped there.
        for (String body :
                List.of(allowed + ",{},", "{'metadata':{'a':[" + "{},".repeat(400_000))) {
            assertThatThrownBy(() -> read(body))
                    .isInstanceOf(RejectedException.class)
                    .hasMessageContaining("maximum of");
        }
    }

    @Test
    void rejectsDeepNestingAndWhatIsNotUnicode() {
        for (String name : List.of("unknown", "schema", "metadata")) {
            String deep = "{'a':".repeat(50_000) + "1" + "}".repeat(50_000);
            assertThatThrownBy(() -> read("{'" + name + "':" + deep + "}"))
                    .isInstanceOf(HttpError.class);
        }
        byte[] malformed = {'{', '"', (byte) 0xff, '"', ':', '1', '}'};
        assertThatThrownBy(() -> JsonBody.read(malformed, NAMES)).isInstanceOf(HttpError.class);
    }

    @Test
    void followsAByteOrderMark() {
        String json = "{\"schema\":\"é\"}";
        for (byte[] body : List.of(json.getBytes(UTF_16), ("\ufeff" + json).getBytes(UTF_8))) {
            assertThat(JsonBody.read(body, NAMES).members().toString()).isEqualTo(json);
        }
    }

    @Test
    void findsPropertiesInMetadata() {
        String metadata = "{\"a\":[1],\"properties\":{\"k\":\"v\",\"n\":1}}";
        assertThat(JsonBody.hasProperties(metadata, List.of("k"), List.of("v"))).isTrue();
        assertThat(JsonBody.hasProperties(metadata, List.of("k", "n"), List.of("v", "1")))
                .isFalse();
        assertThat(JsonBody.hasProperties("", List.of(), List.of())).isFalse();
    }

    @Test
    void copiesAnyMetadataAndRejectsEveryTruncatedBody() {
        for (long seed = 0; seed < 300; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            JsonObject metadata = new JsonObject();
            metadata.add("m", value(random, 4));
            JsonObject body = new JsonObject();
            body.add("unknown", value(random, 4));
            body.add("metadata", metadata);
            String json = body.toString();
            assertThat(read(json).objects().get("metadata"))
                    .as("seed %d", seed)
                    .isEqualTo(metadata.toString());
            assertThatThrownBy(() -> read(json.substring(0, random.nextInt(json.length()))))
                    .as("seed %d", seed)
                    .isInstanceOf(HttpError.class);
        }
    }

    private static JsonElement value(RandomSource random, int depth) {
        JsonArray array = new JsonArray();
        JsonObject object = new JsonObject();
        for (int i = random.nextInt(depth + 1); i > 0; i--) {
            array.add(value(random, depth - 1));
            object.add("k\n" + i, array.get(0));
        }
        List<JsonElement> choices =
                List.of(
                        array,
                        object,
                        JsonNull.INSTANCE,
                        new JsonPrimitive(random.nextInt(2) == 0),
                        new JsonPrimitive(random.nextLong()),
                        new JsonPrimitive(random.nextLong() * 1e20),
                        new JsonPrimitive("\"\\€😀" + (char) random.nextInt(32)));
        return choices.get(random.nextInt(choices.size()));
    }
}
