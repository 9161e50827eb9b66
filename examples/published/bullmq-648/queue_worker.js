// SPDX-License-Identifier: Apache-2.0
// Feeds a BullMQ queue and works on it.
const { Queue, Worker } = require('bullmq');

const report = (error) => console.log(`error: ${error.message}`);
const connection = {
  host: process.env.REDIS_HOST,
  port: Number(process.env.REDIS_PORT),
  reconnectOnError: (error) => error.message.includes('READONLY'), // follow a failover
};
process.on('unhandledRejection', report);

new Worker('mail', async (job) => console.log(`sent ${job.id}`), { connection }).on('error', report);
const queue = new Queue('mail', { connection }).on('error', report);
setInterval(() => queue.add('welcome', {}, { removeOnComplete: true }).catch(report), 3000);
