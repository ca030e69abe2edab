package io.kq.cli;

import io.kq.cli.acls.AclsCommand;
import io.kq.cli.balance.ClusterBalanceCommand;
import io.kq.cli.certs.CertsDevCommand;
import io.kq.cli.cluster.ClusterAddVoterCommand;
import io.kq.cli.cluster.ClusterBackupCommand;
import io.kq.cli.cluster.ClusterBrokersCommand;
import io.kq.cli.cluster.ClusterClientsCommand;
import io.kq.cli.cluster.ClusterHealthCommand;
import io.kq.cli.cluster.ClusterIdCommand;
import io.kq.cli.cluster.ClusterPingCommand;
import io.kq.cli.cluster.ClusterQuorumCommand;
import io.kq.cli.cluster.ClusterRemoveVoterCommand;
import io.kq.cli.cluster.ClusterReplaceVoterCommand;
import io.kq.cli.cluster.ClusterStatusCommand;
import io.kq.cli.cluster.ClusterUpgradeCommand;
import io.kq.cli.configs.ConfigsCommand;
import io.kq.cli.consume.ConsumeCommand;
import io.kq.cli.deadletters.DeadLettersCommand;
import io.kq.cli.dev.DevCommand;
import io.kq.cli.dev.ObjectStoreCommand;
import io.kq.cli.dev.ServerCommand;
import io.kq.cli.dev.StoppedServerCommand;
import io.kq.cli.doctor.DoctorCommand;
import io.kq.cli.groups.GroupsCommand;
import io.kq.cli.inspect.InspectCommand;
import io.kq.cli.kubernetes.KubernetesCheckCommand;
import io.kq.cli.kubernetes.KubernetesRollCommand;
import io.kq.cli.migration.ClusterImportCommand;
import io.kq.cli.mirror.MirrorCreateCommand;
import io.kq.cli.mirror.MirrorDeleteCommand;
import io.kq.cli.mirror.MirrorDescribeCommand;
import io.kq.cli.mirror.MirrorFailoverCommand;
import io.kq.cli.mirror.MirrorListCommand;
import io.kq.cli.mirror.MirrorPauseCommand;
import io.kq.cli.mirror.MirrorPromoteCommand;
import io.kq.cli.mirror.MirrorResumeCommand;
import io.kq.cli.mirror.MirrorResyncCommand;
import io.kq.cli.mirror.MirrorReverseCommand;
import io.kq.cli.mirror.MirrorVerifyCommand;
import io.kq.cli.nodes.NodeDecommissionCommand;
import io.kq.cli.nodes.NodeDrainCommand;
import io.kq.cli.nodes.NodeStatusCommand;
import io.kq.cli.nodes.NodeUndrainCommand;
import io.kq.cli.nodes.NodeUnregisterCommand;
import io.kq.cli.partitions.LeadersCommand;
import io.kq.cli.partitions.ReassignCommand;
import io.kq.cli.perf.PerfConsumeCommand;
import io.kq.cli.perf.PerfProduceCommand;
import io.kq.cli.perf.PerfRoundTripCommand;
import io.kq.cli.produce.ProduceCommand;
import io.kq.cli.profile.ProfileCreateCommand;
import io.kq.cli.profile.ProfileDeleteCommand;
import io.kq.cli.profile.ProfileListCommand;
import io.kq.cli.profile.ProfileUseCommand;
import io.kq.cli.records.RecordsCommand;
import io.kq.cli.schemas.SchemasCheckCommand;
import io.kq.cli.schemas.SchemasConfigCommand;
import io.kq.cli.schemas.SchemasDeleteCommand;
import io.kq.cli.schemas.SchemasGetCommand;
import io.kq.cli.schemas.SchemasImportCommand;
import io.kq.cli.schemas.SchemasListCommand;
import io.kq.cli.schemas.SchemasRegisterCommand;
import io.kq.cli.shell.Shell;
import io.kq.cli.top.TopCommand;
import io.kq.cli.topics.DescribeProducersCommand;
import io.kq.cli.topics.OffsetsCommand;
import io.kq.cli.topics.ReplicasCommand;
import io.kq.cli.topics.TopicsCommand;
import io.kq.cli.transactions.TransactionsAbortCommand;
import io.kq.cli.transactions.TransactionsDescribeCommand;
import io.kq.cli.transactions.TransactionsListCommand;
import io.kq.cli.users.UsersCreateCommand;
import io.kq.cli.users.UsersDeleteCommand;
import io.kq.cli.users.UsersGroupsCommand;
import io.kq.cli.users.UsersListCommand;
import io.kq.cli.users.UsersUpdateCommand;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * The commands of {@code kq}, in the order of the help. A new command is one more entry here.
 * Nothing of a command is loaded before its entry is asked to make it.
 */
final class CommandTable {

    private static final String DATA = "Topics and records";
    private static final String CLUSTER = "Cluster";
    private static final String MORE = "More";
    private static final String RUN = "Nodes";

    private static final List<Entry> ENTRIES =
            List.of(
                    new Entry(
                            "topics",
                            DATA,
                            "Create, list, describe, change and delete topics",
                            TopicsCommand::new),
                    new Entry(
                            "produce",
                            DATA,
                            "Send lines from standard input to a topic",
                            ProduceCommand::new),
                    new Entry(
                            "consume",
                            DATA,
                            "Print a topic's records to standard output",
                            ConsumeCommand::new),
                    new Entry(
                            "groups",
                            DATA,
                            "Consumer and share groups: list, lag, reset, delete",
                            GroupsCommand::new),
                    new Entry(
                            "dead-letters",
                            DATA,
                            "Show a share group's dead letters, or send them back",
                            DeadLettersCommand::new),
                    new Entry(
                            "offsets",
                            DATA,
                            "Print the start and end offsets of partitions",
                            OffsetsCommand::new),
                    new Entry(
                            "records",
                            DATA,
                            "Delete records before given offsets",
                            RecordsCommand::new),
                    new Entry(
                            "configs",
                            DATA,
                            "Describe and alter topic and broker configs, and quotas",
                            ConfigsCommand::new),
                    new Entry("acls", DATA, "List, add and remove ACLs", AclsCommand::new),
                    new Entry("leaders", DATA, "Elect partition leaders", LeadersCommand::new),
                    new Entry(
                            "reassign",
                            DATA,
                            "Move partition replicas between brokers",
                            ReassignCommand::new),
                    new Entry(
                            "replicas",
                            DATA,
                            "List the replicas on each broker, with their sizes",
                            ReplicasCommand::new),
                    new Entry(
                            "describe-producers",
                            DATA,
                            "List the producers of partitions",
                            DescribeProducersCommand::new),
                    new Entry(
                            "transactions list",
                            DATA,
                            "List transactional ids and their states",
                            TransactionsListCommand::new),
                    new Entry(
                            "transactions describe",
                            DATA,
                            "Show a transaction's partitions and groups",
                            TransactionsDescribeCommand::new),
                    new Entry(
                            "transactions abort",
                            DATA,
                            "Abort an open transaction",
                            TransactionsAbortCommand::new),
                    new Entry(
                            "perf produce",
                            DATA,
                            "Measure producer throughput and latency",
                            PerfProduceCommand::new),
                    new Entry(
                            "perf consume",
                            DATA,
                            "Measure consumer throughput",
                            PerfConsumeCommand::new),
                    new Entry(
                            "perf e2e",
                            DATA,
                            "Measure end-to-end latency",
                            PerfRoundTripCommand::new),
                    new Entry(
                            "users create",
                            CLUSTER,
                            "Create a user with a password",
                            UsersCreateCommand::new),
                    new Entry("users list", CLUSTER, "List the users", UsersListCommand::new),
                    new Entry(
                            "users update",
                            CLUSTER,
                            "Change a user's password",
                            UsersUpdateCommand::new),
                    new Entry("users delete", CLUSTER, "Delete a user", UsersDeleteCommand::new),
                    new Entry(
                            "users groups",
                            CLUSTER,
                            "List or change user groups",
                            UsersGroupsCommand::new),
                    new Entry(
                            "schemas register",
                            CLUSTER,
                            "Add a schema to a subject",
                            SchemasRegisterCommand::new),
                    new Entry(
                            "schemas list",
                            CLUSTER,
                            "List subjects, or the versions of one",
                            SchemasListCommand::new),
                    new Entry("schemas get", CLUSTER, "Print a schema", SchemasGetCommand::new),
                    new Entry(
                            "schemas check",
                            CLUSTER,
                            "Check a schema for compatibility",
                            SchemasCheckCommand::new),
                    new Entry(
                            "schemas delete",
                            CLUSTER,
                            "Delete a subject or a version",
                            SchemasDeleteCommand::new),
                    new Entry(
                            "schemas config",
                            CLUSTER,
                            "Show or change the compatibility level and mode",
                            SchemasConfigCommand::new),
                    new Entry(
                            "schemas import",
                            CLUSTER,
                            "Copy another schema registry, with its ids",
                            SchemasImportCommand::new),
                    new Entry(
                            "mirror list",
                            CLUSTER,
                            "List the mirrors and their lag",
                            MirrorListCommand::new),
                    new Entry(
                            "mirror create",
                            CLUSTER,
                            "Copy a Kafka or kq cluster, with equal offsets",
                            MirrorCreateCommand::new),
                    new Entry(
                            "mirror describe",
                            CLUSTER,
                            "Show a mirror's topics, lag and problems",
                            MirrorDescribeCommand::new),
                    new Entry(
                            "mirror verify",
                            CLUSTER,
                            "Compare a mirror with its source",
                            MirrorVerifyCommand::new),
                    new Entry(
                            "mirror promote",
                            CLUSTER,
                            "Make the topics writable, losing nothing",
                            MirrorPromoteCommand::new),
                    new Entry(
                            "mirror failover",
                            CLUSTER,
                            "Make the topics writable without the source",
                            MirrorFailoverCommand::new),
                    new Entry(
                            "mirror reverse",
                            CLUSTER,
                            "Make this former source a mirror",
                            MirrorReverseCommand::new),
                    new Entry("mirror pause", CLUSTER, "Stop copying", MirrorPauseCommand::new),
                    new Entry(
                            "mirror resume", CLUSTER, "Continue copying", MirrorResumeCommand::new),
                    new Entry(
                            "mirror resync",
                            CLUSTER,
                            "Delete a topic's copy, and copy it again",
                            MirrorResyncCommand::new),
                    new Entry(
                            "mirror delete", CLUSTER, "Delete a mirror", MirrorDeleteCommand::new),
                    new Entry(
                            "doctor",
                            CLUSTER,
                            "Diagnose cluster problems and suggest fixes",
                            shell ->
                                    new DoctorCommand(
                                            shell, (own, words) -> new KqCommand(own).run(words))),
                    new Entry(
                            "top", CLUSTER, "Monitor throughput and consumer lag", TopCommand::new),
                    new Entry(
                            "cluster status",
                            CLUSTER,
                            "Show health, quorum, brokers, partitions",
                            ClusterStatusCommand::new),
                    new Entry(
                            "cluster health",
                            CLUSTER,
                            "Check health: exit 0, or 10 with the problems",
                            ClusterHealthCommand::new),
                    new Entry(
                            "cluster brokers",
                            CLUSTER,
                            "List the brokers",
                            ClusterBrokersCommand::new),
                    new Entry(
                            "cluster clients",
                            CLUSTER,
                            "List clients, their software and topics",
                            ClusterClientsCommand::new),
                    new Entry(
                            "cluster balance",
                            CLUSTER,
                            "Show, run, pause or cancel the balancer's plan",
                            ClusterBalanceCommand::new),
                    new Entry(
                            "cluster quorum",
                            CLUSTER,
                            "List the voters of the metadata quorum",
                            ClusterQuorumCommand::new),
                    new Entry(
                            "cluster add-voter",
                            CLUSTER,
                            "Add a voter to the metadata quorum",
                            ClusterAddVoterCommand::new),
                    new Entry(
                            "cluster remove-voter",
                            CLUSTER,
                            "Remove a voter from the metadata quorum",
                            ClusterRemoveVoterCommand::new),
                    new Entry(
                            "cluster replace-voter",
                            CLUSTER,
                            "Restore a voter whose disk was replaced",
                            ClusterReplaceVoterCommand::new),
                    new Entry(
                            "cluster upgrade",
                            CLUSTER,
                            "Finalize an upgrade once all nodes run the new version",
                            ClusterUpgradeCommand::new),
                    new Entry(
                            "cluster id",
                            CLUSTER,
                            "Print the id of the cluster",
                            ClusterIdCommand::new),
                    new Entry(
                            "cluster ping",
                            CLUSTER,
                            "Check that a node serves requests",
                            ClusterPingCommand::new),
                    new Entry(
                            "cluster backup",
                            CLUSTER,
                            "Back up metadata and group offsets to a file",
                            ClusterBackupCommand::new),
                    new Entry(
                            "cluster import",
                            CLUSTER,
                            "Copy users, ACLs and quotas from Kafka",
                            ClusterImportCommand::new),
                    new Entry(
                            "node status",
                            CLUSTER,
                            "Show a node's replicas and the impact of stopping it",
                            NodeStatusCommand::new),
                    new Entry(
                            "node drain",
                            CLUSTER,
                            "Move partition leadership off a node",
                            NodeDrainCommand::new),
                    new Entry(
                            "node undrain",
                            CLUSTER,
                            "Allow a drained node to lead again",
                            NodeUndrainCommand::new),
                    new Entry(
                            "node decommission",
                            CLUSTER,
                            "Move all replicas off a node, then unregister it",
                            NodeDecommissionCommand::new),
                    new Entry(
                            "node unregister",
                            CLUSTER,
                            "Unregister a node that is down and has no replicas",
                            NodeUnregisterCommand::new),
                    new Entry(
                            "kubernetes roll",
                            CLUSTER,
                            "Restart outdated pods, one at a time",
                            shell ->
                                    new KubernetesRollCommand(
                                            shell, (own, words) -> new KqCommand(own).run(words))),
                    new Entry(
                            "kubernetes check",
                            CLUSTER,
                            "Check that a change drops no replica or voter",
                            KubernetesCheckCommand::new),
                    new Entry(
                            "dev",
                            RUN,
                            "Run a cluster on this machine, for development",
                            DevCommand::new),
                    new Entry("server start", RUN, "Run one node", ServerCommand.Start::new),
                    new Entry(
                            "server check-config",
                            RUN,
                            "Validate a node's settings",
                            ServerCommand.CheckConfig::new),
                    new Entry(
                            "server show-config",
                            RUN,
                            "Show a node's settings and their sources",
                            ServerCommand.ShowConfig::new),
                    new Entry(
                            "server backup",
                            RUN,
                            "Back up a stopped node's metadata to a file",
                            StoppedServerCommand.Backup::new),
                    new Entry(
                            "server restore",
                            RUN,
                            "Restore a cluster from a backup, node by node",
                            StoppedServerCommand.Restore::new),
                    new Entry(
                            "server verify",
                            RUN,
                            "Check that the object store can be restored",
                            ObjectStoreCommand.Verify::new),
                    new Entry(
                            "server reclaim",
                            RUN,
                            "Take the object store back from a restore",
                            ObjectStoreCommand.Reclaim::new),
                    new Entry(
                            "certs dev",
                            RUN,
                            "Create test certificates for TLS",
                            CertsDevCommand::new),
                    new Entry(
                            "inspect",
                            RUN,
                            "Inspect and verify a node's data directory",
                            InspectCommand::new),
                    new Entry(
                            "profile create",
                            MORE,
                            "Save a cluster's address and credentials under a name",
                            ProfileCreateCommand::new),
                    new Entry("profile list", MORE, "List the profiles", ProfileListCommand::new),
                    new Entry(
                            "profile use",
                            MORE,
                            "Select the profile of later commands",
                            ProfileUseCommand::new),
                    new Entry(
                            "profile delete", MORE, "Delete a profile", ProfileDeleteCommand::new),
                    new Entry("version", MORE, "Print the version", VersionCommand::new),
                    new Entry(
                            "completion",
                            MORE,
                            "Print a completion script for bash or zsh",
                            CompletionCommand::new));

    private CommandTable() {}

    /**
     * One command.
     *
     * @param name one word or two ({@code cluster status})
     * @param group heading in the help
     * @param summary one line without a full stop, at most 56 characters
     * @param factory makes the annotated command object; its result is the exit code
     */
    record Entry(
            String name, String group, String summary, Function<Shell, Callable<Integer>> factory) {

        /** Whether the name starts with this word, {@code cluster}, and has another one. */
        boolean isIn(String word) {
            return name.startsWith(word + " ");
        }
    }

    static List<Entry> entries() {
        return ENTRIES;
    }

    /** The command with exactly this name. */
    static Optional<Entry> named(String name) {
        return ENTRIES.stream().filter(e -> e.name().equals(name)).findFirst();
    }

    /** The commands whose first word this is, if they have two. */
    static List<Entry> under(String word) {
        return ENTRIES.stream().filter(e -> e.isIn(word)).toList();
    }
}
