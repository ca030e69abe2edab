/**
 * Stored samples, and the tables and the chart that are generated from them.
 *
 * <p>Entry: {@link io.kq.benchmark.compare.report.Report}. One thread. Imports only the JDK.
 */
@NullMarked
package io.kq.benchmark.compare.report;

import org.jspecify.annotations.NullMarked;
