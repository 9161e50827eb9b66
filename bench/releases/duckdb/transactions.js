// SPDX-License-Identifier: Apache-2.0
// Each item is a transaction over three tables. Some overlap a checkpoint or an old snapshot.
const {DuckDBInstance} = require('@duckdb/node-api');
const {payload, serve} = require('../embedded/set_store');

/** Large inserts fill row groups, which go to the database file before the commit.
 * @param {number} item */
const partCount = item => item % 5 ? 3 : 4200;
/** @template T @param {T[]} choices */
const pick = choices => choices[Math.floor(Math.random() * choices.length)];
const MAINTENANCE = [
  'CHECKPOINT', 'CHECKPOINT',
  'CREATE INDEX IF NOT EXISTS by_body ON items (length(body))', 'DROP INDEX IF EXISTS by_body',
  'ALTER TABLE total ADD COLUMN IF NOT EXISTS spare INT DEFAULT 1',
  'ALTER TABLE total DROP COLUMN IF EXISTS spare',
  'CREATE OR REPLACE TABLE parts AS FROM parts',
];

serve(async () => {
  const db = await DuckDBInstance.create(':memory:', {autoinstall_known_extensions: 'false'});
  const [sql, other, reader] = [await db.connect(), await db.connect(), await db.connect()];
  await sql.run(`ATTACH 'items.db' AS db (ROW_GROUP_SIZE 2048, STORAGE_VERSION 'latest'); USE db;
    SET write_buffer_row_group_count = 1;
    CREATE TABLE IF NOT EXISTS items (id INTEGER PRIMARY KEY, body TEXT);
    CREATE TABLE IF NOT EXISTS parts (id INTEGER, part INTEGER);
    CREATE TABLE IF NOT EXISTS total AS SELECT 0 AS ids`);
  await reader.run('USE db; BEGIN');
  /** @param {string} text */
  const query = async text => (await sql.runAndReadAll(text)).getRows();
  return {
    async add(item) {
      const checkpoint = Math.random() < 0.2 && other.run('CHECKPOINT db').catch(console.error);
      try {
        await sql.run(`BEGIN; INSERT INTO items VALUES (${item}, '${payload(item)}');
          INSERT INTO parts SELECT ${item}, range FROM range(-2, ${partCount(item)});
          DELETE FROM parts WHERE part = -1 OR part = -2 AND id < ${item};
          UPDATE total SET ids = ids + ${item}; COMMIT`);
      } catch (error) {
        await sql.run('ROLLBACK').catch(() => {});
        if (/invalidated/.test(error.message)) process.exit(1);
        throw error;
      } finally {
        await checkpoint;
      }
      if (Math.random() < 0.3) await sql.run(pick(MAINTENANCE)).catch(console.error);
      await reader.run(`ROLLBACK; BEGIN; ${pick(['', '', 'FROM total'])}`).catch(console.error);
    },
    async rows() {
      const rows = await query(`SELECT id, body, n FROM items FULL JOIN
        (SELECT id, count(*)::INT AS n FROM parts WHERE part >= 0 GROUP BY id) USING (id)`);
      const [[whole]] = await query(`SELECT ids = (SELECT coalesce(sum(id), 0) FROM items)
        AND (SELECT count(*) FROM parts WHERE part < 0) = sign(ids) FROM total`);
      const indexed = await query(`SELECT id FROM items WHERE id IN (${[0, ...rows.map(([id]) => id)]})`);
      const consistent = whole && indexed.length === rows.length;
      if (!consistent) console.error('tables agree:', whole, 'in the index:', indexed.join());
      return rows.map(([id, body, n]) => [id, consistent && n === partCount(id) ? body : '']);
    },
    close() {
      for (const each of [reader, other, sql, db]) each.closeSync();
    },
  };
});
