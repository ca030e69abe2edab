package io.kq.broker;

import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SecurityKeys;
import io.kq.broker.health.Finding;
import java.io.PrintStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns about security at a start: in the log, and on standard error if that is not the log. */
record StartWarnings(NodeConfig config, PrintStream err) {

    private static final Logger LOG = LoggerFactory.getLogger(StartWarnings.class);

    void aboutPortsWithoutTls() {
        if (!config.listeners().insecure()) {
            return;
        }
        boolean hasNodeTls = config.settings().find(NodeKeys.TLS_CERT).isPresent();
        if (config.settings().find(SecurityKeys.PROTOCOL_MAP).isEmpty()) {
            if (!hasNodeTls) {
                warn(
                        "security.insecure=true: anyone who can reach the listeners can read, write"
                                + " and delete all data",
                        "INSECURE_LISTENER",
                        "set tls.cert, tls.key and tls.ca (docs/deploy/security.md shows how)");
            }
            return;
        }
        var exposed = ExposedPorts.of(config.settings(), config.access().listeners()).keySet();
        if (!exposed.isEmpty()) {
            warn(
                    "security.insecure=true: other machines can reach "
                            + String.join(", ", exposed)
                            + " without TLS",
                    "INSECURE_LISTENER",
                    "let only trusted machines reach these ports (see docs/deploy/security.md)");
        }
    }

    void aboutMissingUsers(Finding finding) {
        warn(finding.problem().replaceFirst("\\.$", ""), "NO_USERS", finding.nextSteps().get(0));
    }

    private void warn(String what, String reason, String next) {
        LOG.warn(what);
        if (config.own().logDirectory().isPresent()) {
            err.println("warning: " + what + ". [" + reason + "]");
            err.println("  next: " + next);
        }
    }
}
