// SPDX-License-Identifier: Apache-2.0
// If a connection closes during start-up, the process spins and none of its timers run.
const fs = require('fs');
const {host, startProxy, startRedis} = require('loopback_servers');
const {fork, reproduce, until} = require('reproduction');

function work(port) {
  const Queue = require('bee-queue');
  const queue = new Queue('jobs', {redis: {host, port}, activateDelayedJobs: true});
  queue.on('error', () => {});
  queue.process(async () => {});
  queue.ready().catch(() => {}).then(() => {
    setTimeout(() => console.log('timer ran'));
    console.log('timer set');
  });
}

const cpuSeconds = pid => fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ')[13] / 100;

reproduce(async fault => {
  let scripts = 0;
  const worker = fork(work, await startProxy(await startRedis(), data => {
    if (fault && /script\r\n/i.test(data) && ++scripts === 1) return 'close';
  }));
  await until(() => worker.output.includes('timer set'));
  const limit = cpuSeconds(worker.pid) + 1;
  await until(() => worker.output.includes('timer ran') || cpuSeconds(worker.pid) > limit);
  return worker.output.includes('timer ran') ? 'timers run' : 'no timer runs in a CPU second';
}, {children: [work], bug: /^no timer/, correct: /^timers run$/});
