/**
 * The operator run: the manual's procedures in a seeded order, on two clusters with running Kafka
 * clients, judged by a model that uses no code of kq. Entry point: {@link
 * io.kq.system.operator.OperatorRunMain}. One thread performs the steps; consumers and one producer
 * per cluster have their own.
 */
@NullMarked
package io.kq.system.operator;

import org.jspecify.annotations.NullMarked;
