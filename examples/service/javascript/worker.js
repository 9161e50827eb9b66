// SPDX-License-Identifier: Apache-2.0
// A worker that does one job a second while it is the leader, elected as many programs do it.
// It fails when Redis restarts: worker-mended.js does not.
'use strict';
const { setTimeout: sleep } = require('node:timers/promises');
const { Redis } = require('ioredis');

const TTL = 6000;
const KEY = 'app:leader';
const RENEW = `if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
               return redis.call("PEXPIRE", KEYS[1], ARGV[2])`;

const me = process.env.MUSTER_NODE ?? String(process.pid);
const redis = new Redis(process.env.REDIS_URL ?? 'redis://127.0.0.1', { commandTimeout: 1000 });
redis.on('error', (error) => console.log(`redis: ${error.message}`));

async function lead() {
  console.log('became leader');
  const jobs = setInterval(() => console.log(`job ${Math.floor(Date.now() / 1000)} done`), 1010);
  do {
    await sleep(TTL / 3);
  } while (await redis.eval(RENEW, 1, KEY, me, TTL).catch(() => 0));
  clearInterval(jobs);
  console.log('lost the lock');
}

async function main() {
  for (;;) {
    if (await redis.set(KEY, me, 'PX', TTL, 'NX').catch(() => null)) await lead();
    await sleep(100);
  }
}

main();
