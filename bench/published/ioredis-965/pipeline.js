// SPDX-License-Identifier: Apache-2.0
// A request writes and reads 50 records in one pipeline.
const http = require('http'), Redis = require('ioredis');
const redis = new Redis(process.env.REDIS_URL).on('error', (error) => console.log(`error: ${error.message}`));
const keys = Array.from({length: 50}, (_, index) => `user:${index}`);
const record = (key) => key.padEnd(100, '.');

http.createServer(async (request, response) => {
  const pipeline = redis.pipeline();
  for (const key of keys) pipeline.set(key, record(key)).get(key);
  const replies = await pipeline.exec();
  if (replies.some(([error]) => error)) return response.writeHead(500).end();
  const values = keys.map((_, index) => replies[2 * index + 1][1]);
  if (values.some((value, index) => value && value !== record(keys[index]))) console.log('wrong reply');
  response.end('ok\n');
}).listen(8000);
