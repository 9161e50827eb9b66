# SPDX-License-Identifier: Apache-2.0
"""Cases for the module musterd, in the Python that has it: python_cases.py CASE"""
import asyncio
import gc
import os
import sys
import time
from pathlib import Path

import musterd
from musterd import Member, Result


async def raises(kind, awaitable):
    try:
        await awaitable
    except kind as error:
        return error
    raise AssertionError(f'no {kind}')


async def next_entry(history, kind):
    while (entry := await history.get()).kind != kind:
        pass
    return entry


async def questions():
    changes = []
    member = Member(Path('n1.yaml'), health=lambda: {'status': 'UP'}, on_change=changes.append)
    assert member.epoch == 0
    assert 'has not started' in str(await raises(musterd.Error, member.get_nodes()))
    await member.startup()
    assert await member.elect_leader() and member.epoch == 1
    await member.heartbeat()
    status = member.get_status()
    assert (status.node, status.leader, status.leads, status.not_ready) == ('n1', 'n1', True, None)
    while not (nodes := await member.get_nodes())[0].has_health:
        await asyncio.sleep(0.02)
    assert [(node.name, node.leads, node.score_ppm > 0) for node in nodes] == [('n1', True, True)]
    assert (await member.get_consensus()).needed == 1
    assert '\n# TYPE muster' in member.get_metrics()
    assert isinstance(await member.handle_event('log-level', level='info'), str)
    assert "did you mean 'reload'" in str(await raises(musterd.Error, member.handle_event('relod')))
    error = await raises(musterd.NotDone, member.handle_event('trigger', action='no_such_action'))
    assert error.outcome == 'refused' and 'no_such_action' in error.message
    assert 'in use by another' in str(await raises(musterd.Error, Member('n1.yaml').startup()))
    asyncio.get_running_loop().call_later(0.05, member.stop)
    await member.run()
    assert changes[-1].has_stopped and member.get_status().has_stopped and member.epoch == 0
    assert not await member.elect_leader()
    assert 'has stopped' in str(await raises(musterd.Error, member.handle_event('reload')))
    assert 'only once' in str(await raises(musterd.Error, member.startup()))


async def results():
    """Each work item's parameters say how its action ends."""
    tasks, history = {}, asyncio.Queue()

    async def act(task):
        tasks[task.subject] = task
        assert not task.is_cancelled
        if task.parameters == 'raise':
            raise OSError('the disk is on fire')
        return {'none': None, 'false': False, **Result.__members__}[task.parameters]

    async with Member('n1.yaml', actions={'default': act}, on_history=history.put_nowait) as member:
        await member.elect_leader()
        for how, result in {'none': 'success', 'SUCCESS': 'success', 'raise': 'failed',
                            'false': 'failed', 'FAILED': 'failed', 'UNKNOWN': 'unknown'}.items():
            await member.assign_work(f'item-{how}', 'cache_purge', how)
            entry = await next_entry(history, 'work')
            assert (entry.subject, entry.result) == (f'item-{how}', result), entry
    task = tasks['item-none']
    assert (task.action, task.attempt, task.metadata) == ('cache_purge', 1, {})
    assert task.is_cancelled


async def timeout():
    history, steps = asyncio.Queue(), []

    async def act(task):
        try:
            await asyncio.sleep(60)
        finally:
            steps.append(task.is_cancelled)

    async with Member('n1.yaml', actions={'safe_mode': act}, on_history=history.put_nowait) as m:
        await m.elect_leader()
        await raises(musterd.NotDone, m.handle_event('trigger', action='safe_mode'))
        assert (await next_entry(history, 'ended')).result == 'timed_out'
    assert steps == [True]


async def seal():
    sealed = asyncio.Queue()

    async def act(task):
        raise AssertionError(task.action)

    async with Member('n1.yaml', actions={'safe_mode': act}, seal=sealed.put):
        task = await sealed.get()
        assert (task.action, task.epoch, task.attempt) == ('safe_mode', 1, 0)


async def blocked_loop():
    async with Member('n1.yaml') as member:
        assert await member.elect_leader()
        time.sleep(1.6)
        assert member.epoch == 0


async def broken_health():
    answers = [lambda: 1 / 0, lambda: ['no mapping'], lambda: None, lambda: {'status': 'UP'}]
    try:
        Member('n1.yaml', health=broken_health)
        raise AssertionError('an async function was accepted')
    except TypeError:
        pass
    async with Member('n1.yaml', health=lambda: (answers.pop(0) if answers[1:] else answers[0])()
                      ) as member:
        while not (await member.get_nodes())[0].has_health or answers[1:]:
            await asyncio.sleep(0.02)


async def nothing_is_left():
    counts = []
    for _ in range(3):
        running = asyncio.create_task(Member('n1.yaml').run())
        await asyncio.sleep(0.05)
        running.cancel()
        await asyncio.wait([running])
        del running
        await asyncio.sleep(0)
        gc.collect()
        counts.append(len(os.listdir('/proc/self/fd')))
    assert counts[1] == counts[2], counts


asyncio.run(asyncio.wait_for(globals()[sys.argv[1]](), 30))
