// SPDX-License-Identifier: Apache-2.0
// If a checkpoint's write stops after one page, the database no longer opens.
const {fork, limitFileSize, reproduce} = require('reproduction');

const FIRST_BLOCK = 12288;

async function query(sql, limit = 'unlimited') {
  const {DuckDBInstance} = require('@duckdb/node-api');
  limitFileSize(limit);
  try {
    const db = await DuckDBInstance.create('items.db', {autoinstall_known_extensions: 'false'});
    return `rows: ${(await (await db.connect()).runAndReadAll(sql)).getRows()}`;
  } catch (error) {
    return error.message;
  }
}

reproduce(async fault => {
  await fork(query, 'CREATE TABLE a AS SELECT 42; CHECKPOINT').result;
  const limit = fault ? FIRST_BLOCK + 4096 : 'unlimited';
  await fork(query, 'CREATE TABLE b (id INTEGER); CHECKPOINT', limit).result;
  return query('FROM a');
}, {children: [query], bug: /Corrupt database file: computed checksum/, correct: /^rows: 42$/});
