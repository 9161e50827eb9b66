// SPDX-License-Identifier: Apache-2.0
// Two crashes and then a power failure, each just before a sync, corrupt the database.
const assert = require('assert');
const {reboot, write} = require('lmdb_steps');
const {fork, inject, reproduce} = require('reproduction');

reproduce(async fault => {
  await write(...'abcdefghij');
  for (const key of 'klm') {
    if (fault) inject('kill', 'fdatasync', '*/data.mdb');
    assert.equal(await fork(write, key).result, fault ? 'SIGKILL' : 'written');
  }
  reboot();
  const child = fork(write, 'n');
  const result = await child.result;
  return child.output.match(/MDB_PROBLEM.*/)?.[0] ?? result;
}, {children: [write], bug: /mdb_page_touch no parent/, correct: /^written$/});
