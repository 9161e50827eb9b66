// SPDX-License-Identifier: Apache-2.0
// Campaigns with a lease of 5 s, and exits on any error, such as the loss of that lease.
const { Etcd3 } = require('etcd3');

const election = new Etcd3({ hosts: 'http://etcd:2379' }).election('scheduler', 5);
const campaign = election.campaign(process.env.MUSTER_NODE);
campaign.on('elected', () => setInterval(() => console.log('leading'), 1000));
campaign.on('error', (error) => {
  console.log(`error: ${error.message}`);
  process.exit(1);
});
