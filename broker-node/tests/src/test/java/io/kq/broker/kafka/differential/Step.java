package io.kq.broker.kafka.differential;

import com.google.gson.JsonObject;

/**
 * One request of a script, with its normalised response.
 *
 * @param name the API, its version and the situation, such as "Heartbeat v4 in a stable group"
 * @param request only for reports; empty in a recording
 */
record Step(String name, String request, JsonObject response) {}
