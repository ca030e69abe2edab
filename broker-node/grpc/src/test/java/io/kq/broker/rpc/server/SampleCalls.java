package io.kq.broker.rpc.server;

import io.grpc.MethodDescriptor;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.TopicServiceGrpc;

/** Counts of a port that has seen one call of each kind. */
public final class SampleCalls {

    private SampleCalls() {}

    /** A topic was asked for in vain, and a producer is at it. */
    public static CallCounts one() {
        CallCounts calls = new CallCounts();
        begin(calls, LogServiceGrpc.getProduceMethod());
        begin(calls, TopicServiceGrpc.getGetTopicMethod()).end(2_000_000, "TOPIC_NOT_FOUND");
        return calls;
    }

    private static MethodCounts begin(CallCounts calls, MethodDescriptor<?, ?> method) {
        calls.add(method);
        MethodCounts counts = calls.of(method);
        counts.begin();
        return counts;
    }
}
