// SPDX-License-Identifier: Apache-2.0
// `produce` adds flows of three jobs and reports those that are unfinished; `work` processes them.
const {setTimeout : sleep} = require('node:timers/promises');
const {FlowProducer, Queue, Worker} = require('bullmq');

// Without socketTimeout, TCP takes 15 minutes to give up on a dead connection.
const connection = {
    host : 'redis',
    maxRetriesPerRequest : null,
    socketTimeout : 15000,
    retryStrategy : () => 1000,
};
const report = (error) => console.log(`error: ${error.message}`);

async function produce()
{
    const flows = new FlowProducer({connection}).on('error', report);
    const queue = new Queue('q', {connection}).on('error', report);
    const job = (name, i, opts) => ({name, queueName : 'q', opts : {jobId : name + i, ...opts}});
    const accepted = new Set();
    for (let i = 1; i <= 12; i++) {
        const children =
            [ job('flaky', i, {attempts : 99, backoff : 300}), job('child', i, {priority : 1}) ];
        await flows.add({...job('parent', i), children})
            .then(() => accepted.add(`parent${i}`), report);
        await sleep(2000);
    }
    do {
        const states = [];
        for (const id of accepted) {
            const state = await queue.getJobState(id).catch(report);
            if (state === 'completed')
                accepted.delete(id);
            else
                states.push(`${id}=${state}`);
        }
        console.log(`${states.length} unfinished`, ...states);
        await sleep(5000);
    } while (accepted.size);
}

function work()
{
    const worker = new Worker('q', async (job) => {
        console.log(`started ${job.id}`);
        await sleep(500);
        if (job.name === 'flaky' && job.attemptsMade === 0)
            throw new Error('first attempt');
        if (job.name === 'parent')
            console.log(`parent ${job.id} has ${
                Object.keys(await job.getChildrenValues()).length} results`);
        return job.id;
    }, {
        connection,
        concurrency : 2,
        lockDuration : 4000,
        stalledInterval : 4000,
        maxStalledCount : 99
    });
    worker.on('completed', (job) => console.log(`completed ${job.id}`)).on('error', report);
}

({produce, work})[process.argv[2]]();
