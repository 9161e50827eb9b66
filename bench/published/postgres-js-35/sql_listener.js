// SPDX-License-Identifier: Apache-2.0
// A request publishes a message, and succeeds when the subscriber receives it.
const http = require('http'), {EventEmitter} = require('events');
const received = new EventEmitter();
const report = (error) => console.log(`error: ${error.message}`);
const sql = require('postgres')({database: 'postgres'}); // from PGHOST and PGUSER

(async () => {
  await sql.listen('news', (id) => received.emit(id));
  let count = 0;
  http.createServer((request, response) => {
    const id = `message${++count}`;
    received.once(id, () => response.end('received\n'));
    sql.notify('news', id).then(() => console.log(`published ${id}`), report);
  }).listen(8000);
})();
