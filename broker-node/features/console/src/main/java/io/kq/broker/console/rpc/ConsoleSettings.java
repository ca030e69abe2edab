package io.kq.broker.console.rpc;

import io.kq.internal.v1.ConsoleInfo;
import io.kq.protocol.rpc.tls.PeerCertificate;
import io.kq.v1.AclOperation;
import io.kq.v1.AclResourceType;
import java.util.EnumSet;

/**
 * The node's settings that decide what the console offers.
 *
 * @param version of kq
 * @param readOnly whether all changes are rejected
 * @param clientCertificates the value of {@code tls.client.auth}
 */
public record ConsoleSettings(
        String version,
        boolean readOnly,
        boolean acceptsPasswords,
        boolean acceptsTokens,
        String clientCertificates,
        boolean singleSignOn,
        boolean acceptsTickets) {

    public boolean requiresCertificates() {
        return clientCertificates.equals("required");
    }

    ConsoleInfo describe(Asker asker) {
        return ConsoleInfo.newBuilder()
                .setVersion(version)
                .setReadOnly(readOnly)
                .setSingleSignOn(singleSignOn)
                .setAcceptsPasswords(acceptsPasswords)
                .setAcceptsTokens(acceptsTokens)
                .setAcceptsTickets(acceptsTickets)
                .setClientCertificates(clientCertificates)
                .setCertificateSubject(
                        asker.certificate()
                                .flatMap(PeerCertificate::of)
                                .map(PeerCertificate::subject)
                                .orElse(""))
                .addAllAclResourceTypes(
                        EnumSet.complementOf(
                                EnumSet.of(
                                        AclResourceType.ACL_RESOURCE_TYPE_UNSPECIFIED,
                                        AclResourceType.UNRECOGNIZED)))
                .addAllAclOperations(
                        EnumSet.complementOf(
                                EnumSet.of(
                                        AclOperation.ACL_OPERATION_UNSPECIFIED,
                                        AclOperation.UNRECOGNIZED)))
                .build();
    }
}
