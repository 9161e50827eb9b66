// SPDX-License-Identifier: Apache-2.0
// Adds plain, delayed and retried jobs to a queue, and works on it.
const {setTimeout : sleep} = require('node:timers/promises');
const Queue = require('bee-queue');

const report = (error) => console.log(`error: ${error.message}`);
const queue = new Queue('q', {
    redis : {url : process.env.REDIS_URL, retry_strategy : () => 500, socket_initial_delay : 3000},
    activateDelayedJobs : true,
    nearTermWindow : 5000,
    stallInterval : 2000,
});
queue.on('error', report);
queue.process(2, async (job) => {
    await sleep(700);
    if (job.data.kind === 'retried' && job.options.retries === 9)
        throw new Error('first attempt');
    console.log(`done ${job.data.kind} ${job.id}`);
});
if (!process.env.IGNORE_STALLED)
    queue.checkStalledJobs(2000).catch(report);

let count = 0;
setInterval(() => {
    const kind = [ 'plain', 'delayed', 'retried' ][count++ % 3];
    const job = queue.createJob({kind}).retries(9).backoff('fixed', 500);
    if (kind === 'delayed')
        job.delayUntil(Date.now() + 1000);
    job.save().then(() => console.log(`accepted ${kind} ${job.id}`), report);
}, 1500);
