/**
 * HTTP for whoever is no client of kq: browsers, probes, Prometheus. Entry type: {@link
 * io.kq.broker.rpc.http.HttpPort}. One thread reads all requests, so that one who sends his by the
 * byte costs no more than a socket; a call is passed on once it is here as a whole. Knows no paths.
 */
@NullMarked
package io.kq.broker.rpc.http;

import org.jspecify.annotations.NullMarked;
