// SPDX-License-Identifier: Apache-2.0
// Serves the `set` workload from an embedded store.
const readline = require('readline');

/** The text stored with an item. Sizes vary, so that records cross block boundaries.
 * @param {number} item */
exports.payload = item => `${item},`.repeat(1 + item * 397 % 1500);

/** @typedef {{add(item: number): Promise<unknown>, rows(): Promise<[number, string][]>,
 *             close?(): unknown}} Store */

/** The program carries on after a failed `add`, and exits after any other error. A read reopens
 * the store, so that it sees the files. A damaged item is reported as its negative.
 * @param {() => Promise<Store>} open */
exports.serve = async open => {
  process.chdir(process.env.MUSTER_STATE);
  let store = await open();
  console.log('ready');
  for await (const line of readline.createInterface({input: process.stdin})) {
    const {id, f, value} = JSON.parse(line);
    let outcome = {type: 'ok'};
    if (f === 'add') {
      await store.add(value).catch(error => { outcome = {type: 'info', error: error.message}; });
    } else {
      await store.close?.();
      store = await open();
      const rows = await store.rows();
      outcome.value = rows.map(([item, text]) => text === exports.payload(item) ? item : -item);
    }
    console.log(JSON.stringify({id, ...outcome}));
  }
};
