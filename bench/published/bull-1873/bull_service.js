// SPDX-License-Identifier: Apache-2.0
// POST /ID adds a job, and GET / lists the jobs that have run.
const http = require('http'), Redis = require('ioredis');
const report = (error) => console.log(`error: ${error.message}`);
const results = new Redis(process.env.REDIS_URL).on('error', report);
const work = (job) => results.sadd('done', job.data.id);

const Queue = require('bull');
const queue = new Queue('jobs', process.env.REDIS_URL);
queue.on('error', report);
queue.process(work);

http.createServer((request, response) => {
  const reply = request.method === 'POST' ? queue.add({id: request.url.slice(1)}).then(() => []) : results.smembers('done');
  reply.then((ids) => response.end(ids.join(' ')), (error) => { report(error); response.writeHead(500).end(); });
}).listen(8000);
