"""Finds the jobs, and the test classes that no step would run."""

import math
import os
import re
import shlex
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

from schedule import PROCESSES_PER_WORKER, SHORT_SECONDS, WHOLE_MACHINE, Job

# CI's `mvn verify` runs the tests with the first tags, and jobs run the others.
MAVEN_TAGS = ("smoke", "heavy")
TAGS = (*MAVEN_TAGS, "slow", "rotation")
BATCH_CLASSES_MAX = 24
JUNIT = (".ci/junit", "-Djunit.jupiter.execution.timeout.default=15m")

# Name: tag, command. SEED stands for a number from the commit's hash.
SCRIPTS = {
    "linters": ("slow", ".ci/lint"),
    "scheduler": ("slow", "python3 -m unittest discover --buffer --start-directory .ci"),
    "protos": ("slow", "protocol/buf-lint.sh"),
    "fault-run": ("slow", "system-tests/fault-run.sh --schedule=short --seed=1"),
    "secured-faults": ("slow", "system-tests/fault-run.sh --schedule=secured --seed=SEED"),
    "operator-run": ("slow", "system-tests/operator-run.sh --seed=1 --steps=9"),
    "kafka-clients": ("slow", "system-tests/clients/run.sh --quick"),
    "upgrade-from-0.5.0": ("slow", "system-tests/release/rolling-upgrade.sh 0.5.0"),
    "containers": ("slow", "sh -c 'deploy/image.sh && ONLY=\"^(?!kafka)\" system-tests/container/run.sh'"),
    "kafka-images": ("rotation", "sh -c 'deploy/image.sh && ONLY=^kafka system-tests/container/run.sh'"),
    "console": ("rotation", "system-tests/console/check.sh"),
    "console-tasks": ("rotation", "system-tests/console/tasks.sh"),
    "streams-and-connect": ("rotation", "examples/systems/run.sh --quick"),
    "upgrade-from-0.1.0": ("rotation", "system-tests/release/rolling-upgrade.sh 0.1.0"),
    "upgrade-from-0.2.0": ("rotation", "system-tests/release/rolling-upgrade.sh 0.2.0"),
    "upgrade-from-0.3.0": ("rotation", "system-tests/release/rolling-upgrade.sh 0.3.0"),
    "upgrade-from-0.4.0": ("rotation", "system-tests/release/rolling-upgrade.sh 0.4.0"),
    "planted-bug": ("all", "system-tests/faults/planted-bug.sh"),
    "saturated-faults": ("all", "system-tests/fault-run.sh --schedule=saturated --seed=1"),
    "upgraded-faults": ("all", "system-tests/release/faults-after-upgrade.sh 0.3.0 --seed=1"),
    "operator-actions": ("all", "system-tests/operator-run.sh --seed=1"),
    "network-faults": ("all", "system-tests/fault-run.sh --schedule=network"),
    "disk-faults": ("all", "system-tests/fault-run.sh --schedule=disks"),
    "sick-disk-faults": ("all", "system-tests/fault-run.sh --schedule=sick-disks --seed=1"),
    "one-node-faults": ("all", "system-tests/fault-run.sh --schedule=one-node --seed=1"),
    "mirror-faults": ("all", "system-tests/fault-run.sh --schedule=mirror --seed=1"),
    "console-sso": ("all", "system-tests/console/sso.sh"),
    "streams-faults": ("all", "system-tests/fault-run.sh --schedule=streams --seed=1"),
    "kafka-streams": ("all", "system-tests/kafka-streams/run.sh"),
    "kafka-tools": ("all", "system-tests/kafka-tools.sh"),
    "platformatic": ("all", "system-tests/clients/run.sh platformatic platformatic_848"),
    "offsets-topic": ("all", "system-tests/clients/offsets-topic.sh"),
    "mirror-sources": ("all", "system-tests/mirror.sh"),
    "migration": ("all", "system-tests/migration.sh"),
    "differential": ("all", "system-tests/differential.sh"),
    "restore-drill": ("all", "system-tests/drill/run.sh"),
    "schema-clients": ("all", "system-tests/schemas/run.sh"),
    "alerts": ("all", "deploy/monitoring/check.sh"),
    "s3-server": ("all", "broker-node/features/remote-s3/with-seaweedfs.sh .ci/junit S3ServerTest"),
    "s3-server-tls": ("all", "broker-node/features/remote-s3/with-minio.sh .ci/junit S3ServerTest"),
    "spring-boot": ("all", "examples/spring-boot/run.sh"),
    "systemd-service": ("all", "system-tests/service.sh"),
    "guest-docker": ("all", "system-tests/guest/run.sh --fresh docker"),
    "guest-kubernetes": ("all", "system-tests/guest/run.sh --fresh kubernetes"),
    "guest-arm64": ("all", "system-tests/guest/run.sh --fresh arm64"),
    "pods": ("all", "sh -c 'deploy/image.sh && system-tests/pods/run.sh all'"),
    "artifacts": ("all", "sh -c 'out=$(mktemp -d) && system-tests/artifacts/check.sh $out && rm -r $out'"),
    "release": ("all", ".ci/in-copy deploy/release.sh"),
    "windows": ("all", ".ci/in-copy system-tests/windows/run.sh"),
    "group-churn": ("all", ".ci/in-copy system-tests/churn.sh 180 SEED"),
    "crash-seeds": ("all", ".ci/in-copy log-store/simulate.sh 2000 SEED"),
    "replication-seeds": ("all", ".ci/in-copy broker-node/data/simulate.sh 1000 SEED"),
    "fuzzing": ("all", ".ci/in-copy log-store/fuzz.sh 1"),
    "kubernetes": ("all", ".ci/in-copy deploy/k8s/test.sh"),
    "kafka-conformance": ("all", ".ci/in-copy mvn -B -ntp -Pkafka-conformance -pl :kq-kafka-conformance -am verify"),
}

# These leave a class archive for the other jobs of their modules. Each is short and loads many classes.
ARCHIVING = ("KafkaPropertiesIT", "KafkaGroupFailoverIT", "RatisQuorumIT")

# These run first, and are never left out. With Maven's part, they must fit into CI's time limit on the slowest machine.
REQUIRED = (
    *ARCHIVING,
    "linters",
    "protos",
    "scheduler",
    "DedicatedControllersIT",
    "InspectIT",
    "JobOrderAndTimeIT",
    "MovedVotersIT",
    "ReplaceAllDisksIT",
    "ReplicaReadsIT",
    "RolledBackVoterIT",
    "SchemaClusterIT",
    "VolumeRollbackIT",
)

# These slow jobs run last, so they are the first to be left out. A job that guards stored data or access must not be here.
DEFERRED = (
    # They show that the simulations, which always run, find planted bugs.
    "DataPlaneSimulationTest",
    "ExactlyOnceSimulationTest",
    "InvariantMutationIT",
    "ReplicationCanaryTest",
    # Clients and scale.
    "GroupsIT",
    "HalfOpenChannelIT",
    "ParkedRecordsTest",
    "kafka-clients",
    # Diagnostics and documentation.
    "DiskSettingsIT",
    "DoctorCommandTest",
    "DocumentsIT-slow",
    "ProbeIT",
    "ScaleTableIT",
    "StalledReplicationIT",
)

# The JVMs of a job. Unless listed, a script or a class of system-tests counts as a test and three nodes, any other as one.
PROCESSES = {
    "linters": 1,
    "protos": 1,
    "scheduler": 1,
    "KafkaPropertiesIT": 1,
    "ClusterIT": 5,
    "DedicatedControllersIT": 5,
    "MovedVotersIT": 5,
    "OperatorIT": 5,
    "QuorumChangeIT": 6,
    "BrokerOnlyNodesIT": 7,
    "GroupChurnIT": 7,
    "GroupsIT": 7,
    # Their workloads count as a node: beside another cluster, they starve a node that is starting.
    "CertificateRenewalIT": 5,
    "KafkaFaultsIT": 5,
    "ReplaceAllDisksIT": 5,
    # Their checks would take a lack of CPU for a stall.
    "FullStoresIT": WHOLE_MACHINE,
    "TruthDuringFaultsIT": WHOLE_MACHINE,
    "planted-bug": WHOLE_MACHINE,
    "restore-drill": WHOLE_MACHINE,
    "kafka-streams": WHOLE_MACHINE,
    # They build. The first three write the same image as the guest's jobs.
    "containers": WHOLE_MACHINE,
    "kafka-images": WHOLE_MACHINE,
    "pods": WHOLE_MACHINE,
    "artifacts": WHOLE_MACHINE,
}
# The fault run judges recovery times. A build, an emulator or an upgrade's workloads use all cores.
WHOLE_MACHINE_PROGRAMS = (
    "system-tests/fault-run.sh",
    "system-tests/release/faults-after-upgrade.sh",
    "system-tests/release/rolling-upgrade.sh",
    "system-tests/guest/run.sh",
    ".ci/in-copy",
)

# Outside the default build. system-tests/README.md has their commands.
SEPARATE_PROJECTS = ("examples/spring-boot", "system-tests/artifacts", "system-tests/kafka-conformance")
# A measurement.
MANUAL_CLASSES = ("TierHeapScenario",)

TEST_METHOD = re.compile(r"^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|FuzzTest)\b", re.MULTILINE)
JOB_TAG = re.compile(r'^( *)@Tag\("(?:slow|rotation)"\)', re.MULTILINE)
HEAVY_METHOD = re.compile(r'^ +@Tag\("heavy"\).*?\s(?:void|\w+<\w+>) (\w+)\(', re.MULTILINE | re.DOTALL)


@dataclass(frozen=True)
class TestClass:
    module: str
    name: str
    source: str

    @property
    def tags(self) -> set[str]:
        """Those of the class and of its methods."""
        return set(re.findall(r'@Tag\("([^"]*)"\)', self.source))

    @property
    def heavy_methods(self) -> set[str]:
        return set(HEAVY_METHOD.findall(self.source))

    @property
    def runs_in_maven(self) -> bool:
        """Whether CI's `mvn verify` runs any of its methods."""
        indents = JOB_TAG.findall(self.source)
        is_selected = self.name.endswith("Test") or not self.tags.isdisjoint(MAVEN_TAGS)
        return is_selected and "" not in indents and len(TEST_METHOD.findall(self.source)) > len(indents)

    def is_annotated(self, prefix: str) -> bool:
        return f"\n@{prefix}" in self.source


def modules(root: Path, module: Path = Path()) -> list[str]:
    children = ElementTree.parse(root / module / "pom.xml").iterfind("{*}modules/{*}module")
    return [module.as_posix(), *(nested for child in children for nested in modules(root, module / str(child.text)))]


def find_classes(root: Path) -> list[TestClass]:
    """Walks the tree instead of the POMs, so that it also finds a module that they omit."""
    classes = []
    for directory, children, _ in os.walk(root):
        children[:] = sorted(set(children) - {"src", "target", "node_modules", "kq-data", ".git"})
        module = Path(directory).relative_to(root).as_posix()
        if module.startswith(SEPARATE_PROJECTS):
            continue
        for file in sorted(Path(directory).glob("src/test/java/**/*.java")):
            source = file.read_text(encoding="utf-8")
            is_concrete = re.search(r"^(public )?(final )?class ", source, re.MULTILINE)
            if is_concrete and (file.stem.endswith(("Test", "IT")) or TEST_METHOD.search(source)):
                classes.append(TestClass(module, file.stem, source))
    return classes


def script_words(root: Path) -> set[str]:
    """The words of the jobs' commands and shell scripts, which include the classes that they run."""
    words = {word for _, command in SCRIPTS.values() for word in re.findall(r"[\w./-]+", command)}
    scripts = [(root / word).read_text(encoding="utf-8") for word in words if word.endswith(".sh")]
    return words | set(re.findall(r"\w+", "\n".join(scripts)))


def unassigned(classes: list[TestClass], built_modules: list[str], named_by_scripts: set[str]) -> list[str]:
    """A sentence for each class that belongs to no step."""
    problems = []
    for test in classes:
        if test.module not in built_modules:
            problems.append(f"{test.name} is in {test.module}, which no POM lists as a module")
        elif unknown := test.tags - set(TAGS):
            problems.append(f"{test.name} has the tag '{min(unknown)}' instead of one of {', '.join(TAGS)}")
        elif not test.name.endswith(("Test", "IT")) and test.name not in {*named_by_scripts, *MANUAL_CLASSES}:
            problems.append(f"{test.name} ends in neither Test nor IT, and no job's script names it")
        elif (test.name.endswith("IT") or test.tags) and sum(other.name == test.name for other in classes) > 1:
            problems.append(f"{test.name} of {test.module} shares its name, by which jobs select it, with another class")
    return problems


def batches(classes: list[TestClass]) -> dict[str, list[TestClass]]:
    """The untagged integration tests by job name. Those of a batch share a JVM."""
    untagged = [test for test in classes if test.name.endswith("IT") and not test.is_annotated("Tag(")]
    found = {}
    for module in sorted({test.module for test in untagged}):
        tests = [test for test in untagged if test.module == module]
        count = math.ceil(len(tests) / BATCH_CLASSES_MAX)
        for index in range(count):
            found[f"{module.replace('/', '-')}-{index + 1}"] = tests[index::count]
    return found


def find_jobs(classes: list[TestClass], durations: dict[str, int], seed: int) -> list[Job]:
    jobs = []

    def add(name: str, tag: str, command: list[str], starts_nodes: bool) -> None:
        processes = PROCESSES.get(name, PROCESSES_PER_WORKER if starts_nodes else 1)
        if command[0] in WHOLE_MACHINE_PROGRAMS:
            processes = WHOLE_MACHINE
        jobs.append(Job(name, tag, tuple(command), durations.get(name, SHORT_SECONDS), processes))

    for name, (tag, command) in SCRIPTS.items():
        add(name, tag, shlex.split(command.replace("SEED", str(seed))), starts_nodes=True)
    for test in classes:
        tags = sorted(test.tags - set(MAVEN_TAGS))
        for tag in tags:
            name = test.name if len(tags) == 1 else f"{test.name}-{tag}"
            archive = ["--archive"] if name in ARCHIVING else []
            add(name, tag, [*JUNIT, "--tag", tag, *archive, test.name], test.module == "system-tests")
    for name, tests in batches(classes).items():
        selection = ["--tag", f"!({'|'.join(TAGS)})", *(test.name for test in tests)]
        add(name, "slow", [*JUNIT, *selection], tests[0].module == "system-tests")
    return jobs
