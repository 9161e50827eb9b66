// SPDX-License-Identifier: Apache-2.0
// worker.js, mended. A Redis that has lost its keys may have given the lock to a member that still
// leads. So whoever finds it empty blocks the lock for one TTL, in which that member finds out.
'use strict';
const { setTimeout: sleep } = require('node:timers/promises');
const { Redis } = require('ioredis');

const TTL = 6000;
const KEY = 'app:leader';
const ACQUIRE = `if redis.call("SET", KEYS[2], 1, "NX") then
                   redis.call("SET", KEYS[1], "nobody", "PX", ARGV[2])
                 end
                 return redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2])`;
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
    if (await redis.eval(ACQUIRE, 2, KEY, 'app:in-use', me, TTL).catch(() => null)) await lead();
    await sleep(100);
  }
}

main();
