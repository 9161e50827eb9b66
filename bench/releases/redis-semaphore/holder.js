// SPDX-License-Identifier: Apache-2.0
// Takes turns at a lock of each class in $LOCKS, and works while `isAcquired` is true.
const {setTimeout : sleep} = require('node:timers/promises');
const Redis = require('ioredis');
const library = require('redis-semaphore');

const report = (error) => console.log(`error: ${error.message}`);
const connect = (url) => new Redis(url, {socketTimeout : 3000}).on('error', report);
const masters = process.env.REDIS_URLS.split(',').map(connect);
const options = {
    lockTimeout : 3000,
    refreshInterval : Number(process.env.REFRESH_MS ?? 1000),
    acquireTimeout : 5000,
    retryInterval : 700,
    onLockLost : report,
};

async function takeTurn(kind)
{
    const servers = kind.startsWith('Redlock') ? masters : masters[0];
    const sizes = kind.endsWith('Mutex') ? [] : kind.includes('Multi') ? [ 4, 2 ] : [ 2 ];
    const lock = new library[kind](servers, kind, ...sizes, options);
    if (!await lock.tryAcquire())
        return console.log(`alive ${kind}`); // waiters are not queued, so one may starve
    console.log(`got ${kind} ${sizes[1] ?? 1} of ${sizes[0] ?? 1}`);
    try {
        for (let step = 0; step < 12 && lock.isAcquired; step++) {
            await Promise.all([ servers ].flat().map((server) => server.incr('work')));
            console.log(`holds ${kind}`);
            await sleep(500);
        }
    } finally {
        await lock.release();
    }
}

process.env.LOCKS.split(' ').forEach(async (kind) => {
    console.log(`uses ${kind}`);
    for (;;) {
        await sleep(Math.random() * 2000);
        await takeTurn(kind).catch(report);
    }
});
