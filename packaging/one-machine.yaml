# SPDX-License-Identifier: Apache-2.0
# A config for one machine. Copy it to /etc/muster/musterd.yaml, and start the service.
# `muster docs deployment` shows one for three voters, which survive the loss of a machine.
node: n1
members: [n1]
state: /var/lib/muster/state
store: {host: 127.0.0.1}
work_items: 8    # for `musterctl once`

# A sole voter that finds neither its disk nor Redis's data cannot tell that from its first start.
# With this line it waits, instead of repeating epochs and cron jobs. At the first start, run:
#
#     musterctl voter-init 0
#
# After such a loss, give it a number above every epoch that it has used.
bootstrap: false
