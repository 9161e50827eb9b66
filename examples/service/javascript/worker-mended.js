// SPDX-License-Identifier: Apache-2.0
// worker.js, fixed in two ways. Redis can lose the lock while its holder still leads, so a new
// holder waits one TTL before it acts. A pause can outlast the lock, so the holder checks its own
// clock before each step.
'use strict';
const { setTimeout: sleep } = require('node:timers/promises');
const { Redis } = require('ioredis');

const TTL = 6000;
const MARGIN = 3000; // longer than any one step: a sleep, or a command with its timeout
const KEY = 'app:leader';
const RENEW = `if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
               return redis.call("PEXPIRE", KEYS[1], ARGV[2])`;

const me = process.env.MUSTER_NODE ?? String(process.pid);
const redis = new Redis(process.env.REDIS_URL ?? 'redis://127.0.0.1', { commandTimeout: 1000 });
redis.on('error', (error) => console.log(`redis: ${error.message}`));

/** @param {number} renewed when the request was sent, because its reply may have been delayed */
async function hold(renewed)
{
    const isValid = () => performance.now() < renewed + TTL - MARGIN;
    const leadsFrom = performance.now() + TTL;
    let leads = false;
    while (isValid()) {
        if (!leads && renewed >= leadsFrom) {
            leads = true;
            console.log('became leader');
            continue;
        }
        if (leads)
            console.log(`job ${Math.floor(Date.now() / 1000)} done`);
        if (isValid())
            await sleep(1010);
        const sent = performance.now();
        if (!isValid() || !(await redis.eval(RENEW, 1, KEY, me, TTL).catch(() => 0)))
            break;
        renewed = sent;
    }
    console.log('lost the lock');
}

async function main() {
  for (;;) {
      const sent = performance.now();
      if (await redis.set(KEY, me, 'PX', TTL, 'NX').catch(() => null))
          await hold(sent);
      await sleep(100);
  }
}

main();
