package io.kq.benchmark.compare.report;

import java.util.List;

/**
 * A table beside the usual comparison, with its own samples.
 *
 * @param name is part of its samples' file name, and of the mark that says where it goes
 * @param besideKafka false if kq runs alone
 */
public record SuiteTable(
        String name, String title, List<Row> rows, boolean besideKafka, Validity validity) {}
