/* SPDX-License-Identifier: Apache-2.0 */
/* Every key of a member's config that core/config.h has a member for. To add one: a member there,
 * and a row here. */
#include "core/base/config_fields.h"

#include "core/config.h"

static const char *const coordinators[] = {"redis", "local", NULL};
static const char *const wires[] = {"native", "astra", "bridge", NULL};
static const char *const authorities[] = {"voters", "store", NULL};
static const char *const bootstraps[] = {"false", "true", "all", NULL};
static const char *const releases[] = {"this", "0.1.0", NULL};
static const char *const store_lost[] = {"local_only", "freeze", NULL};
static const char *const failovers[] = {"none", "node", "program", NULL};
static const char *const scopes[] = {"local", "cluster", NULL};
static const char *const on_exits[] = {"restart", "stop", NULL};

static const struct muster_field coordinator_fields[] = {
    FIELD("type", WORD, "`local`: the member is its own cluster, without Redis",
          INTO(muster_config, local), .words = coordinators),
    FIELD("wire", WORD, "the keys and records that members write to Redis",
          INTO(muster_config, wire), .words = wires),
    {0},
};

static const struct muster_field threshold_fields[] = {
    FIELD("circuit_open_duration", SECONDS, "a circuit open for longer calls for `circuit_restart`",
          INTO(muster_recovery_config, circuit_open_duration), .usual = 300 * MUSTER_SECOND),
    FIELD("retry_failures_1h", NUMBER, "more failed retries in an hour call for `cache_purge`",
          INTO(muster_recovery_config, retry_failures_1h), .usual = 50),
    FIELD("failed_components", NUMBER, "number of failed components that triggers `safe_mode`",
          INTO(muster_recovery_config, failed_components), .usual = 2, .least = 1),
    FIELD("min_anomaly_accuracy", SHARE,
          "a lower accuracy, where one is reported, calls for `safe_mode`",
          INTO(muster_recovery_config, min_anomaly_accuracy_ppm), .usual = 800000),
    {0},
};

const struct muster_field muster_action_fields[] = {
    FIELD("enabled", BOOLEAN, "false: the action never starts", INTO(muster_action_config, enabled),
          .usual = true),
    FIELD("timeout", SECONDS, "timeout per attempt, from its start at the target",
          INTO(muster_action_config, timeout), .usual = 30 * MUSTER_SECOND, .least = 1,
          .otherwise = "30s; `cache_purge` 60s, `safe_mode` 10s"),
    FIELD("max_retries", NUMBER, "retries after a failed attempt",
          INTO(muster_action_config, max_retries), .most = 10),
    FIELD("cooldown", SECONDS, "minimum time from the action's end to its next start",
          INTO(muster_action_config, cooldown), .usual = 300 * MUSTER_SECOND),
    FIELD("scope", WORD, "who may run it: every member, or the leader alone",
          INTO(muster_action_config, scope), .words = scopes, .usual = MUSTER_SCOPE_CLUSTER,
          .otherwise =
              "`cluster`; `circuit_restart`, `cache_purge` and `log_detailed_state` `local`"),
    FIELD("description", IDLE, "has no effect"),
    FIELD("phase_restrictions", BOOLEAN, "false: not in that phase; enhanced orchestrator only",
          .form = MUSTER_FIELD_BY_NAME, .example = "{LAUNCH: false}"),
    {0},
};

const struct muster_field muster_config_fields[] = {
    FIELD("cluster", TEXT, "names the cluster's keys in Redis", .pattern = "[A-Za-z0-9_.-]{1,31}",
          .otherwise = "`muster`"),
    FIELD("coordinator", MAPPING, "where leadership comes from", WITHIN(muster_config),
          .fields = coordinator_fields, .example = "{type: redis}"),
    FIELD("authority", WORD, "what grants a lease: a majority of the voters, or Redis alone",
          INTO(muster_config, authority), .words = authorities, .least = MUSTER_AUTHORITY_VOTERS,
          .otherwise = "`voters` from three voters on, else `store`"),
    FIELD("bootstrap", WORD,
          "may bootstrap the cluster: `all` waits for all voters, `true` for a majority",
          INTO(muster_config, bootstrap), .words = bootstraps, .least = MUSTER_BOOTSTRAP_NO,
          .otherwise = "`false`; in scenarios `true` at time 0"),
    FIELD("release", WORD, "`0.1.0`: behaves like a member of that version, to simulate an upgrade",
          INTO(muster_config, release_0_1), .words = releases),
    FIELD("lease_ttl", TIME, "lease duration without renewal", INTO(muster_config, lease_ttl),
          .usual = 15 * MUSTER_SECOND, .least = 1, .late = true),
    FIELD("old_lease_ttl", TIME, "the `lease_ttl` of members that still run version 0.1.0",
          INTO(muster_config, old_lease_ttl),
          .otherwise = "measured; at least 15s unless it equals `lease_ttl`"),
    FIELD("renew_every", TIME, "renewal interval", INTO(muster_config, renew_every),
          .usual = 3 * MUSTER_SECOND, .least = 1, .late = true, .otherwise = "`lease_ttl` / 5"),
    FIELD("renew_deadline", TIME, "a leader steps down after this long without a renewal",
          INTO(muster_config, renew_deadline), .usual = 10 * MUSTER_SECOND, .least = 1,
          .late = true, .otherwise = "2/3 of `lease_ttl`, less if `stop_timeout` needs it"),
    FIELD("request_timeout", TIME, "Redis request timeout", INTO(muster_config, request_timeout),
          .usual = MUSTER_SECOND, .least = 1, .otherwise = "`lease_ttl` / 15"),
    FIELD("poll_every", TIME, "Redis poll interval; at most half of `renew_every`",
          INTO(muster_config, poll_every), .usual = 1500 * MUSTER_MILLISECOND, .least = 1,
          .otherwise = "`lease_ttl` / 10, up to the longer of 1.5s and `heartbeat_every`"),
    FIELD("jitter", TIME, "maximum random delay before a campaign", INTO(muster_config, jitter),
          .otherwise = "`renew_every` / 4"),
    FIELD("confirm_timeout", TIME, "time for a candidate to reach a majority",
          INTO(muster_config, confirm_timeout), .otherwise = "2 × `renew_every`"),
    FIELD("stop_time", TIME, "from stepping down until the last action is cancelled",
          INTO(muster_config, stop_time), .usual = 100 * MUSTER_MILLISECOND),
    FIELD("margin", TIME, "safety margin subtracted from the lease", INTO(muster_config, margin),
          .otherwise = "the least that covers `max_clock_drift_ppm` and `stop_time`"),
    FIELD("heartbeat_every", TIME, "heartbeat interval", INTO(muster_config, heartbeat_every),
          .usual = 5 * MUSTER_SECOND, .least = 1),
    FIELD("vote_ttl", TIME, "how long Redis keeps a vote", INTO(muster_config, vote_ttl),
          .usual = 30 * MUSTER_SECOND, .least = 1, .late = true),
    FIELD("health_ttl", TIME, "how long Redis keeps a member's health report",
          INTO(muster_config, health_ttl), .usual = 60 * MUSTER_SECOND, .least = 1, .late = true),
    FIELD("health_failover", WORD, "a leader hands over when its node or its program is unhealthy",
          INTO(muster_config, health_failover), .words = failovers, .least = MUSTER_FAILOVER_NONE,
          .otherwise = "`none`"),
    FIELD("health_start_period", TIME, "time for a started program to pass its first health check",
          INTO(muster_config, health_start_period), .least = 1, .otherwise = "30s"),
    FIELD("health_recovery_time", TIME,
          "how long checks must pass before a failed member can be a successor",
          INTO(muster_config, health_recovery_time), .least = 1, .otherwise = "10s"),
    FIELD("max_clock_drift_ppm", NUMBER, "how far each clock may drift from true time",
          INTO(muster_config, max_clock_drift_ppm), .usual = 500, .most = MUSTER_PPM - 1),
    FIELD("quorum_threshold", SHARE,
          "fraction of voters that a circuit or mode decision must exceed; 1: all",
          INTO(muster_config, quorum_threshold_ppm), .usual = MUSTER_PPM / 2,
          .least = MUSTER_PPM / 2),
    FIELD("store_lost", WORD, "what may start without Redis: local actions, or nothing",
          INTO(muster_config, store_lost_freezes), .words = store_lost),
    FIELD("seal_targets", BOOLEAN, "a new leader tells the targets its epoch before it acts",
          INTO(muster_config, seal_targets), .usual = true),
    FIELD("hold_history", BOOLEAN,
          "a cluster action waits until its start is replicated in the ledger",
          INTO(muster_config, hold_history), .usual = true),
    FIELD("work_items", NUMBER, "maximum open work items; 0 disables work; set it on all or none",
          INTO(muster_config, work_items), .most = MUSTER_WORK_ITEMS_MAX),
    FIELD("work_timeout", TIME, "timeout per run of a work item", INTO(muster_config, work_timeout),
          .usual = 30 * MUSTER_SECOND, .least = 1),
    FIELD("work_remembered", TIME, "deduplication window for finished work item ids; 0 disables it",
          INTO(muster_config, work_remembered)),
    FIELD("enabled", BOOLEAN, "false: the orchestrator starts nothing, even on `trigger`",
          INTO(muster_config, recovery.enabled), .usual = true),
    FIELD("poll_interval", SECONDS, "how often `thresholds` are evaluated",
          INTO(muster_config, recovery.poll_interval), .usual = 30 * MUSTER_SECOND, .least = 1),
    FIELD("thresholds", MAPPING, "health thresholds that trigger actions",
          INTO(muster_config, recovery), .fields = threshold_fields,
          .example = "{failed_components: 2}"),
    FIELD("recovery_actions", MAPPING, "the actions; names that muster does not know are your own",
          .form = MUSTER_FIELD_BY_NAME, .names = MUSTER_ACTION_NAME, .fields = muster_action_fields,
          .example = "{safe_mode: {timeout: 10s}}"),
    FIELD("cooldowns", SECONDS, "the same as `cooldown` of the action",
          .form = MUSTER_FIELD_BY_NAME, .names = MUSTER_ACTION_NAME,
          .example = "{safe_mode: 300s}"),
    FIELD("logging", IDLE, "has no effect"),
    FIELD("services", IDLE, "has no effect"),
    FIELD("redis", ANY, "the AstraGuard package's name for `store` of musterd"),
    {0},
};

static const struct muster_field restart_fields[] = {
    FIELD("max", NUMBER, "consecutive restarts before the member hands over",
          INTO(muster_config, duty.max_restarts), .usual = 3),
    FIELD("pause", TIME, "initial restart delay; doubles up to a minute",
          INTO(muster_config, duty.restart_pause), .usual = MUSTER_SECOND,
          .least = MUSTER_MILLISECOND),
    FIELD("reset_after", TIME, "a run of this length resets the count",
          INTO(muster_config, duty.reset_after), .usual = 60 * MUSTER_SECOND, .least = 1),
    {0},
};

const struct muster_field muster_duty_fields[] = {
    FIELD("while_leading", SCALAR, "program and arguments: runs on the member that leads",
          .form = MUSTER_FIELD_LIST, .least = 1, .example = "[/usr/local/bin/scheduler]"),
    FIELD("stop_timeout", TIME, "time from TERM to KILL; subtracted from the lease",
          INTO(muster_config, duty.stop_timeout),
          .otherwise = "the shorter of 5s and `lease_ttl` / 3"),
    FIELD("on_exit", WORD, "when the program ends by itself; `stop`: the member shuts down",
          INTO(muster_config, duty.stops_on_exit), .words = on_exits),
    FIELD("restarts", MAPPING, "restart policy",
          WITHIN(muster_config), .fields = restart_fields, .example = "{max: 3, pause: 1s}"),
    FIELD("on_change", SCALAR, "program and arguments: runs on each role or leader change",
          .form = MUSTER_FIELD_LIST, .least = 1, .example = "[/usr/local/bin/announce]"),
    FIELD("on_change_timeout", TIME, "`on_change` is killed after this",
          INTO(muster_config, duty.on_change_timeout), .usual = 10 * MUSTER_SECOND, .least = 1),
    {0},
};
