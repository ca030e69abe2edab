package io.kq.broker;

import io.kq.broker.config.Host;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.TieringKeys;
import io.kq.broker.restore.RecoveryCommands;
import io.kq.broker.restore.RestoreCommand;
import io.kq.broker.restore.StoppedNode;
import java.io.PrintStream;

/** Passes a command line that starts no node to the {@link RecoveryCommands}. */
record OfflineCommands(NodeConfig config, Host host, PrintStream out, PrintStream err) {

    void run(Arguments arguments) {
        RestoreCommand.Options options =
                new RestoreCommand.Options(
                        arguments.backup(),
                        arguments.flags(),
                        arguments.at(),
                        arguments.setAside());
        try (RecoveryCommands commands =
                new RecoveryCommands(node(), config.settings(), out, err)) {
            switch (arguments.mode()) {
                case BACKUP -> commands.backUp(arguments.backup().orElseThrow());
                case RESTORE -> commands.restore(options, arguments.onceFrom());
                case VERIFY -> commands.verify(options);
                case RECLAIM -> commands.reclaim(arguments.flags());
                default ->
                        throw new IllegalArgumentException("not a recovery: " + arguments.mode());
            }
        }
    }

    private StoppedNode node() {
        return new StoppedNode(
                config.nodeId(),
                config.dataDirectories(),
                config.metadataDirectory(),
                config.quorum().peers(),
                NodeAddresses.raft(config, config.listeners().metadata(), host),
                config.settings().get(NodeKeys.COORDINATION_SHARDS),
                NodeRetention.of(config).own(),
                config.settings().get(TieringKeys.UPLOAD_INTERVAL));
    }
}
