// SPDX-License-Identifier: Apache-2.0
// After an append fails halfway, as on a full disk, the next successful insert is lost.
const fs = require('fs');
const Datastore = require('@seald-io/nedb');
const {limitFileSize, reproduce} = require('reproduction');

const load = () => new Datastore({filename: 'items', autoload: true});

reproduce(async fault => {
  const db = load();
  for (let number = 0; number < 20; number++) await db.insertAsync({number});
  if (fault) limitFileSize(fs.statSync('items').size + 10);
  await db.insertAsync({_id: 'torn'}).catch(console.error);
  limitFileSize('unlimited');
  await db.insertAsync({_id: 'next'});
  return `the next insert is ${await load().findOneAsync({_id: 'next'}) ? 'stored' : 'lost'}`;
}, {bug: /lost$/, correct: /stored$/});
