// SPDX-License-Identifier: Apache-2.0
// A request publishes a message, and succeeds when the subscriber receives it.
const http = require('http'), {EventEmitter} = require('events');
const received = new EventEmitter();
const report = (error) => console.log(`error: ${error.message}`);
const {createClient} = require('@node-redis/client');

(async () => {
  const publisher = createClient({url: process.env.REDIS_URL}).on('error', report);
  const subscriber = publisher.duplicate().on('error', report);
  await publisher.connect();
  await subscriber.connect();
  await subscriber.subscribe('news', (id) => received.emit(id));
  let count = 0;
  http.createServer((request, response) => {
    const id = `message${++count}`;
    received.once(id, () => response.end('received\n'));
    publisher.publish('news', id).then(() => console.log(`published ${id}`), report);
  }).listen(8000);
})();
