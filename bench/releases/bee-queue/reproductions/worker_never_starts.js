// SPDX-License-Identifier: Apache-2.0
// If its first check for stalled jobs fails, a worker reconnects but runs no jobs.
const Queue = require('bee-queue');
const {host, startProxy, startRedis} = require('loopback_servers');
const {reproduce, unlessStuck, until} = require('reproduction');

reproduce(async fault => {
  let checks = 0, errors = 0, fetches = 0;
  const port = await startProxy(await startRedis(), data => {
    if (/brpoplpush\r\n/i.test(data)) fetches++;
    if (fault && data.includes('bq:jobs:stallBlock') && ++checks === 1) return 'close';
  });
  const queue = new Queue('jobs', {redis: {host, port}}).on('error', () => errors++);
  await queue.ready();
  const ran = new Promise(resolve => queue.process(async () => resolve('ran')));
  await until(() => errors || fetches);
  await queue.createJob({}).save();
  return `the saved job ${await unlessStuck(ran, 'waits')}; fetches: ${fetches}`;
}, {bug: /waits; fetches: 0$/, correct: /job ran/});
