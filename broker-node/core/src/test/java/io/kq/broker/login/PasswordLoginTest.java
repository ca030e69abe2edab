package io.kq.broker.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PasswordLoginTest {

    private static final ScramCredential SECRET =
            ScramCredential.ofPassword(ScramMechanism.SCRAM_SHA_256, "secret", 4096);
    private static final ScramCredential OTHER =
            ScramCredential.ofPassword(ScramMechanism.SCRAM_SHA_512, "other", 4096);

    private final ManualClock clock = new ManualClock();
    private final Map<String, Collection<ScramCredential>> users =
            new HashMap<>(Map.of("alice", List.of(SECRET, OTHER)));
    private final ClientAuthenticator authenticator =
            Authenticators.of(
                    Optional.empty(),
                    Optional.of(
                            new PasswordVerifier(
                                    user -> users.getOrDefault(user, List.of()),
                                    Optional::empty,
                                    clock,
                                    RandomSource.seeded(1))),
                    clock);

    private RejectedException failure(String user, String password, String address) {
        return catchThrowableOfType(
                        AuthenticationException.class,
                        () -> authenticator.byPassword(user, password, address))
                .rejection();
    }

    @Test
    void thePasswordOfEitherMechanismLogsIn() throws AuthenticationException {
        for (String password : List.of("secret", "other")) {
            Identity alice = authenticator.byPassword("alice", password, "a");
            assertThat(alice.principal()).hasToString("User:alice");
            assertThat(alice.hasNodeCertificate()).isFalse();
        }
    }

    @Test
    void anUnknownUserLooksLikeAWrongPassword() {
        assertThat(failure("nobody", "secret", "a").toString())
                .isEqualTo(failure("alice", "wrong", "a").toString());
        assertThat(failure("alice", "", "a").code()).isEqualTo(ErrorCode.UNAUTHENTICATED);
        ScramCredential decoy =
                authenticator.scramCredential("nobody", ScramMechanism.SCRAM_SHA_256);
        assertThat(decoy)
                .isEqualTo(authenticator.scramCredential("nobody", ScramMechanism.SCRAM_SHA_256))
                .isNotEqualTo(
                        authenticator.scramCredential("somebody", ScramMechanism.SCRAM_SHA_256));
        assertThatThrownBy(() -> authenticator.byScramProof("nobody", decoy))
                .isInstanceOf(AuthenticationException.class);
    }

    @Test
    void anonymousClientsAreRejected() {
        assertThatThrownBy(() -> authenticator.byConnection(Optional.empty()))
                .hasMessageContaining("Authentication is required")
                .hasMessageContaining("password");
    }

    @Test
    void aReplacedCredentialEndsItsLoginsAndItsCachedPassword() throws AuthenticationException {
        Login login = authenticator.byPassword("alice", "secret", "a").login().orElseThrow();
        OpenLogins logins = new OpenLogins(clock);
        List<String> ended = new ArrayList<>();
        var _ = logins.watch(login, ended::add);
        logins.endUnless(authenticator::isValid);
        assertThat(ended).isEmpty();

        users.put("alice", List.of(OTHER));
        logins.endUnless(authenticator::isValid);
        logins.endUnless(authenticator::isValid);
        assertThat(ended).containsExactly("is no longer valid");
        assertThat(failure("alice", "secret", "a").code()).isEqualTo(ErrorCode.UNAUTHENTICATED);
    }

    @Test
    void anAddressThatKeepsFailingIsPausedAndOthersAreNot() throws AuthenticationException {
        for (int i = 0; i < 10; i++) {
            assertThat(failure("nobody", "guess", "a").code()).isEqualTo(ErrorCode.UNAUTHENTICATED);
        }
        assertThat(failure("nobody", "guess", "a").code()).isEqualTo(ErrorCode.QUOTA_EXCEEDED);
        assertThat(authenticator.byPassword("alice", "secret", "b").login()).isPresent();
        assertThat(authenticator.byPassword("alice", "secret", "a").login())
                .as("cached")
                .isPresent();
    }

    @Test
    void theNodeHashesAtABoundedRate() {
        HashBudget budget = new HashBudget(0);
        for (int i = 0; i <= HashBudget.HASHES_PER_SECOND; i++) {
            budget.take("address " + i, 4096, 0);
        }
        assertThatThrownBy(() -> budget.take("one more", 4096, 0))
                .hasMessageContaining("too many passwords");
        budget.take("one more", 4096, Duration.ofMillis(20).toNanos());
    }

    private byte[] decoySalt(String user, UUID clusterSecret, long processSeed) {
        return new PasswordVerifier(
                        name -> List.of(),
                        () -> Optional.of(clusterSecret),
                        clock,
                        RandomSource.seeded(processSeed))
                .credentialOrDecoy(user, ScramMechanism.SCRAM_SHA_256)
                .salt();
    }

    @Test
    void saltOfAnUnknownUserDependsOnTheClusterAndNotOnTheProcess() {
        UUID secret = new UUID(1, 2);

        assertThat(decoySalt("bob", secret, 1))
                .hasSameSizeAs(SECRET.salt())
                .isEqualTo(decoySalt("bob", secret, 2))
                .isNotEqualTo(decoySalt("bob", new UUID(1, 3), 1))
                .isNotEqualTo(decoySalt("eve", secret, 1));
    }
}
