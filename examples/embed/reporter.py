# SPDX-License-Identifier: Apache-2.0
"""reporter.c with asyncio. The leader sends reports, and a broken node repairs itself.
See `muster docs embed-a-member`."""
import asyncio
import itertools
import os
import signal
from pathlib import Path

from musterd import HistoryEntry, Member, Result, Status, Task

broken = Path(os.environ["NODE"] + ".broken")  # this node is broken while that file exists
numbers = itertools.count(1)


def health() -> dict[str, str]:
    return {"status": "DOWN" if broken.exists() else "UP"}


async def repair(task: Task) -> Result:
    """It has five slow steps, and must not go on after its timeout or the leader's lease."""
    for _ in range(5):
        await asyncio.sleep(0.2)
        if task.is_cancelled:
            return Result.FAILED
    broken.unlink(missing_ok=True)
    return Result.SUCCESS


def on_change(status: Status) -> None:
    print(f"{status.node} {'leads' if status.leads else 'follows'}, in epoch {status.epoch}",
          flush=True)


def on_history(entry: HistoryEntry) -> None:
    if entry.action:
        print(f"{entry.kind} {entry.action} for {entry.subject} {entry.result}", flush=True)


async def send_reports(member: Member) -> None:
    """A real receiver would refuse a report with a lower epoch than it has seen."""
    while True:
        epoch = member.epoch
        for _ in range(10):
            if epoch != 0 and member.epoch == epoch:
                print(f"sent report {epoch}.{next(numbers)}", flush=True)
            await asyncio.sleep(0.3)


async def main() -> None:
    member = Member("reporter.yaml", health=health, actions={"safe_mode": repair},
                    on_change=on_change, on_history=on_history)
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, member.stop)
    async with asyncio.TaskGroup() as tasks:
        reports = tasks.create_task(send_reports(member))
        await member.run()  # a stop lets a repair end, and hands the leadership on
        reports.cancel()


asyncio.run(main())
