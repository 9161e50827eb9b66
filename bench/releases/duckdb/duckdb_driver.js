// SPDX-License-Identifier: Apache-2.0
const {DuckDBInstance} = require('@duckdb/node-api');
const {payload, serve} = require('../embedded/set_store');

serve(async () => {
  const db = await DuckDBInstance.create('items.db', {
    checkpoint_threshold: process.env.THRESHOLD ?? '16MiB', autoinstall_known_extensions: 'false'});
  const sql = await db.connect();
  await sql.run('CREATE TABLE IF NOT EXISTS items (id INTEGER PRIMARY KEY, body TEXT)');
  return {
    add: item => sql.run(`INSERT INTO items VALUES (${item}, '${payload(item)}')`),
    rows: async () => (await sql.runAndReadAll('SELECT id, body FROM items')).getRows(),
    close() {
      sql.closeSync();
      db.closeSync();
    },
  };
});
