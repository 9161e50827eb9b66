// SPDX-License-Identifier: Apache-2.0
// An observer whose traffic is delayed while two candidates arrive names the one that waits.
const {once} = require('events');
const {Etcd3} = require('etcd3');
const {host, startEtcd, startProxy} = require('loopback_servers');
const {reproduce, until} = require('reproduction');

reproduce(async fault => {
  let isDelayed = false;
  const port = await startEtcd();
  const proxy = await startProxy(port, () => until(() => !isDelayed));
  const [direct, proxied] = [port, proxy].map(each => new Etcd3({hosts: `${host}:${each}`}));
  const observer = await proxied.election('e').observe();
  const changed = once(observer, 'change');
  isDelayed = fault;
  await direct.election('e').campaign('first').wait();
  if (!fault) await changed;
  direct.election('e').campaign('second');
  await until(async () => await direct.getAll().count() === 2);
  isDelayed = false;
  await changed;
  return `elected ${await direct.election('e').leader()}, observed ${observer.leader()}`;
}, {bug: /^elected first, observed second$/, correct: /^elected first, observed first$/});
