// SPDX-License-Identifier: Apache-2.0
// Declares a job that repeats every three seconds, and works on it. The argument names the package.
const library = process.argv[2];
const { Queue, Worker } = require(library);

const report = (error) => console.log(`error: ${error.message}`);
const connection = { host: 'redis' };
const queue = new Queue('reports', { connection }).on('error', report);

queue.add('report', {}, { repeat: { pattern: '*/3 * * * * *' } }).then(() => {
  const worker = new Worker('reports', async () => console.log(`ran with ${library}`), { connection });
  worker.on('error', report);
  process.on('SIGTERM', () => worker.close().then(() => process.exit()));
});
setInterval(() => {
  queue.getJobCountByTypes('delayed', 'waiting', 'active').then((count) => console.log(`${count} scheduled`), report);
}, 5000);
