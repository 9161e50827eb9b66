# SPDX-License-Identifier: Apache-2.0
"""A service with a member inside: python_biller.py MISTAKE

Its leader sends invoices from a thread, and a broken node moves its shards away. The mistakes:
  asks_once     the leader is whoever has won the first election
  trusts_flag   the thread trusts a flag that on_change sets
  blocks        the repair sleeps without yielding to the event loop
"""
import asyncio
import itertools
import os
import signal
import sys
import threading
import time
from pathlib import Path

from musterd import Member, Result

MISTAKE = sys.argv[1]
broken = Path(os.environ['NODE'] + '.broken')
told = {'asks_once': 0, 'trusts_flag': 0}


async def evacuate(task):
    for _ in range(16):
        if task.is_cancelled:
            return Result.FAILED
        if MISTAKE == 'blocks':
            time.sleep(0.5)
        else:
            await asyncio.sleep(0.5)
    broken.unlink(missing_ok=True)
    return Result.SUCCESS


def bill(member):
    for number in itertools.count(1):
        if epoch := told.get(MISTAKE, member.epoch):
            print(f'sent invoice {epoch}.{number}', flush=True)
        time.sleep(0.4)


async def main():
    async with Member('reporter.yaml', actions={'safe_mode': evacuate},
                      health=lambda: {'status': 'DOWN' if broken.exists() else 'UP'},
                      on_change=lambda s: told.update(trusts_flag=s.leads and s.epoch)) as member:
        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, member.stop)
        threading.Thread(target=bill, args=[member], daemon=True).start()
        told['asks_once'] = await member.elect_leader() and member.epoch
        await member.run()


asyncio.run(main())
