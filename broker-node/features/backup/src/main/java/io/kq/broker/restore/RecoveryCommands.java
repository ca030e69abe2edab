package io.kq.broker;

import io.kq.broker.config.Host;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.RemoteKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.TieringKeys;
import io.kq.broker.restore.DiskBackupFile;
import io.kq.broker.restore.Flag;
import io.kq.broker.restore.ReclaimCommand;
import io.kq.broker.restore.RestoreCommand;
import io.kq.broker.restore.RestoreOnce;
import io.kq.broker.restore.StoppedNode;
import io.kq.broker.restore.VerifyCommand;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStores;
import io.kq.runtime.Terminals;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Wires up the commands that work on a node's disks or object store without starting it. */
final class RecoveryCommands {

    private final NodeConfig config;
    private final StoppedNode node;
    private final RestoreCommand.Surroundings outside;

    RecoveryCommands(NodeConfig config, Host host, PrintStream out, PrintStream err) {
        this.config = config;
        this.node =
                new StoppedNode(
                        config.nodeId(),
                        config.dataDirectories(),
                        config.quorum().peers(),
                        NodeAddresses.raft(config, config.listeners().metadata(), host),
                        config.settings().get(NodeKeys.COORDINATION_SHARDS),
                        NodeRetention.of(config).own(),
                        config.settings().get(TieringKeys.UPLOAD_INTERVAL));
        NodeEnvironment environment = NodeEnvironment.ofProcess(host);
        this.outside =
                new RestoreCommand.Surroundings(
                        out,
                        err,
                        Terminals.find().isPresent(),
                        environment.clock(),
                        environment.random(),
                        duration -> TimeUnit.MILLISECONDS.sleep(duration.toMillis()));
    }

    void run(Arguments arguments) {
        Settings settings = config.settings();
        Optional<ObjectStore> store =
                settings.find(RemoteKeys.URL)
                        .map(
                                url ->
                                        ObjectStores.open(
                                                url, RemoteKeys.access(settings), outside.clock()));
        try {
            switch (arguments.mode()) {
                case VERIFY -> new VerifyCommand(node, store, outside).run(options(arguments));
                case RECLAIM -> new ReclaimCommand(node, store, outside).run(arguments.flags());
                default -> {
                    if (arguments.flags().contains(Flag.LIST_POINTS)) {
                        new RestoreCommand(node, store, outside).listPoints();
                    } else if (arguments.onceFrom().isPresent()) {
                        new RestoreOnce(node, store, outside)
                                .run(arguments.onceFrom().get(), () -> onDisks(arguments, store));
                    } else {
                        onDisks(arguments, store);
                    }
                }
            }
        } finally {
            store.ifPresent(ObjectStore::close);
        }
    }

    /** What needs a stopped node. */
    private void onDisks(Arguments arguments, Optional<ObjectStore> store) {
        try (DirectoryHold hold = DirectoryHold.take(config.dataDirectories())) {
            hold.unusable()
                    .forEach(
                            (path, problem) -> {
                                throw StartRefusedException.failed(
                                        "DATA_DIRECTORY_UNUSABLE",
                                        "the data directory "
                                                + path
                                                + " cannot be used: "
                                                + problem,
                                        "fix it, or remove it from data.dirs");
                            });
            if (arguments.mode() == Arguments.Mode.BACKUP) {
                DiskBackupFile.write(
                        arguments.backup().orElseThrow(),
                        node,
                        outside.clock().epochMillis(),
                        outside.out());
            } else {
                new RestoreCommand(node, store, outside).run(options(arguments));
            }
        }
    }

    private static RestoreCommand.Options options(Arguments arguments) {
        return new RestoreCommand.Options(arguments.backup(), arguments.flags(), arguments.at());
    }
}
