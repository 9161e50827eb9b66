// SPDX-License-Identifier: Apache-2.0
// POST /ID stores a note, and GET / lists the notes.
const Pool = require('pg-pool'), {Client} = require('pg'), http = require('http');
const pool = new Pool({max: 4, connectionTimeoutMillis: 2000}, Client); // from PGHOST and PGUSER
pool.on('error', error => console.log('idle client:', error.message));
pool.on('connect', client => client.on('error', () => {}));
async function query(...args) {
  const client = await pool.connect();
  return client.query(...args).then(result => (client.release(), result), error => { client.release(error); throw error; });
}
query('CREATE TABLE IF NOT EXISTS notes (text TEXT)').then(() => http.createServer((request, response) =>
  (request.method === 'POST' ? query('INSERT INTO notes VALUES ($1)', [request.url.slice(1)]) : query('SELECT text FROM notes'))
    .then(result => response.end(JSON.stringify(result.rows)), error => { console.log(error.message); response.writeHead(500).end(); })).listen(8000));
