"""Tests the selection, scheduling and recording of jobs, with fake jobs and a fake source tree."""

import os
import re
import tempfile
import unittest
from pathlib import Path
from unittest.mock import patch

import catalog
import jobs
import maven_reports
import record
import runner
import schedule
from schedule import Job


def fake(name: str, tag: str = "slow", seconds: int = 10, processes: int = 1, then: str = "true") -> Job:
    return Job(name, tag, ("sh", "-c", f"echo {name} >>started; {then}"), seconds, processes)


class ScheduleTest(unittest.TestCase):
    def test_jobs_overlap_only_if_their_processes_fit(self) -> None:
        for sizes, seconds in ([4, 4], 10), ([7, 4], 20), ([7, 4, 4, 1], 20), ([1, 1, 1], 20), ([32, 1], 20):
            queue = [fake(str(index), processes=size) for index, size in enumerate(sizes)]
            self.assertEqual(schedule.estimate_seconds(queue, workers=2), seconds, sizes)

    def test_workers_follow_cores_and_memory(self) -> None:
        for cores, gibibytes, workers in (2, 24, 2), (16, 8, 2), (4, 1, 1), (64, 256, 8):
            self.assertEqual(schedule.worker_count(cores, gibibytes << 30), workers)

    def test_a_slow_machine_starts_no_job_that_would_end_late(self) -> None:
        queue = [fake("long", seconds=600), fake("short", seconds=60)]
        for taken, names in (50, ["long", "short"]), (100, ["long", "short"]), (300, ["short"]):
            factor = schedule.slowdown({fake("finished", seconds=100): taken})
            self.assertEqual([job.name for job in schedule.ending_in_time(queue, 4200, factor)], names)

    def test_each_rotating_job_is_in_one_share(self) -> None:
        rotating = [fake(str(seconds), "rotation", seconds) for seconds in (50, 60, 300, 2000)]
        shares = schedule.divide(rotating)
        self.assertCountEqual([job for share in shares for job in share], rotating)
        self.assertNotIn([], shares)


class RunTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.git = {"status": "", "rev-parse": "a1", "diff": ""}
        self.enterContext(patch.multiple(jobs, ROOT=self.root, LOGS=self.root, git=lambda verb, *_: self.git[verb]))
        self.enterContext(patch.dict(os.environ, XDG_CACHE_HOME=str(self.root), CI_WORKERS="1"))

    def run_jobs(self, queue: list[Job], *arguments: str) -> tuple[int, list[str]]:
        """The exit code, and the jobs that started."""
        (self.root / "started").write_text("")
        code = jobs.run(queue, jobs.parse([*arguments, "--results", str(self.root / "results")]))
        return code, (self.root / "started").read_text().split()

    def test_a_late_run_leaves_out_the_rotation_first_and_never_a_required_job(self) -> None:
        queue = [fake("slow"), fake("short", "rotation", 40), fake("long", "rotation", 41), fake("release", "all"), fake("linters")]
        self.assertEqual(self.run_jobs(queue), (0, ["linters", "slow", "long", "short"]))
        self.assertEqual(self.run_jobs(queue, "--elapsed", "3600"), (0, ["linters", "slow", "short"]))
        self.assertEqual(self.run_jobs(queue, "--elapsed", "4765"), (0, ["linters", "slow"]))
        self.assertEqual(self.run_jobs(queue, "--elapsed", "4800"), (0, ["linters"]))
        for name in "slow", "short", "long":
            self.assertIn(f"left out for lack of time: {name}\n", (self.root / "results").read_text())
        self.assertIn("1 passed, 0 failed, 3 skipped\n", (self.root / "results").read_text())
        self.assertEqual(self.run_jobs(queue, "--all", "--elapsed", "3600"), (0, ["release"]))

    def test_a_deferred_job_runs_last_unless_the_limit_is_near(self) -> None:
        deferred = catalog.DEFERRED[0]
        queue = [fake(deferred, seconds=200), fake("slow")]
        self.assertEqual(self.run_jobs(queue, "--elapsed", "4500"), (0, ["slow", deferred]))
        self.assertEqual(self.run_jobs(queue, "--elapsed", "4700"), (0, ["slow"]))
        self.assertIn(f"left out for lack of time: {deferred}\n", (self.root / "results").read_text())

    def test_short_jobs_run_beside_a_long_one(self) -> None:
        waits = "until grep -q short started; do sleep 0.05; done"
        queue = [fake("long", "rotation", 41, then=waits), fake("short", "rotation", then=waits.replace("short", "long"))]
        with patch.dict(os.environ, CI_WORKERS="2"):
            self.assertEqual(self.run_jobs(queue)[0], 0)

    def test_the_commit_chooses_the_seed_of_one_fault_run(self) -> None:
        self.git["rev-parse"] = "000000ff" + "e" * 32
        found = catalog.find_jobs([], {}, jobs.commit_seed())
        self.assertEqual([job.name for job in found if "--seed=255" in job.command], ["secured-faults"])

    def test_a_failure_of_maven_fails_all(self) -> None:
        reports = self.root / "module" / "target" / "surefire-reports"
        reports.mkdir(parents=True)
        (reports / "TEST-Good.xml").write_text('<testsuite>\n  <testcase name="a"/>\n</testsuite>')
        jobs.record_maven(maven_reports.failed(self.root, ["module"]))
        self.assertEqual(self.run_jobs([fake("a")], "--all"), (0, ["a"]))
        (reports / "TEST-Bad.xml").write_text('<testsuite>\n  <testcase name="a">\n    <failure/>\n  </testcase>\n</testsuite>')
        jobs.record_maven(maven_reports.failed(self.root, ["module"]))
        self.assertEqual(self.run_jobs([fake("a")], "--all"), (1, []))
        self.assertIn("FAIL mvn-verify\nTEST-Bad\n", (self.root / "results").read_text())

    def test_a_job_that_times_out_is_asked_for_its_threads(self) -> None:
        # Not a shell, which cannot trap a signal that its parent ignores.
        program = """
import signal, sys, time
signal.signal(signal.SIGQUIT, lambda *_: sys.exit("threads"))
open("ready", "w").close()
while True:
    time.sleep(0.05)
"""
        hanging = Job("hanging", "slow", ("python3", "-c", program), 0, 1)
        running = runner.RunningJob(hanging, self.root, self.root)
        self.addCleanup(running.stop)
        while not (self.root / "ready").exists():
            self.assertIsNone(running.poll())
        running.began -= runner.TIMEOUT_SECONDS_MIN
        self.assertIsNotNone(running.poll())
        self.assertIn("threads", running.log.read_text())

    def test_all_continues_after_an_interruption(self) -> None:
        with patch("runner.excerpt", side_effect=KeyboardInterrupt), self.assertRaises(KeyboardInterrupt):
            self.run_jobs([fake("a"), fake("b", then="false"), fake("c")], "--all")
        self.assertEqual(self.run_jobs([fake("a"), fake("b"), fake("c")], "--all"), (0, ["b", "c"]))

    def test_a_failure_stays_with_its_commit(self) -> None:
        self.assertEqual(self.run_jobs([fake("a", then="false")], "--all"), (1, ["a"]))
        self.assertEqual(self.run_jobs([fake("a"), fake("b")], "--only", "a"), (0, ["a"]))
        self.assertEqual(self.run_jobs([fake("a")], "--all"), (1, []))
        self.git["rev-parse"] = "b2"
        self.assertEqual(self.run_jobs([fake("a")], "--all"), (0, ["a"]))

    def test_uncommitted_changes_neither_write_nor_read_the_record(self) -> None:
        for status in "M file", "", "M file":
            self.git["status"] = status
            self.assertEqual(self.run_jobs([fake("a")], "--all"), (0, ["a"]))

    def test_an_incomplete_line_costs_no_other_result(self) -> None:
        file = self.root / "record"
        file.write_text('{"name": "a", "sec')
        record.append(file, record.Result("b", 1, 1, 0, 0, ""))
        self.assertEqual(list(record.read(file)), ["b"])

    def test_a_job_that_hangs_or_cannot_start_fails(self) -> None:
        queue = [fake("hangs", seconds=0, then="sleep 600"), Job("missing", "slow", ("./missing",), 10, 1)]
        with patch("runner.TIMEOUT_SECONDS_MIN", 0):
            self.run_jobs(queue)
        self.assertIn("0 passed, 2 failed", (self.root / "results").read_text())


class CatalogTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write("pom.xml", "<project><modules><module>a</module></modules></project>")
        self.write("a/pom.xml", "<project><modules><module>b</module></modules></project>")
        self.write("a/b/pom.xml", "<project/>")
        self.add("UnitTest")
        self.add("PlainIT")
        self.add("SmokeIT", on_class='@Tag("smoke")')
        self.add("SlowIT", on_class='@Tag("slow")')
        self.add("MixedIT", on_method='@Tag("slow")')
        self.add("HeavyIT", on_class='@Tag("heavy")')
        self.add("CostlyTest", on_method='@Tag("heavy")')

    def write(self, path: str, text: str) -> None:
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def add(self, name: str, on_class: str = "", on_method: str = "", module: str = "a/b") -> None:
        source = f"package p;\n{on_class}\nclass {name} {{\n    @Test\n    {on_method}\n    void test() {{}}\n}}"
        self.write(f"{module}/src/test/java/p/{name}.java", source)

    def test_jobs_run_what_maven_leaves_out(self) -> None:
        found = catalog.find_jobs(catalog.find_classes(self.root), {}, 1)
        self.assertEqual(
            {job.name: " ".join(job.command[2:]) for job in found if job.name not in catalog.SCRIPTS},
            {
                "SlowIT": "--tag slow SlowIT",
                "MixedIT": "--tag slow MixedIT",
                "a-b-1": "--tag !(smoke|heavy|slow|rotation) MixedIT PlainIT",
            },
        )

    def test_finds_classes_that_belong_to_no_step(self) -> None:
        self.add("UnlistedTest", module="a/c")
        self.add("MisnamedTests")
        self.add("MistaggedIT", on_class='@Tag("slwo")')
        self.add("ScriptedScenario")
        problems = catalog.unassigned(catalog.find_classes(self.root), catalog.modules(self.root), {"ScriptedScenario"})
        self.assertCountEqual([line.split()[0] for line in problems], ["UnlistedTest", "MisnamedTests", "MistaggedIT"])

    def report(self, name: str, method: str = "test", seconds: float = 0, quick: str = "false") -> None:
        properties = f'<properties><property name="kq.quick" value="{quick}"/></properties>'
        suite = f'<testsuite>{properties}<testcase name="{method}(int)[1]" time="{seconds}"/></testsuite>'
        self.write(f"a/b/target/surefire-reports/TEST-p.{name}.xml", suite)

    def test_finds_what_maven_did_not_run(self) -> None:
        classes = catalog.find_classes(self.root)
        self.report("UnitTest", quick="true")
        self.report("CostlyTest", method="other")
        self.assertEqual(
            maven_reports.missed(self.root, classes), ["CostlyTest#test", "HeavyIT", "SmokeIT", "all seeds of UnitTest"]
        )
        for name in "CostlyTest", "HeavyIT", "SmokeIT", "UnitTest":
            self.report(name)
        self.assertEqual(maven_reports.missed(self.root, classes), [])

    def test_lists_slow_unit_tests_without_a_tag(self) -> None:
        self.add("QuickTest")
        for name, seconds in ("UnitTest", 2.5), ("QuickTest", 1.9), ("CostlyTest", 9), ("SmokeIT", 9):
            self.report(name, seconds=seconds)
        self.assertEqual(maven_reports.slow_untagged(self.root, catalog.find_classes(self.root)), ["   2.5 s  UnitTest"])


class CheckoutTest(unittest.TestCase):
    """Names in this checkout, which a renamed test would leave without effect."""

    classes = catalog.find_classes(jobs.ROOT)

    def test_suites_that_guard_data_are_never_left_out(self) -> None:
        found = catalog.find_jobs(self.classes, jobs.read_durations(), 1)
        required, *_ = jobs.select(found, jobs.parse(["--share", "0"]))
        suites = "DedicatedControllers Inspect JobOrderAndTime MovedVoters ReplaceAllDisks ReplicaReads RolledBackVoter"
        suites += " SchemaCluster VolumeRollback"
        self.assertEqual({f"{name}IT" for name in suites.split()} - {job.name for job in required}, set())
        self.assertEqual(set(catalog.REQUIRED + catalog.DEFERRED) - {job.name for job in found}, set())

    def assert_exist(self, tests: list[str]) -> None:
        self.assertTrue(tests)
        for name, method in (test.split("#") for test in tests):
            self.assertTrue(any(one.name == name and f" {method}(" in one.source for one in self.classes), f"{name}#{method}")

    def test_scripts_select_tests_that_exist(self) -> None:
        for script in "log-store/simulate.sh", "broker-node/data/simulate.sh":
            self.assert_exist(re.findall(r"\w+Test#\w+", (jobs.ROOT / script).read_text()))

    def test_each_reason_to_switch_off_fair_delivery_names_a_test_at_the_default(self) -> None:
        file = jobs.ROOT / "system-tests/kafka-conformance/src/test/resources/without-fair-delivery.txt"
        for reason in file.read_text().split("\n\n")[1:]:
            self.assert_exist(re.findall(r"^# At the default: (\S+)$", reason, re.MULTILINE))
