package io.kq.broker.rpc.access;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kq.broker.access.AuditLog;
import io.kq.broker.access.Caller;
import io.kq.broker.rpc.access.AccessNeed.Extent;
import io.kq.broker.rpc.access.AccessRule.Audited;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.Error;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A call with one request and one answer that the gate has an eye on: whether the caller may have
 * what it asks for, and what became of it. Its events come one after the other, the answer from any
 * thread.
 */
final class GatedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private static final String OK = "OK";

    private final Access access;
    private final AccessRule<Q> rule;
    private final Caller caller;
    private final AuditLog audit;

    /** To be written down with its outcome; null: not, not yet, or not any more. */
    private @Nullable Q change;

    /** Of the items in the answer, where there are such. */
    private List<String> outcomes = List.of();

    GatedCall(
            ServerCall<Q, A> call,
            Access access,
            AccessRule<Q> rule,
            Caller caller,
            AuditLog audit) {
        super(call);
        this.access = access;
        this.rule = rule;
        this.caller = caller;
        this.audit = audit;
    }

    /**
     * Before the service sees the request.
     *
     * @throws RejectedException the service is not to see it
     */
    void admit(Q request) {
        for (AccessNeed<Q> need : rule.needs()) {
            if (need.extent() == Extent.CALL) {
                for (String name : need.names().apply(request)) {
                    access.require(need.operation(), need.type(), name);
                }
            } else if (need.extent() == Extent.SOME) {
                access.requireSome(need.operation(), need.type());
            } else if (need.extent() == Extent.EVERY) {
                access.requireEach(need.type(), "");
            }
        }
        if (rule.audited() != Audited.NO && !isOnlyValidated((Message) request)) {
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
        if (rule.audited() != Audited.NO) {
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
            outcomes.add(item.hasField(error) ? ((Error) item.getField(error)).getReason() : OK);
        }
        return outcomes;
    }

    @Override
    public void close(Status status, Metadata trailers) {
        Throwable cause = status.getCause();
        if (status.isOk()) {
            Set<String> different = new LinkedHashSet<>(outcomes);
            over(different.size() <= 1 ? different.stream().findFirst().orElse(OK) : joined());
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

    private String joined() {
        return String.join(",", outcomes);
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
        List<String> resources = rule.resources(made);
        String method = getMethodDescriptor().getFullMethodName();
        if (rule.audited() == Audited.SUMMED_UP) {
            audit.changedAgain(caller, method, rule.needs().get(0).operation(), resources, result);
        } else {
            audit.changed(
                    caller,
                    method,
                    rule.needs().get(0).operation(),
                    resources,
                    RequestText.of((Message) made, AuditLog.DETAIL_CHARS_MAX),
                    result);
        }
    }
}
