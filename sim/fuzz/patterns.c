/* SPDX-License-Identifier: Apache-2.0 */
/* See patterns.h. */
#include "sim/fuzz/patterns.h"

#include "sim/fuzz/deployment.h"
#include "sim/reply_faults.h"
#include "sim/scenario/fuzz_faults.h"

#include <string.h>

const char *const muster_strategy_names[] = {
    "corpus",     "baseline", "follow_up", "sweep",      "maintenance", "tour",     "crash_sweep",
    "transitions", "succession", "delays", "holds",      "conditions",  "blind",    "mutation",
    NULL};

#define COLUMN(kind, fault, tier, secondary, ...)                                                  \
    .column = {MUSTER_ROW_##kind, MUSTER_FAULT_##fault, {MUSTER_##tier, MUSTER_##secondary},       \
               __VA_ARGS__}
#define DRILL(kind, fault, ...) COLUMN(kind, fault, OPENING, OPENING, ALONE, __VA_ARGS__)
#define ALONE  0
#define BY_ROW COLUMN_BY_ROW
#define CALLS  6 /* in one run; with many more, correct programs often run out of retries */
#define FILES  8
#define GROUPS 12

/* The columns for the product in sim/reply_faults.h follow from the moment and the ending. A caller
 * that meets a silence may hang, so that cell runs alone. */
#define BEFORE_REQUEST_TEXT "just before the request is written"
#define IN_REQUEST_TEXT     "after half of the request"
#define BEFORE_REPLY_TEXT   "in place of the reply"
#define IN_REPLY_TEXT       "after half of the reply"
#define AFTER_REPLY_TEXT    "after the reply, while it is idle"
#define RESET_TEXT          "The connection is reset "
#define CLOSE_TEXT          "The connection is closed cleanly "
#define SILENCE_TEXT        "The connection falls silent "
enum { BEFORE_REQUEST, IN_REQUEST, BEFORE_REPLY, IN_REPLY, AFTER_REPLY };
enum { RESET, CLOSE, SILENCE };
#define CALL_FAULT(id, word, moment, ending, name, ...)                                            \
    {name, "tour", ending##_TEXT moment##_TEXT,                                                    \
     .column = {MUSTER_ROW_CALL, ending == SILENCE ? MUSTER_FAULT_NO_REPLY : MUSTER_FAULT_RESET,   \
                {moment == IN_REQUEST || moment == IN_REPLY ? MUSTER_SECONDARY : MUSTER_ROUTINE,   \
                 MUSTER_REPLY_##id == MUSTER_REPLY_LOST ? MUSTER_SECONDARY : MUSTER_RARE},         \
                ending == SILENCE ? ALONE : CALLS,                                                 \
                moment <= IN_REQUEST                      ? check_write                            \
                : moment == AFTER_REPLY                   ? check_idle_reset                       \
                : MUSTER_REPLY_##id == MUSTER_REPLY_LOST  ? check_reply                            \
                : MUSTER_REPLY_##id == MUSTER_REPLY_NEVER ? check_no_reply                         \
                                                          : check_cut_reply,                       \
                add_reply_fault, word,                                                             \
                .opens = ending == RESET && (moment == BEFORE_REQUEST || moment == BEFORE_REPLY)}},

/* The shares are those of: nearby; program first, early, late; model early, late; blind. */
const struct muster_pattern muster_patterns[] = {
    [MUSTER_PATTERN_CORPUS] = {"corpus", "corpus"},
    [MUSTER_PATTERN_BASELINE] = {"baseline", "baseline"},

    /* Columns. Within a tier, earlier ones come first. */
    {"service_killed", "transitions", "The busiest service is killed",
     DRILL(DEPLOYMENT, CRASH, NULL, add_service_failure)},
    {"standby_hangs", "transitions",
     "A service on a machine that does not lead hangs until something kills it",
     DRILL(DEPLOYMENT, PAUSE, check_standby_hangs, add_standby_hang)},
    {"stale_replica", "transitions", "A replica falls behind, and returns as the primary fails",
     DRILL(DEPLOYMENT, CRASH, check_stale_replica, add_stale_replica)},
    {"lone_stale_replica", "transitions", "A replica falls behind, and returns as all others fail",
     DRILL(DEPLOYMENT, CRASH, check_lone_replica, add_stale_replica, "all")},
    {"service_powered_off", "transitions", "The busiest machine loses power",
     DRILL(DEPLOYMENT, CRASH, NULL, add_service_failure, NULL, true)},
    {"service_isolated", "transitions", "The busiest machine is cut off",
     DRILL(DEPLOYMENT, PARTITION, NULL, add_service_failure)},
    {"service_paused", "transitions", "The busiest service hangs",
     DRILL(DEPLOYMENT, PAUSE, NULL, add_service_failure)},
    {"member_stalls", "transitions", "The leader's member stalls, while its application goes on",
     DRILL(DEPLOYMENT, STALL, check_member_stalls, add_member_stall)},
    {"peers_lost", "transitions", "The busiest machine loses its peers, but not Redis or clients",
     DRILL(DEPLOYMENT, PARTITION, check_peers_lost, add_peers_lost)},
    {"service_disk_hangs", "transitions", "The busiest machine's disk hangs",
     DRILL(DEPLOYMENT, DISK_SLOW, check_service_disk, add_service_disk_hang)},
    {"second_failure", "transitions", "The busiest service is killed, and later its successor",
     DRILL(DEPLOYMENT, CRASH, check_second_failure, add_second_failure)},
    {"repeated_hang", "transitions", "A service hangs, and later again",
     DRILL(DEPLOYMENT, PAUSE, check_standby_hangs, add_repeated_hang)},
    {"leader_fails_at_start", "transitions", "The leader's machine fails as the action starts",
     DRILL(ACTION, CRASH, check_action_failure, add_action_failure, "start")},
    {"busiest_fails_at_end", "transitions", "The busiest machine fails as the action ends",
     DRILL(ACTION, CRASH, check_action_failure, add_action_failure)},
    {"leader_keeps_clients", "sweep", "The leader is cut off from all but its clients",
     COLUMN(LEADER, PARTITION, OPENING, OPENING, ALONE, check_leader_clients, add_leader_outage,
            "clients")},
    {"leader_isolated", "sweep", "The leader is cut off from what it talks to",
     COLUMN(LEADER, PARTITION, OPENING, OPENING, ALONE, NULL, add_leader_outage)},
    {"leader_crashed", "sweep", "The leader crashes, and stays down",
     COLUMN(LEADER, CRASH, OPENING, OPENING, ALONE, NULL, add_leader_outage)},
    MUSTER_REPLY_FAULTS(CALL_FAULT)
    {"downtime", "sweep",
     "A dependency hangs and is then down for a minute; another node is down for most of the load",
     COLUMN(NODES, CRASH, SECONDARY, OPENING, ALONE, check_outage, add_downtime)},
    {"caller_killed", "tour", "The caller is killed just after the call",
     COLUMN(CALL, CRASH, ROUTINE, SECONDARY, CALLS, check_caller, add_caller_fault, .opens = true)},
    {"power_failure", "sweep", "All nodes of the kind lose power, late in the load",
     COLUMN(NODES, CRASH, OPENING, SECONDARY, GROUPS, check_power_failure, add_power_failure, NULL,
            true)},
    {"all_killed", "sweep", "All nodes of the kind are killed, if the scenario excludes power loss",
     COLUMN(NODES, CRASH, OPENING, SECONDARY, GROUPS, check_all_killed, add_power_failure)},
    {"restart", "sweep", "A node is killed, and restarts soon",
     COLUMN(NODES, CRASH, OPENING, ROUTINE, BY_ROW, check_outage, add_outage)},
    {"isolation", "sweep", "A node is cut off",
     COLUMN(NODES, PARTITION, OPENING, ROUTINE, BY_ROW, check_isolation, add_outage)},
    {"pause", "sweep", "A node is paused",
     COLUMN(NODES, PAUSE, OPENING, ROUTINE, BY_ROW, check_pause, add_outage)},
    {"torn_write_xfs", "crash_sweep", "The power fails between a write and its sync, on XFS",
     COLUMN(FILE, CRASH_TORN, OPENING, LAST, FILES, check_torn_xfs, add_file_crash, "xfs")},
    {"torn_write_ext4", "crash_sweep", "The power fails between a write and its sync, on ext4",
     COLUMN(FILE, CRASH_TORN, OPENING, LAST, FILES, check_torn_ext4, add_file_crash, "ext4")},
    {"first_start_power_failure", "sweep", "The power fails just before the preparation ends",
     COLUMN(NODES, CRASH, OPENING, SECONDARY, GROUPS, check_first_start,
            add_first_start_power_failure, NULL, true)},
    {"interrupted_start", "sweep", "The power fails after each of the first eight syncs",
     COLUMN(NODES, CRASH, OPENING, SECONDARY, ALONE, check_interrupted_start, add_interrupted_start,
            NULL, true)},
    {"large_write", "crash_sweep", "The power fails between a large write and its sync",
     COLUMN(FILE, CRASH_TORN, ROUTINE, LAST, FILES, check_large_write, add_file_crash)},
    {"caller_paused", "tour", "A caller with peers is paused before its next call",
     COLUMN(CALL, PAUSE, ROUTINE, RARE, ALONE, check_caller_with_peers, add_caller_fault)},
    {"leader_paused", "sweep", "The leader is paused",
     COLUMN(LEADER, PAUSE, ROUTINE, ROUTINE, ALONE, NULL, add_leader_outage)},
    {"link_forgotten", "sweep", "The open connections fall silent, as if a firewall forgot them",
     COLUMN(LINK, RESET_SILENT, ROUTINE, SECONDARY, ALONE, check_forgotten, add_link_fault)},
    {"reconnection", "transitions", "The connection breaks, and again while it is being restored",
     {4, 0, 3, 2}, plan_suits_reconnections, pattern_reconnection, .is_exact = true,
     COLUMN(LINK, RESET, ROUTINE, SECONDARY, ALONE, check_reconnection, add_reconnection,
            .others = FAULT(CRASH) | FAULT(STORE_CRASH) | FAULT(STORE_RESET))},
    {"kill_at_file", "crash_sweep", "The node is killed just after the file operation",
     COLUMN(FILE, CRASH, ROUTINE, LAST, FILES, NULL, add_file_crash)},
    {"power_failure_at_file", "crash_sweep", "The power fails just after the file operation",
     COLUMN(FILE, CRASH, ROUTINE, LAST, FILES, check_file_power_failure, add_file_crash, NULL,
            true)},
    {"burst", "tour", "Bursts of requests meet a server that hangs",
     {15, 0, 3, 2}, plan_suits_bursts, pattern_burst, MUSTER_COST_BURST, true,
     COLUMN(LINK, EXEC, ROUTINE, ROUTINE, ALONE, check_burst, add_burst_cell)},
    {"missed_writes", "sweep", "A node is away when the load ends",
     {4, 0, 3, 2}, plan_suits_missed_writes, pattern_missed_writes, .is_exact = true,
     COLUMN(NODES, CRASH, ROUTINE, SECONDARY, ALONE, check_missed_writes, add_missed_writes_cell,
            .others = FAULT(PARTITION))},
    {"long_outage", "sweep", "The callee is down for 15 minutes, or longer than any timeout",
     {9, 0, 3, 2}, plan_suits_long_outage, pattern_long_outage, MUSTER_COST_OUTAGE, true,
     COLUMN(LINK, CRASH, ROUTINE, SECONDARY, ALONE, check_long_outage, add_long_outage_cell,
            .others = FAULT(STOP) | FAULT(PAUSE))},
    {"short_reads", "tour", "Data arrives in pieces of any size",
     COLUMN(LINK, SHORT_READS, ROUTINE, ROUTINE, GROUPS, check_stream, add_link_fault)},
    {"proxy_errors", "tour", "A proxy answers with 503, with 504 and with 429",
     COLUMN(LINK, ANSWER, OPENING, SECONDARY, ALONE, check_http, add_proxy_errors)},
    {"reply_partition", "tour", "The reply is lost, and the link is then cut for a minute",
     COLUMN(CALL, PARTITION, SECONDARY, RARE, ALONE, check_reply_partition, add_reply_partition,
            "lost")},
    {"silent_server", "tour", "The server accepts a connection, and never answers on it",
     COLUMN(CALL, NO_REPLY, ROUTINE, RARE, ALONE, check_silent_server, add_silent_server, "never",
            .others = FAULT(RESET))},
    {"link_cut", "sweep", "Only this link is cut",
     COLUMN(LINK, PARTITION, SECONDARY, SECONDARY, ALONE, check_partition, add_link_fault)},
    {"long_partition", "sweep", "The link is cut for as long as a long outage",
     .cost = MUSTER_COST_OUTAGE,
     COLUMN(LINK, PARTITION, SECONDARY, SECONDARY, ALONE, check_long_partition,
            add_long_outage_cell)},
    {"long_pause", "sweep", "A caller is paused for as long as a long outage",
     .cost = MUSTER_COST_OUTAGE,
     COLUMN(NODES, PAUSE, SECONDARY, RARE, ALONE, check_long_pause, add_long_pause)},
    {"disk_hang", "sweep", "A node's disk hangs",
     COLUMN(NODES, DISK_SLOW, ROUTINE, RARE, ALONE, check_syncs, add_disk_fault, "slow")},
    {"disk_full", "sweep", "A node's disk is full",
     COLUMN(NODES, DISK_FULL, ROUTINE, SECONDARY, ALONE, check_disk, add_disk_fault, "full")},
    {"disk_error", "sweep", "A node's disk returns errors",
     COLUMN(NODES, DISK_ERROR, ROUTINE, SECONDARY, ALONE, check_disk, add_disk_fault, "error")},

    /* The search alone. */
    {"deployment", "transitions",
     "A service fails, with a stale replica or a second fault during an action",
     {0, 120, 200, 180}, plan_has_daemons, pattern_deployment, .is_exact = true},
    {"follow_up", "follow_up", "An earlier run, with a fault at a rare operation or line",
     {0, 0, 11, 10}, NULL, strategy_follow_up},
    {"upgrades", "maintenance", "Rolling upgrades to `configs`, rollbacks, and then restarts",
     {2, 4, 2, 2}, plan_can_upgrade, strategy_maintenance},
    {"deposed_leaders", "succession", "The leader is deposed, and then each successor",
     {2, 5, 7, 5}, plan_can_depose, pattern_deposed_leaders},
    {"fault_tour", "tour", "Several kinds of faults, one after another",
     {5, 4, 2, 1}, NULL, pattern_fault_tour},
    {"second_fault", "transitions", "A second fault during elections, catch-ups or reconnections",
     {4, 4, 6, 6}, NULL, pattern_second_fault},
    {"commands", "transitions", "Your commands, in an order that keeps their effects",
     {2, 3, 3, 3}, plan_has_commands, pattern_commands},
    {"rolling_restarts", "maintenance", "Restarts: in turn, together, and while one node is down",
     {2, 2, 2, 2}, plan_can_only_restart, strategy_maintenance},
    {"moving_outage", "succession", "Outages follow each election, or each change of voters",
     {4, 16, 26, 9}, plan_can_move_outage, pattern_moving_outage},
    {"single_fault", "sweep", "Single faults, including gray failures, in a fixed order",
     {7, 3, 5, 2, 75, 2}, NULL, strategy_sweep},
    {"delays", "delays", "Stalled calls, or nodes of uneven speed",
     {2, 2, 3, 3}, plan_has_routine, strategy_delays},
    {"late_packets", "succession", "Some packets on all links are late",
     {2, 4, 6, 5}, plan_can_depose, pattern_late_packets},
    {"holds", "holds", "Threads are held in their code while their node's role changes",
     {1, 1, 4, 4}, plan_can_hold, strategy_holds},
    {"command_faults", "transitions", "A fault during each of your commands",
     {1, 1, 2, 2}, plan_has_commands, pattern_command_faults},
    {"file_crashes", "crash_sweep", "Repeated crashes at routine file operations",
     {3, 0, 6, 5}, plan_has_files, pattern_file_crashes},
    {"first_start", "sweep", "Any fault at any operation of the first start",
     {8, 0, 5, 5}, plan_has_first_start, pattern_first_start, .is_exact = true},
    {"conditions", "conditions", "Latency and loss, with faults just after events",
     {0, 0, 0, 2, 22, 88}, NULL, strategy_conditions},
    {"blind", "blind", "Faults at random times and events",
     {0, 0, 0, 2, 3, 5, 1, 1}, NULL, strategy_blind},
    {"mutation", "mutation", "An input of the corpus, with changed faults",
     {0, 0, 0, 0, 0, 5, 0, 1}, NULL, strategy_mutation},
};

const uint32_t muster_pattern_count = sizeof muster_patterns / sizeof *muster_patterns;
static_assert(sizeof muster_patterns / sizeof *muster_patterns <= MUSTER_PATTERNS_MAX,
               "raise that limit");

bool muster_patterns_skip(struct muster_skipped *skipped, const char *name)
{
    bool is_known = strcmp(name, "avoidance") == 0;
    skipped->avoidance |= is_known;
    for (uint32_t i = MUSTER_PATTERN_FIRST; i < muster_pattern_count; i++)
        if (strcmp(name, muster_patterns[i].name) == 0 ||
            strcmp(name, muster_patterns[i].strategy) == 0 ||
            (strcmp(name, "matrix") == 0 && muster_patterns[i].column.rows != MUSTER_ROW_NONE))
            is_known = skipped->pattern[i] = true;
    return is_known;
}

const char *muster_pattern_name(uint32_t index)
{
    index += MUSTER_PATTERN_FIRST;
    return index < muster_pattern_count ? muster_patterns[index].name : NULL;
}

muster_fault_set muster_pattern_kind(const char *name)
{
    for (uint32_t i = MUSTER_PATTERN_FIRST; i < muster_pattern_count; i++)
        if (strcmp(name, muster_patterns[i].name) == 0 && muster_patterns[i].column.rows)
            return muster_fault_only(muster_patterns[i].column.fault);
    return 0;
}

struct muster_skipped muster_patterns_left_out(const struct muster_plan_frame *f,
                                               struct muster_skipped skipped)
{
    const struct muster_doc *fuzz = f->scenario ? muster_doc_get(f->scenario->root, "fuzz") : NULL;
    const struct muster_doc *only = muster_doc_child(muster_doc_get(fuzz, "often"), 0);
    bool lists_patterns = only && muster_faults_exclude_others(fuzz) && !f->finding;
    for (; only; only = only->next)
        lists_patterns &= muster_fault_word_is_pattern(only->text);
    for (uint32_t i = MUSTER_PATTERN_FIRST; fuzz && i < muster_pattern_count; i++)
        skipped.pattern[i] |=
            muster_fault_list_has_pattern(fuzz, "without", muster_patterns[i].name) ||
            (lists_patterns && !muster_pattern_is_wanted(f, i));
    return skipped;
}

bool muster_pattern_is_wanted(const struct muster_plan_frame *f, uint32_t pattern)
{
    const struct muster_doc *fuzz = f->scenario ? muster_doc_get(f->scenario->root, "fuzz") : NULL;
    return muster_fault_list_has_pattern(fuzz, "often", muster_patterns[pattern].name);
}

bool muster_strategy_is_skipped(const struct muster_skipped *skipped, const char *strategy)
{
    for (uint32_t i = MUSTER_PATTERN_FIRST; i < muster_pattern_count; i++)
        if (skipped->pattern[i] && strcmp(strategy, muster_patterns[i].strategy) == 0)
            return true;
    return false;
}
