package io.kq.cli.fake;

import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramCredentialInfo;
import io.kq.protocol.scram.ScramMechanism;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The SCRAM users of a {@link FakeCluster}. */
public final class FakeUsers {

    private final Map<String, Map<ScramMechanism, ScramCredential>> users = new TreeMap<>();

    void alter(String user, Collection<ScramCredential> set, Collection<ScramMechanism> deleted) {
        Map<ScramMechanism, ScramCredential> its =
                users.computeIfAbsent(user, name -> new TreeMap<>());
        set.forEach(credential -> its.put(credential.mechanism(), credential));
        deleted.forEach(its::remove);
    }

    List<ScramCredentialInfo> list() {
        return users.entrySet().stream()
                .flatMap(user ->
                        user.getValue().values().stream()
                                .map(one ->
                                        new ScramCredentialInfo(
                                                user.getKey(), one.mechanism(), one.iterations())))
                .toList();
    }

    /** Whether the user has a credential for this password. */
    public boolean accepts(String user, String password) {
        return users.getOrDefault(user, Map.of()).values().stream()
                .anyMatch(one -> one.matches(password));
    }
}
