// SPDX-License-Identifier: Apache-2.0
// If the reply to its transaction is lost, a sole candidate waits for its own key.
const {Etcd3} = require('etcd3');
const {host, startEtcd, startProxy} = require('loopback_servers');
const {reproduce, unlessStuck, until} = require('reproduction');

reproduce(async fault => {
  let isSent = false, replies = 0, state;
  const port = await startEtcd();
  const direct = new Etcd3({hosts: `${host}:${port}`});
  const candidates = () => direct.getAll().prefix('election/').count();
  const proxy = await startProxy(port, async (data, isReply) => {
    isSent ||= data.includes('candidate');
    if (!isSent || !isReply || ++replies > 1) return;
    await until(candidates);
    await direct.put('unrelated').value('');
    if (fault) return 'close';
  });
  const campaign = new Etcd3({hosts: `${host}:${proxy}`}).election('e').campaign('candidate');
  campaign.on('_isWaiting', () => { state = 'waits for an older key'; });
  const elected = campaign.wait().then(() => { state = 'is elected'; });
  await until(() => state);
  await unlessStuck(elected);
  return `${await candidates()} candidate ${state}`;
}, {bug: /^1 candidate waits/, correct: /^1 candidate is elected$/});
