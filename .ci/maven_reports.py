"""Compares the reports that CI's `mvn verify` has left with the test classes."""

import re
from pathlib import Path
from xml.etree import ElementTree

from catalog import TestClass

# A unit test class that takes longer should have the tag `heavy` on its expensive methods.
UNTAGGED_SECONDS_MAX = 2

FAILED_TEST = re.compile(r"^ +<(failure|error)[ />]", re.MULTILINE)


def suites(root: Path, test: TestClass) -> list[ElementTree.Element]:
    """Those of the class and of its nested classes."""
    reports = (root / test.module).glob(f"target/*-reports/TEST-*.{test.name}[.$]*")
    return [ElementTree.parse(report).getroot() for report in reports]


def method_of(case: ElementTree.Element) -> str:
    """A parameterized test's name continues with its types and its index."""
    return re.split(r"\W", case.get("name", ""))[0]


def missed(root: Path, classes: list[TestClass]) -> list[str]:
    """What Maven should have run, but has not. No job makes up for it."""
    found = []
    for test in classes:
        if not test.runs_in_maven:
            continue
        reported = suites(root, test)
        methods = {method_of(case) for suite in reported for case in suite.iter("testcase")}
        if not reported:
            found.append(test.name)
        elif any(suite.find("properties/property[@name='kq.quick'][@value='true']") is not None for suite in reported):
            found.append(f"all seeds of {test.name}")
        else:
            found += [f"{test.name}#{method}" for method in sorted(test.heavy_methods - methods)]
    return found


def failed(root: Path, built_modules: list[str]) -> list[str]:
    """The reports that have a failed test."""
    reports = (report for module in built_modules for report in (root / module).glob("target/*-reports/TEST-*.xml"))
    return sorted(report.stem for report in reports if FAILED_TEST.search(report.read_text(errors="replace")))


def slow_untagged(root: Path, classes: list[TestClass]) -> list[str]:
    """A line for each unit test class whose untagged methods exceed the limit, the slowest first."""
    rows = []
    for test in classes:
        if not test.name.endswith("Test") or test.is_annotated("Tag("):
            continue
        heavy = test.heavy_methods
        cases = (case for suite in suites(root, test) for case in suite.iter("testcase"))
        seconds = sum(float(case.get("time", "0")) for case in cases if method_of(case) not in heavy)
        if seconds > UNTAGGED_SECONDS_MAX:
            rows.append((seconds, test.name + (" (with all seeds)" if "Seeds.count" in test.source else "")))
    return [f"{seconds:6.1f} s  {name}" for seconds, name in sorted(rows, reverse=True)]
