package io.kq.broker.rpc.access;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kq.broker.access.AuditLog;
import io.kq.broker.request.Change;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.Error;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call with one request and one answer that the gate has an eye on: whether the caller may have
 * what it asks for, and what became of it. Its events come one after the other, the answer from any
 * thread.
 */
final class GatedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private final Access access;
    private final AccessRule<Q> rule;

    /** To be written down with its outcome; null: not, not yet, or not any more. */
    private @Nullable Q change;

    /** Of the items in the answer, where there are such. */
    private List<String> outcomes = List.of();

    GatedCall(ServerCall<Q, A> call, Access access, AccessRule<Q> rule) {
        super(call);
        this.access = access;
        this.rule = rule;
    }

    /**
     * Before the service sees the request.
     *
     * @throws RejectedException the service is not to see it
     */
    void admit(Q request) {
        RequestContext context = access.context();
        if (rule.check() != AccessRule.Check.ITEM && !context.isUnrestricted()) {
            List<Resource> named = rule.resources().apply(request);
            if (named.isEmpty()) {
                context.require(rule.operation());
            }
            named.forEach(resource -> context.require(rule.operation(), resource));
        }
        if (rule.isAuditedByGate()) {
            synchronized (this) {
                change = request;
            }
        }
    }

    private static boolean isOnlyValidated(Message request) {
        FieldDescriptor field = request.getDescriptorForType().findFieldByName("validate_only");
        return field != null && Boolean.TRUE.equals(request.getField(field));
    }

    @Override
    public void sendMessage(A answer) {
        if (rule.isAuditedByGate()) {
            outcomes = outcomes((Message) answer);
        }
        super.sendMessage(answer);
    }

    /** By the API's conventions: many things at once are answered in {@code results}. */
    private static List<String> outcomes(Message answer) {
        FieldDescriptor results = answer.getDescriptorForType().findFieldByName("results");
        if (results == null || !results.isRepeated()) {
            return List.of();
        }
        FieldDescriptor error = results.getMessageType().findFieldByName("error");
        List<String> outcomes = new ArrayList<>();
        for (Object result : (List<?>) answer.getField(results)) {
            Message item = (Message) result;
            outcomes.add(
                    item.hasField(error) ? ((Error) item.getField(error)).getReason() : Change.OK);
        }
        return Collections.unmodifiableList(outcomes);
    }

    @Override
    public void close(Status status, Metadata trailers) {
        Throwable cause = status.getCause();
        if (status.isOk()) {
            over(Change.result(outcomes));
            super.close(status, trailers);
            return;
        }
        RejectedException refusal =
                cause != null && status.getCode() == Status.Code.UNKNOWN
                        ? RejectionCodec.fromThrowable(cause)
                        : RejectionCodec.fromStatus(status, trailers);
        over(refusal.code().name());
        RejectedException discreet = access.discreet(refusal);
        if (discreet == refusal) {
            super.close(status, trailers);
        } else {
            StatusRuntimeException said = RejectionCodec.toStatus(discreet);
            Metadata told = said.getTrailers();
            super.close(said.getStatus(), told == null ? new Metadata() : told);
        }
    }

    /** What the service threw, as the caller may hear it. */
    RuntimeException thrown(RuntimeException failure) {
        over(RejectionCodec.fromThrowable(failure).code().name());
        return failure instanceof RejectedException refusal ? access.discreet(refusal) : failure;
    }

    /** Nobody waits for the answer: what becomes of the change is not known here. */
    void lost() {
        over(ErrorCode.DEADLINE_EXCEEDED.name());
    }

    private void over(String result) {
        Q made;
        synchronized (this) {
            made = change;
            change = null;
        }
        if (made == null) {
            return;
        }
        Message request = (Message) made;
        access.context()
                .audit(
                        new Change(
                                rule.operation(),
                                rule.resources().apply(made),
                                () -> RequestText.of(request, AuditLog.DETAIL_CHARS_MAX),
                                isOnlyValidated(request)),
                        result);
    }
}
