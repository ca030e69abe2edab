package io.kq.broker.console.rpc;

import com.google.protobuf.ByteString;
import io.kq.broker.console.filter.Condition;
import io.kq.broker.console.filter.ConditionParser;
import io.kq.broker.console.filter.Content;
import io.kq.broker.console.filter.JsonEscapes;
import io.kq.broker.console.filter.RecordView;
import io.kq.broker.console.filter.TextSearch;
import io.kq.schema.format.WorkBudget;
import io.kq.v1.Header;
import io.kq.v1.Record;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects records by a request's parameters: {@code search} with {@code in}, {@code where}, and the
 * case-sensitive substrings {@code key} and {@code value}. All must match. One thread.
 */
final class RecordFilter implements Predicate<Record> {

    /** The text, its hexadecimal form, and their lower-case copies. */
    private static final long HEAP_BYTES_PER_BYTE = 10;

    private final RecordDecoder decoder;
    private final String key;
    private final String value;
    private final Optional<TextSearch> search;
    private final List<Condition> conditions;
    private final boolean isoTimes;

    /**
     * Reads the parameters.
     *
     * @throws io.kq.protocol.RejectedException INVALID_ARGUMENT
     */
    RecordFilter(ApiCall call, RecordDecoder decoder) {
        this.decoder = decoder;
        this.key = call.parameter("key", "");
        this.value = call.parameter("value", "");
        this.search = TextSearch.of(call.parameter("search", ""), call.parameter("in", ""));
        this.conditions = ConditionParser.parse(call.parameter("where", ""));
        this.isoTimes =
                switch (call.parameter("times", "")) {
                    case "", "number" -> false;
                    case "iso" -> true;
                    default -> throw ApiCall.invalid("times must be iso or number");
                };
    }

    /** Whether the caller sees Avro's times as text, and so also searches for them that way. */
    boolean showsIsoTimes() {
        return isoTimes;
    }

    /** It has the schemas that the search has fetched. */
    RecordDecoder decoder() {
        return decoder;
    }

    /** Whether the request has {@code search} or {@code where}. */
    boolean isSearch() {
        return search.isPresent() || !conditions.isEmpty();
    }

    @Override
    public boolean test(Record record) {
        if (!isSearch() && key.isEmpty() && value.isEmpty()) {
            return true;
        }
        return decoder.test(budget -> matches(new View(record, budget, false)));
    }

    private boolean matches(View view) {
        return contains(view.record.getKey(), key, view.budget)
                && contains(view.record.getValue(), value, view.budget)
                && conditions.stream().allMatch(condition -> condition.matches(view))
                && search.map(text -> text.matches(isoTimes ? view.withTimes() : view))
                        .orElse(true);
    }

    /** Needs no {@link Content}, which takes ten times the memory of a record. */
    private boolean contains(ByteString bytes, String text, WorkBudget budget) {
        Predicate<String> hasText = spelling -> spelling.contains(text);
        return text.isEmpty()
                || JsonEscapes.anySpelling(bytes.toStringUtf8(), hasText)
                || decoder.decode(bytes, budget)
                        .filter(json -> JsonEscapes.anySpelling(json, hasText))
                        .isPresent();
    }

    /** Decodes a part when it is first needed. */
    private final class View implements RecordView {
        private final Record record;
        private final WorkBudget budget;
        private final boolean timesAsText;
        private @Nullable Content knownKey;
        private @Nullable Content knownValue;
        private @Nullable View timed;

        View(Record record, WorkBudget budget, boolean timesAsText) {
            this.record = record;
            this.budget = budget;
            this.timesAsText = timesAsText;
        }

        @Override
        public RecordView withTimes() {
            if (timed == null) {
                timed = new View(record, budget, true);
            }
            return timed;
        }

        @Override
        public Optional<Content> key() {
            if (knownKey == null && record.hasKey()) {
                knownKey = decoded(record.getKey());
            }
            return Optional.ofNullable(knownKey);
        }

        @Override
        public Optional<Content> value() {
            if (knownValue == null && record.hasValue()) {
                knownValue = decoded(record.getValue());
            }
            return Optional.ofNullable(knownValue);
        }

        @Override
        public boolean anyHeader(HeaderTest test) {
            for (Header header : record.getHeadersList()) {
                long keptBytes = budget.allocatedBytes();
                boolean matches =
                        test.matches(
                                header.getKey(),
                                header.hasValue()
                                        ? Optional.of(plain(header.getValue()))
                                        : Optional.empty());
                budget.releaseTo(keptBytes);
                if (matches) {
                    return true;
                }
            }
            return false;
        }

        private Content decoded(ByteString bytes) {
            Optional<String> json =
                    timesAsText
                            ? decoder.decodeWithTimes(bytes, budget)
                            : decoder.decode(bytes, budget);
            return json.map(Content::ofText).orElseGet(() -> plain(bytes));
        }

        private Content plain(ByteString bytes) {
            budget.allocate(HEAP_BYTES_PER_BYTE * bytes.size());
            return Content.ofBytes(bytes.toByteArray());
        }
    }
}
