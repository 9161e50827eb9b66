// SPDX-License-Identifier: Apache-2.0
// After a power failure during the first commit, a flushed write is lost despite a clean close.
const assert = require('assert');
const {list, reboot, write} = require('lmdb_steps');
const {fork, inject, reproduce} = require('reproduction');

reproduce(async fault => {
  if (fault) inject('kill', 'fdatasync', '*/data.mdb');
  assert.equal(await fork(write, 'a').result, fault ? 'SIGKILL' : 'written');
  reboot();
  assert.equal(await fork(write, 'b').result, 'written');
  return list();
}, {children: [write], bug: /^keys: \[]$/, correct: /^keys: \[(a,)?b]$/});
