// SPDX-License-Identifier: Apache-2.0
// A request publishes a message, and succeeds when the subscriber receives it.
const http = require('http'), {EventEmitter} = require('events');
const received = new EventEmitter();
const report = (error) => console.log(`error: ${error.message}`);
const {prototype} = require('pg').Connection, {connect} = prototype;
prototype.connect = function (...args) { // pg 7 expects a new socket to be closed, as before Node.js 14
  Object.defineProperty(this.stream, 'readyState', {value: 'closed'});
  connect.apply(this, args);
};
const subscriber = require('pg-listen').default({}); // from PGHOST and PGUSER

subscriber.notifications.on('news', (id) => received.emit(id));
subscriber.events.on('reconnect', () => console.log('reconnecting'));
subscriber.events.on('error', (error) => { report(error); process.exit(1); });
(async () => {
  await subscriber.connect();
  await subscriber.listenTo('news');
  let count = 0;
  http.createServer((request, response) => {
    const id = `message${++count}`;
    received.once(id, () => response.end('received\n'));
    subscriber.notify('news', id).then(() => console.log(`published ${id}`), report);
  }).listen(8000);
})();
