// SPDX-License-Identifier: Apache-2.0
// Runs jobs of random length under a mutex. Losing it throws, which ends the process.
const { setTimeout: sleep } = require('timers/promises');
const Redis = require('ioredis');
const { Mutex } = require('redis-semaphore');

const redis = new Redis(process.env.REDIS_URL).on('error', (error) => console.log(error.message));

async function main() {
  for (;;) {
    await sleep(Math.random() * 8000);
    const mutex = new Mutex(redis, 'import', { lockTimeout: 2000, refreshInterval: 500, acquireAttemptsLimit: 1 });
    console.log('trying');
    if (!(await mutex.tryAcquire())) continue;
    console.log('holding');
    for (let rows = Math.random() * 16; rows > 0; rows--) {
      console.log(`wrote row ${await redis.incr('rows')}`);
      await sleep(500);
    }
    await mutex.release();
  }
}
main();
