/* SPDX-License-Identifier: Apache-2.0 */
/* The columns of the fault matrix: which rows each suits, and the faults that it adds. patterns.c
 * lists them.
 *
 * columns.h, matrix.h and patterns.h are one mechanism. */
#ifndef MUSTER_SIM_FUZZ_MATRIX_COLUMNS_H
#define MUSTER_SIM_FUZZ_MATRIX_COLUMNS_H

#include "sim/fuzz/aimed_faults.h"
#include "sim/fuzz/matrix/matrix.h"

/* A cell's part of an input. */
struct cell_turn {
    const struct aim *a;
    const struct muster_matrix_row *row;
    const struct muster_column *column;
    uint32_t index, count; /* of the cells in the input */
    muster_time at;        /* from when a fault may wait for its call or file operation */
    bool is_retry;
};

/* Returns null if the column suits the row, and COLUMN_UNSUITED if it has no cell there. Any other
 * text says how to turn the cell on. The plan is that of the scenario. */
typedef const char *column_check(const struct aim *a, const struct muster_matrix_row *row);
#define COLUMN_UNSUITED ""
/* Appends the cell's entries; none if they do not fit. */
typedef void column_maker(const struct cell_turn *c);

#define COLUMN_BY_ROW UINT8_MAX /* as `shared`: with the other such columns of its row */

struct muster_column {
    enum muster_row_kind rows; /* none: the pattern is no column */
    uint8_t fault;   /* that the scenario must allow */
    uint8_t tier[2]; /* by a row's `is_secondary` */
    uint8_t shared;  /* so many of its cells may share a run; 0: one */
    column_check *check; /* null: it suits every row */
    column_maker *add;
    const char *how; /* for a maker with several columns */
    bool loses_power; /* so the scenario must allow that variant of `crash` */
    bool opens;              /* for a row that comes first */
    muster_fault_set others; /* kinds that will do in place of `fault` */
};

static inline const char *column_if(bool suits)
{
    return suits ? NULL : COLUMN_UNSUITED;
}

/* From one twentieth of the time under load to another. */
struct plan_period column_part_of_load(const struct aim *a, uint32_t from, uint32_t until);

/* A minute, which outlasts most retries, if the plan can be stretched for that. Otherwise most of
 * the time under load. earliest: for the start of that stretch. */
struct plan_period column_minute(const struct aim *a, muster_time earliest);
/* Cut the link of a row, by a partition or a silent reset. The second appends an entry, and returns
 * it; null if it cannot. */
bool column_can_cut(const struct aim *a, const struct muster_matrix_row *row);
struct muster_plan_entry *column_cut_link(const struct aim *a, const struct muster_matrix_row *row,
                                          uint32_t fault, struct plan_period period);

/* node_columns.c */
column_check check_power_failure, check_all_killed, check_outage, check_pause, check_isolation,
    check_leader_clients, check_disk, check_syncs;
column_maker add_power_failure, add_outage, add_downtime, add_disk_fault, add_leader_outage;
/* call_columns.c */
column_check check_write, check_reply, check_reply_partition, check_cut_reply, check_no_reply,
    check_idle_reset, check_caller, check_caller_with_peers, check_silent_server;
column_maker add_reply_fault, add_reply_partition, add_silent_server, add_caller_fault;
/* crash_sweep.c */
column_check check_torn_xfs, check_torn_ext4, check_large_write, check_file_power_failure;
column_maker add_file_crash;
/* drills.c */
/* Why a run of the plan that passed does not pass a cell of this column; "" if it does. */
const char *column_why_unjudged(const struct muster_column *column, const struct muster_plan *p,
                                const struct muster_unjudged_demands *unjudged);
column_check check_standby_hangs, check_peers_lost, check_service_disk, check_stale_replica,
    check_lone_replica, check_second_failure, check_action_failure, check_member_stalls;
column_maker add_service_failure, add_standby_hang, add_peers_lost, add_service_disk_hang,
    add_repeated_hang, add_stale_replica, add_second_failure, add_action_failure, add_member_stall;
/* What to change so that a drill can hit its service; empty if it can. */
struct plan_scalar column_drill_obstacle(const struct aim *a, const struct muster_column *column);
/* Whether this failure tests an action better than any other that starts it: without replicas, it
 * can only be a repair, and a service that the timeline keeps down cannot be repaired. */
bool column_prefers_cause(const struct aim *a, const struct muster_plan_entry *e);
/* first_start_inputs.c */
column_check check_first_start, check_interrupted_start;
column_maker add_first_start_power_failure, add_interrupted_start;
/* link_columns.c */
column_check check_partition, check_stream, check_forgotten, check_http;
column_maker add_link_fault, add_proxy_errors;
/* service_patterns.c */
column_check check_reconnection, check_burst, check_long_outage, check_long_partition,
    check_long_pause, check_missed_writes;
column_maker add_reconnection, add_burst_cell,
    add_long_outage_cell, add_long_pause, add_missed_writes_cell;

#endif
