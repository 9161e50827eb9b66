// SPDX-License-Identifier: Apache-2.0
// An I/O error in open() ends in SIGSEGV instead of an exception.
const {EIO} = require('os').constants.errno;
const {list, write} = require('lmdb_steps');
const {fork, inject, reproduce} = require('reproduction');

reproduce(async fault => {
  await write('a');
  if (fault) inject(EIO, 'pread', '*/data.mdb@0');
  return fork(list).result;
}, {children: [list], bug: /^SIGSEGV$/, correct: /^keys: \[a]$/});
