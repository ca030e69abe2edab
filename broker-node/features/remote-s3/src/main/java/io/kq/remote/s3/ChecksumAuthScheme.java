package io.kq.remote.s3;

import java.util.concurrent.CompletableFuture;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.scheme.AwsV4AuthScheme;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.scheme.AuthScheme;
import software.amazon.awssdk.http.auth.spi.signer.AsyncSignRequest;
import software.amazon.awssdk.http.auth.spi.signer.AsyncSignedRequest;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.IdentityProvider;
import software.amazon.awssdk.identity.spi.IdentityProviders;

/**
 * The SDK's SigV4, with UNSIGNED-PAYLOAD for a body that a signed Content-MD5 covers. The SDK does
 * that itself only with TLS. Without, it reads every body once more for its SHA-256, and has no
 * option against that. A CRC does not qualify, because it is easy to forge. Any thread.
 */
final class ChecksumAuthScheme
        implements AuthScheme<AwsCredentialsIdentity>, HttpSigner<AwsCredentialsIdentity> {

    private final AwsV4AuthScheme sigV4 = AwsV4AuthScheme.create();

    @Override
    public String schemeId() {
        return sigV4.schemeId();
    }

    @Override
    public IdentityProvider<AwsCredentialsIdentity> identityProvider(IdentityProviders providers) {
        return sigV4.identityProvider(providers);
    }

    @Override
    public HttpSigner<AwsCredentialsIdentity> signer() {
        return this;
    }

    @Override
    public SignedRequest sign(SignRequest<? extends AwsCredentialsIdentity> request) {
        SdkHttpRequest http = request.request();
        if (http.protocol().equals("https") || http.firstMatchingHeader("Content-MD5").isEmpty()) {
            return sigV4.signer().sign(request);
        }
        return sigV4.signer().sign(withoutPayload(request)).toBuilder()
                .payload(request.payload().orElse(null))
                .build();
    }

    private static <T extends AwsCredentialsIdentity> SignRequest<T> withoutPayload(
            SignRequest<T> request) {
        return request.toBuilder()
                .payload(null)
                .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                .build();
    }

    @Override
    public CompletableFuture<AsyncSignedRequest> signAsync(
            AsyncSignRequest<? extends AwsCredentialsIdentity> request) {
        return sigV4.signer().signAsync(request);
    }
}
