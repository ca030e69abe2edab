package io.kq.cli.files;

import io.kq.cli.failure.CommandFailure;
import io.kq.protocol.TopicName;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.CsvFile;
import io.kq.runtime.text.CsvFile.Row;
import io.kq.runtime.text.InputException;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Kafka's CSV file of offsets, as {@code kafka-consumer-groups --export} writes it or a spreadsheet
 * saves it: rows of {@code topic,partition,offset}, with the group first if there are several, or
 * in the order that a header row gives.
 */
public final class OffsetLines {

    /** The group of the rows of a file that names none. */
    public static final String ANY_GROUP = "";

    private static final int BYTES_MAX = 64 << 20;
    private static final String FORMAT =
            "kq groups --reset-offsets ... --export prints this format";

    /** Not with three zeros: {@code 1.000} is a thousand in many locales. */
    private static final Pattern WHOLE_NUMBER = Pattern.compile("(\\d{1,19})([.,]00?)?");

    private final TextFile file;
    private final Consumer<String> warnings;
    private final SortedMap<String, SortedMap<TopicPartition, Long>> groups = new TreeMap<>();

    private OffsetLines(TextFile file, Consumer<String> warnings) {
        this.file = file;
        this.warnings = warnings;
    }

    /** One line; without the group for {@link #ANY_GROUP}. */
    public static String line(String group, TopicPartition partition, long offset) {
        String cells =
                CsvFile.quote(partition.topic()) + "," + partition.partition() + "," + offset;
        return group.equals(ANY_GROUP) ? cells : CsvFile.quote(group) + "," + cells;
    }

    /**
     * The same as Kafka's tool writes it, which quotes only names that are long or have
     * punctuation.
     */
    public static String kafkaLine(String group, TopicPartition partition, long offset) {
        String cells = kafkaCell(partition.topic()) + "," + partition.partition() + "," + offset;
        return group.equals(ANY_GROUP) ? cells : kafkaCell(group) + "," + cells;
    }

    private static String kafkaCell(String name) {
        return name.matches("[\\w.-]{1,24}") ? name : CsvFile.quote(name);
    }

    /**
     * Reads the offsets of each group.
     *
     * @param warnings takes one for each title, comment or column that is left out
     * @throws CommandFailure it cannot be read, or a row is wrong
     */
    public static SortedMap<String, SortedMap<TopicPartition, Long>> read(
            Path path, Consumer<String> warnings) {
        try {
            OffsetLines lines = new OffsetLines(TextFile.read(path, BYTES_MAX), warnings);
            lines.readRows();
            if (lines.groups.isEmpty()) {
                throw CommandFailure.local("FILE_EMPTY", path + " has no offsets", null)
                        .next(FORMAT);
            }
            return lines.groups;
        } catch (NoSuchFileException e) {
            throw CommandFailure.local("FILE_NOT_FOUND", "file " + path + " does not exist", e)
                    .next(FORMAT);
        } catch (InputException e) {
            throw CommandFailure.local("LINE_UNREADABLE", e.message(), e).next(FORMAT);
        } catch (IOException e) {
            throw CommandFailure.local(
                    "FILE_UNREADABLE", "cannot read " + path + ": " + FileProblem.of(e), e);
        }
    }

    private void readRows() throws InputException {
        List<Row> rows = CsvFile.parse(file);
        if (rows.stream().allMatch(row -> row.cells().size() == 1)) {
            // A table that a command printed.
            rows =
                    rows.stream()
                            .map(row ->
                                    row.isComment()
                                            ? row
                                            : row.withCells(
                                                    List.of(row.cells().get(0).split("\\h+"))))
                            .toList();
        }
        Optional<OffsetColumns> columns = Optional.empty();
        for (Row row : rows) {
            Optional<OffsetColumns> header = OffsetColumns.ofHeader(row.cells());
            if (header.isPresent()) {
                if (!header.equals(columns)) {
                    reportUnused(row, header.get());
                }
                columns = header;
            } else if (row.isComment()) {
                warn(row, "skipped as a comment");
            } else if (columns.isEmpty() && isTitle(row)) {
                warn(row, "skipped as a title");
            } else {
                columns =
                        columns.or(() -> Optional.of(OffsetColumns.positional(row.cells().size())));
                add(row, columns.orElseThrow());
            }
        }
    }

    /** A row with a typing error still has a number in a cell of its own, or two in one. */
    private static boolean isTitle(Row row) {
        List<String> cells = row.cells();
        return cells.stream().skip(1).noneMatch(cell -> cell.matches("[-+]?[\\d.,]+"))
                && !cells.get(0).matches(".*[\\h,;|]\\d+[\\h,;|]+\\d+");
    }

    private void reportUnused(Row header, OffsetColumns columns) {
        List<String> unused =
                IntStream.range(0, columns.count())
                        .filter(column -> !columns.uses(column))
                        .mapToObj(header.cells()::get)
                        .filter(name -> !name.isEmpty())
                        .toList();
        if (!unused.isEmpty()) {
            warn(
                    header,
                    "the offsets are in the column "
                            + header.cells().get(columns.offset())
                            + "; not used: "
                            + String.join(", ", unused));
        }
    }

    private void warn(Row row, String what) {
        warnings.accept(InputException.place(file.name(), row.line()) + ": " + what + ".");
    }

    private void add(Row row, OffsetColumns columns) throws InputException {
        List<String> cells = row.cells();
        if (cells.size() < columns.needed() || cells.size() > columns.count()) {
            throw wrong(row, "it has " + cells.size() + " cell(s), not " + columns.count());
        }
        String group = columns.group() < 0 ? ANY_GROUP : cells.get(columns.group());
        if (columns.group() >= 0 && group.isEmpty()) {
            throw wrong(row, "the group is empty");
        }
        if (!groups.isEmpty() && groups.containsKey(ANY_GROUP) != group.equals(ANY_GROUP)) {
            throw wrong(row, "only some rows name a group");
        }
        String topic = cells.get(columns.topic());
        Optional<String> badName = TopicName.problem(topic);
        if (badName.isPresent()) {
            throw wrong(row, badName.get());
        }
        int index =
                (int) number(row, "partition", cells.get(columns.partition()), Integer.MAX_VALUE);
        long offset = number(row, "offset", cells.get(columns.offset()), Long.MAX_VALUE);
        TopicPartition partition = new TopicPartition(topic, index);
        Long earlier =
                groups.computeIfAbsent(group, name -> new TreeMap<>()).put(partition, offset);
        if (earlier != null && earlier != offset) {
            throw wrong(row, "an earlier row gives " + partition + " the offset " + earlier);
        }
    }

    private long number(Row row, String what, String cell, long max) throws InputException {
        Matcher digits = WHOLE_NUMBER.matcher(cell);
        if (digits.matches()
                && Long.compareUnsigned(Long.parseUnsignedLong(digits.group(1)), max) <= 0) {
            return Long.parseLong(digits.group(1));
        }
        throw wrong(
                row,
                "the "
                        + what
                        + " '"
                        + cell
                        + "' is not a whole number of at least 0, without separators or an"
                        + " exponent");
    }

    private InputException wrong(Row row, String cause) throws InputException {
        String text = file.lines().get(row.line() - 1).text();
        return file.problem(row.line(), "'" + text + "': " + cause);
    }
}
