// SPDX-License-Identifier: Apache-2.0
// Takes turns at jobs that outlast the lock's TTL, so that the library has to extend it.
const { setTimeout: sleep } = require('timers/promises');
const Redis = require('ioredis');
const library = require('redlock');

const Redlock = library.Redlock ?? library.default;
const report = (error) => console.log(`error: ${error.message}`);
const masters = process.env.REDIS_URLS.split(',').map((url) => new Redis(url).on('error', report));
const redlock = new Redlock(masters, { retryCount: 20, retryDelay: 500 });

async function job(signal) {
  await sleep(4000, null, { signal }).catch(() => {});
  console.log(signal.aborted ? `aborted: ${signal.error.message}` : 'finished');
}

async function main() {
  for (;;) {
    await redlock.using(['report'], 2000, job).catch(report);
    await sleep(1000);
  }
}
main();
