# SPDX-License-Identifier: Apache-2.0
# One member: coordinator, recovery and work behind one entry point.
core_sources += files('delegation_leader.c', 'delegation_message.c', 'delegation_subject.c',
  'node_delegation.c', 'node_orders.c', 'order_exchange.c',
  'job_names.c', 'runs_on.c')
core_sources += files('disk_room.c', 'health_check.c', 'local_ledger.c', 'node.c', 'node_duty.c',
  'node_init.c', 'node_report.c', 'node_state.c', 'node_work.c', 'policy_work.c', 'probe.c',
  'reconfigure.c', 'seal.c', 'status_exchange.c', 'status_record.c', 'store_errors.c',
  'vote_report.c')
