/**
 * The schema registry's REST API, compatible with Confluent's. {@link io.kq.broker.rest.RestApi}
 * takes calls from an HTTP port and translates them for {@code broker.request.schema}. It also
 * imports {@code broker.login} and {@code broker.rpc.http}.
 */
@NullMarked
package io.kq.broker.rest;

import org.jspecify.annotations.NullMarked;
