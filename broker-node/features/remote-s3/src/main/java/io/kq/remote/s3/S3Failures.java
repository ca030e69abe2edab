package io.kq.remote.s3;

import io.kq.log.remote.BucketAccess;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoreUrl;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;

/**
 * Translates the SDK's exceptions into causes that an operator can act on. It quotes the server's
 * error code only: some servers repeat the access key or the signed request in their message.
 */
record S3Failures(StoreUrl.Bucket bucket, BucketAccess access) {

    private static final Set<String> BAD_CREDENTIALS =
            Set.of(
                    "InvalidAccessKeyId",
                    "SignatureDoesNotMatch",
                    "ExpiredToken",
                    "InvalidToken",
                    "TokenRefreshRequired",
                    "InvalidSecurity");

    private static final Set<String> WRONG_REGION =
            Set.of(
                    "PermanentRedirect",
                    "TemporaryRedirect",
                    "AuthorizationHeaderMalformed",
                    "IllegalLocationConstraintException");

    /** Amazon's code, and MinIO's. */
    private static final Set<String> CHECKSUM_MISMATCH =
            Set.of("BadDigest", "XAmzContentChecksumMismatch");

    static boolean isChecksumMismatch(RuntimeException failure) {
        return failure instanceof AwsServiceException refusal
                && CHECKSUM_MISMATCH.contains(code(refusal));
    }

    /** Whether the server refused a request without saying why. */
    static boolean lacksReason(RuntimeException failure) {
        return failure instanceof AwsServiceException refusal
                && refusal.statusCode() < 500
                && code(refusal).isEmpty();
    }

    /** The response to a HEAD request has no body, and so no error code. */
    static boolean isNotFound(RuntimeException failure) {
        return failure instanceof AwsServiceException refusal && refusal.statusCode() == 404;
    }

    String archived(String key, String evidence) {
        return "the object "
                + bucket
                + "/"
                + key
                + " is archived: restore it, and remove the lifecycle rule that archived it ("
                + evidence
                + ")";
    }

    /**
     * Classifies a failure.
     *
     * @param action the S3 permission that the request needs
     * @param rangeEnd of a ranged get
     */
    ObjectStoreException of(RuntimeException failure, String action, String key, long rangeEnd) {
        ObjectStoreException own = cause(failure, ObjectStoreException.class);
        if (own != null) {
            return own;
        }
        return failure instanceof AwsServiceException refusal
                ? ofResponse(refusal, action, key, rangeEnd)
                : ofTransport(failure);
    }

    private ObjectStoreException ofResponse(
            AwsServiceException refusal, String action, String key, long rangeEnd) {
        int status = refusal.statusCode();
        String code = code(refusal);
        String response = " (HTTP " + status + (code.isEmpty() ? "" : " " + code) + ")";
        if (code.equals("NoSuchKey")) {
            return ObjectStoreException.notFound(bucket.toString(), key);
        }
        if (status == 416) {
            return ObjectStoreException.truncated(bucket.toString(), key, rangeEnd);
        }
        if (code.equals("NoSuchBucket")) {
            return new ObjectStoreException(
                    Kind.NO_SUCH_BUCKET,
                    "the bucket " + bucket.name() + " does not exist at " + server() + response);
        }
        if (BAD_CREDENTIALS.contains(code) || status == 401) {
            return new ObjectStoreException(
                    Kind.CREDENTIALS, server() + " does not accept the credentials" + response);
        }
        if (WRONG_REGION.contains(code) || status == 301) {
            return new ObjectStoreException(
                    Kind.REJECTED,
                    "the bucket "
                            + bucket.name()
                            + " is in "
                            + regionOf(refusal)
                            + ": correct remote.storage.region"
                            + response);
        }
        if (code.equals("RequestTimeTooSkewed")) {
            return new ObjectStoreException(
                    Kind.REJECTED, "this node's clock differs from that of " + server() + response);
        }
        if (code.equals("InvalidObjectState")) {
            return new ObjectStoreException(
                    Kind.REJECTED, archived(key, "HTTP " + status + " " + code));
        }
        if (status == 403) {
            // Without s3:ListBucket, S3 reports a missing object in this way too.
            String needed = action.equals("s3:GetObject") ? action + " and s3:ListBucket" : action;
            return new ObjectStoreException(
                    Kind.ACCESS_DENIED,
                    "access to "
                            + bucket
                            + " is denied: the credentials need "
                            + needed
                            + response);
        }
        if (status >= 500 || status == 429 || code.equals("RequestTimeout")) {
            return new ObjectStoreException(
                    Kind.UNAVAILABLE, server() + " is overloaded or faulty" + response);
        }
        return new ObjectStoreException(
                Kind.REJECTED,
                code.isEmpty()
                        ? server()
                                + " does not respond as an S3 server: check remote.storage.endpoint"
                                + " and remote.storage.path.style"
                                + response
                        : server() + " rejected a request for " + bucket + "/" + key + response);
    }

    private ObjectStoreException ofTransport(RuntimeException failure) {
        if (failure instanceof ApiCallTimeoutException
                || failure instanceof AbortedException
                || cause(failure, SocketTimeoutException.class) != null) {
            return new ObjectStoreException(
                    Kind.TIMEOUT,
                    server() + " did not respond within remote.storage.request.timeout",
                    failure);
        }
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String detail =
                Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
        String what;
        if (cause(failure, UnknownHostException.class) != null) {
            what = "the host name of " + server() + " is unknown";
        } else if (cause(failure, CertificateException.class) != null) {
            what =
                    "the certificate of "
                            + server()
                            + " is not accepted (a private CA needs remote.storage.tls.ca)";
        } else if (cause(failure, SSLException.class) != null) {
            what = "TLS with " + server() + " failed";
        } else if (cause(failure, ConnectException.class) != null
                || cause(failure, NoRouteToHostException.class) != null) {
            what = "cannot connect to " + server();
        } else {
            what = "the request to " + server() + " failed";
        }
        return new ObjectStoreException(Kind.UNREACHABLE, what + ": " + detail, failure);
    }

    private String server() {
        return access.endpoint().map(URI::toString).orElse("Amazon S3");
    }

    private static String code(AwsServiceException refusal) {
        AwsErrorDetails details = refusal.awsErrorDetails();
        String code = details == null ? null : details.errorCode();
        return code != null && code.matches("[A-Za-z][A-Za-z0-9.]{0,63}") ? code : "";
    }

    private static String regionOf(AwsServiceException refusal) {
        AwsErrorDetails details = refusal.awsErrorDetails();
        if (details == null || details.sdkHttpResponse() == null) {
            return "another region";
        }
        return details.sdkHttpResponse()
                .firstMatchingHeader("x-amz-bucket-region")
                .map(region -> "the region " + region)
                .orElse("another region");
    }

    private static <T extends Throwable> @Nullable T cause(Throwable failure, Class<T> type) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
        }
        return null;
    }
}
