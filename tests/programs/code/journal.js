// SPDX-License-Identifier: Apache-2.0
// Behaves like journal.c.
'use strict';

const fs = require('fs');

function cut() {
  console.log('cut'); // cuts
}

function repair() {
  console.log('repair'); // repairs
}

function compact() {
  console.log('compact'); // compacts
}

async function serve() {
  for (let entries = 1; ; entries++) {
    await new Promise((resolve) => setTimeout(resolve, 1000));
    if (entries > 99) {
      compact(); // unreached
    } else if (entries % 3 === 0) {
      cut(); // resumed
    }
  }
}

if (fs.existsSync('journal'))
  repair();
fs.writeFileSync('journal', '');
serve();
