// SPDX-License-Identifier: Apache-2.0
// A watcher skips a change if its connection breaks again before the replay.
// In the control, it breaks only once.
const {Etcd3} = require('etcd3');
const {host, startEtcd, startProxy} = require('loopback_servers');
const {reproduce, until} = require('reproduction');

reproduce(async fault => {
  const seen = [];
  let breaks = 0, reconnections = 0;
  const port = await startEtcd();
  const proxy = await startProxy(port, data => {
    if (data.includes('second') && (fault ? reconnections < 2 : ++breaks === 1)) return 'close';
  });
  const [direct, proxied] = [port, proxy].map(each => new Etcd3({hosts: `${host}:${each}`}));
  const watcher = await proxied.watch().key('key').create();
  watcher.on('put', ({value}) => seen.push(`${value}`)).on('connected', () => reconnections++);
  await direct.put('key').value('first');
  await until(() => seen.includes('first'));
  await direct.put('key').value('second');
  await until(() => reconnections >= (fault ? 2 : 1));
  await direct.put('key').value('third');
  await until(() => seen.includes('third'));
  return `saw ${seen}`;
}, {bug: /^saw first,third$/, correct: /^saw first,second,third$/});
