package io.kq.system.operations.load;

import io.kq.client.KqAdmin;
import io.kq.protocol.ErrorCode;
import io.kq.system.check.Verdict;
import io.kq.system.check.ledger.Findings;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.Plan;
import io.kq.system.harness.Companion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/** V3: no node serves a user without ACLs, also not while it starts or is cut off. */
public final class DeniedLoad implements Companion {
    private static final Set<ErrorCode> DENIALS =
            Set.of(ErrorCode.PERMISSION_DENIED, ErrorCode.TOPIC_NOT_FOUND);

    private final String topic;
    private final Map<String, KqAdmin> nodes = new TreeMap<>();
    private final Map<String, Long> denials = new ConcurrentHashMap<>();
    private final Set<String> serving = ConcurrentHashMap.newKeySet();
    private final Repeater repeater = new Repeater();

    public DeniedLoad(Plan plan, ClientProfile stranger) {
        topic = plan.topic();
        for (String node : plan.bootstrap()) {
            nodes.put(node, KqAdmin.open(stranger.client(List.of(node), "stranger")));
            denials.put("denials by " + node, 0L);
        }
    }

    @Override
    public void start() {
        nodes.forEach((node, admin) ->
                repeater.every(Duration.ofSeconds(1), "stranger", () -> ask(node, admin)));
    }

    private void ask(String node, KqAdmin admin) {
        try {
            admin.describeTopic(topic).join();
            serving.add(node);
        } catch (CompletionException e) {
            if (!DENIALS.contains(Repeater.codeOf(e))) {
                throw e;
            }
            denials.merge("denials by " + node, 1L, Long::sum);
        }
    }

    @Override
    public Map<String, Long> counters() {
        return Map.copyOf(denials);
    }

    @Override
    public void finish() {
        repeater.finish();
        denials.clear();
    }

    @Override
    public Map<String, Verdict> check() {
        Findings findings = new Findings();
        serving.forEach(node ->
                findings.violation("V3", "%s described %s to a user without ACLs", node, topic));
        return Map.of(
                "acls", Verdict.of(findings, List.of(), "a user without ACLs asked every node"));
    }

    @Override
    public void close() {
        repeater.close();
        nodes.values().forEach(KqAdmin::close);
    }
}
