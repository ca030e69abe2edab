package io.kq.broker.rpc.server;

import io.grpc.MethodDescriptor;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ShareGroupServiceGrpc;
import io.kq.v1.TransactionServiceGrpc;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The unary calls whose age says that the node has stalled. The others are long polls, or take as
 * long as the operation that they ask for. Streams follow their own requests.
 */
final class MonitoredMethods {

    private static final Set<String> NAMES =
            Stream.<MethodDescriptor<?, ?>>of(
                            LogServiceGrpc.getProduceOnceMethod(),
                            LogServiceGrpc.getListOffsetsMethod(),
                            LogServiceGrpc.getInitProducerMethod(),
                            GroupServiceGrpc.getCommitOffsetsMethod(),
                            GroupServiceGrpc.getFetchOffsetsMethod(),
                            ShareGroupServiceGrpc.getAcknowledgeMethod(),
                            TransactionServiceGrpc.getInitTransactionsMethod(),
                            TransactionServiceGrpc.getSendTransactionOffsetsMethod(),
                            TransactionServiceGrpc.getEndTransactionMethod())
                    .map(MethodDescriptor::getFullMethodName)
                    .collect(Collectors.toUnmodifiableSet());

    private MonitoredMethods() {}

    static boolean contains(MethodDescriptor<?, ?> method) {
        return NAMES.contains(method.getFullMethodName());
    }
}
