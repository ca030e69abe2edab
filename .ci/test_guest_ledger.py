"""The checker of system-tests/guest must be able to fail. That suite itself takes too long for CI."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

LEDGER = Path(__file__).parent.parent / "system-tests/guest/ledger.py"

# Records 1 to 3 are acknowledged at offsets 0 to 2 of partition 0. Record 4 is only sent.
EVENTS = ["started", "sent 1", "sent 2", "sent 3", "sent 4", "acknowledged 1 0 0", "acknowledged 2 0 1", "acknowledged 3 0 2"]


class LedgerTest(unittest.TestCase):
    def run_ledger(self, events: list[str], *arguments: str) -> subprocess.CompletedProcess[str]:
        with tempfile.NamedTemporaryFile("w") as file:
            file.writelines(f"0 {event}\n" for event in events)
            file.flush()
            return subprocess.run([sys.executable, LEDGER, file.name, *arguments], capture_output=True, text=True, check=False)

    def verify(self, numbers: list[int], events: list[str] = EVENTS) -> subprocess.CompletedProcess[str]:
        """Verifies a partition that holds these records."""
        messages = "".join(json.dumps({"partition": 0, "offset": at, "payload": f"{n} "}) + "\n" for at, n in enumerate(numbers))
        return self.run_ledger(events, "verify", "topic", "--", "sh", "-c", 'printf %s "$0"', messages)

    def test_an_unacknowledged_record_may_be_present_or_absent(self) -> None:
        self.assertEqual(self.verify([1, 2, 3]).returncode, 0)
        self.assertEqual(self.verify([1, 2, 3, 4]).returncode, 0)

    def test_each_kind_of_damage_fails(self) -> None:
        for numbers, fault in (
            ([1, 2], "1 lost"),
            ([1, 2, 4], "1 lost"),
            ([1, 2, 3, 3], "1 duplicated"),
            ([1, 3, 2], "1 reordered"),
            ([1, 2, 3, 9], "1 never sent"),
        ):
            with self.subTest(numbers):
                result = self.verify(numbers)
                self.assertIn(fault, result.stdout)
                self.assertEqual(result.returncode, 1)

    def test_a_record_acknowledged_without_an_offset_must_be_present(self) -> None:
        events = [*EVENTS, "acknowledged 4 0 -1001"]
        self.assertEqual(self.verify([1, 2, 3, 4], events).returncode, 0)
        self.assertIn("1 lost", self.verify([1, 2, 3], events).stdout)

    def test_a_ledger_without_acknowledgements_proves_nothing(self) -> None:
        self.assertIn("does not match", self.verify([], ["started", "sent 1"]).stderr)

    def test_stop_fails_for_an_unacknowledged_record(self) -> None:
        self.assertIn("1 records were not acknowledged", self.run_ledger([*EVENTS, "exited 0"], "stop").stderr)

    def test_earlier_acknowledgements_do_not_count_after_a_fault(self) -> None:
        self.assertIn("the writer has ended", self.run_ledger([*EVENTS, "exited 1"], "await", "1", "the fault").stderr)
