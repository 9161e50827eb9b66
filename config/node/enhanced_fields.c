/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of a member's config beside those of core/config.h: the enhanced orchestrator, and how
 * both orchestrators try an action again. Defaults are those of muster_enhanced_config_defaults. */
#include "config/node/enhanced_fields.h"

#include "core/anomalies/enhanced_config.h"
#include "core/base/config_fields.h"

#define PHASE_NAME    "[A-Za-z0-9_]{1,31}"
#define RESPONSE_NAME "[A-Z0-9_]{1,31}"

static const char *const orchestrators[] = {"recovery", "enhanced", NULL};
static const char *const jitters[] = {"full", "equal", "decorrelated", NULL};
#define X(name) #name,
static const char *const decisions[] = {MUSTER_DECISIONS(X) NULL};
#undef X

/* ---- policies ---- */

const struct muster_field muster_step_fields[] = {
    FIELD("action", TEXT, "what runs", .required = true, .pattern = MUSTER_ACTION_NAME),
    FIELD("condition", TEXT, "such as `severity >= 0.7 and not (recurrence_count > 2)`",
          .otherwise = "always"),
    FIELD("params", ANY, "a mapping that the action gets as JSON, at most 511 bytes",
          .form = MUSTER_FIELD_BY_NAME, .example = "{channel: emergency}"),
    FIELD("timeout", SECONDS, "step timeout, before `action_timeout_multiplier`",
          INTO(muster_policy_step, timeout), .least = 1, .otherwise = "the action's timeout"),
    {0},
};

const struct muster_field muster_policy_fields[] = {
    FIELD("severity_threshold", SHARE, "minimum severity for the chain",
          INTO(muster_chain_policy, severity_threshold_ppm), .usual = 800000),
    FIELD("description", IDLE, "has no effect"),
    FIELD("escalation_chain", MAPPING, "steps, the least invasive first", .form = MUSTER_FIELD_LIST,
          .required = true, .fields = muster_step_fields, .least = 1,
          .example = "[{action: alert_ground}]"),
    {0},
};

/* ---- phases ---- */

static const struct muster_field level_fields[] = {
#define X(name)                                                                                    \
    FIELD(#name, WORD, "response to an anomaly of this severity",                                  \
          INTO(muster_phase_policy, decision[MUSTER_LEVEL_##name]), .words = decisions,            \
          .otherwise = "`global.default_action`"),
    MUSTER_LEVELS(X)
#undef X
        {0},
};

const struct muster_field muster_rule_fields[] = {
    FIELD("condition", TEXT, "when the rule applies", .required = true,
          .example = "severity >= CRITICAL"),
    FIELD("action", TEXT, "a name that a phase may allow, or NO_ESCALATION, which ends the rules",
          .required = true),
    FIELD("justification", TEXT, "free-form rationale, at most 95 bytes"),
    {0},
};

const struct muster_field muster_phase_fields[] = {
    FIELD("description", IDLE, "has no effect"),
    FIELD("allowed_actions", TEXT,
          "responses such as `LOG_EVENT`, or actions; unlisted ones are allowed too",
          .form = MUSTER_FIELD_LIST, .example = "[LOG_EVENT]"),
    FIELD("forbidden_actions", TEXT, "the same; forbidden wins over allowed",
          .form = MUSTER_FIELD_LIST, .example = "[LOG_EVENT]"),
    FIELD("severity_thresholds", MAPPING,
          "response per severity class; AstraGuard's phase names have their own defaults",
          WITHIN(muster_phase_policy), .fields = level_fields,
          .example = "{CRITICAL: ESCALATE_SAFE_MODE}"),
    FIELD("threshold_multiplier", IDLE, "has no effect"),
    FIELD("escalation_rules", MAPPING,
          "evaluated in order; they never lower the severity class's response",
          .form = MUSTER_FIELD_LIST, .fields = muster_rule_fields,
          .example = "[{condition: always, action: NO_ESCALATION}]"),
    {0},
};

static const struct muster_field global_fields[] = {
    FIELD("default_action", WORD, "response to an anomaly of unknown severity",
          INTO(muster_phase_config, default_decision), .words = decisions),
    FIELD("min_confidence_for_action", SHARE, "a lower or missing confidence means `NO_ACTION`",
          INTO(muster_phase_config, min_confidence_for_action_ppm)),
    FIELD("min_confidence_for_escalation", SHARE,
          "minimum for `ESCALATE_SAFE_MODE` and `escalation_rules`, not for chains",
          INTO(muster_phase_config, min_confidence_for_escalation_ppm)),
    FIELD("recurrence_window_seconds", SECONDS,
          "how far back `recurrence_count` counts; a higher reported count wins",
          INTO(muster_phase_config, recurrence_window), .least = 1),
    FIELD("recurrence_threshold", IDLE, "has no effect"),
    FIELD("anomaly_classification_timeout_ms", IDLE, "has no effect"),
    FIELD("log_all_decisions", IDLE, "has no effect"),
    FIELD("log_decisions_with_confidence", IDLE, "has no effect"),
    FIELD("enable_simulation_mode", IDLE, "has no effect"),
    FIELD("simulation_mode_requires_env_var", IDLE, "has no effect"),
    {0},
};

/* ---- limits ---- */

#define ADVANCED(member) INTO(muster_enhanced_config, member)
const struct muster_field muster_advanced_fields[] = {
    FIELD("max_concurrent_actions", NUMBER, "actions in progress at a time",
          ADVANCED(intents.concurrent_max), .least = 1, .most = MUSTER_RUNS_MAX),
    FIELD("action_timeout_multiplier", SHARE,
          "multiplies action and step timeouts", ADVANCED(intents.timeout_ppm),
          .least = MUSTER_PPM / 10, .most = 100 * MUSTER_PPM),
    FIELD("verify_recovery_success", BOOLEAN,
          "recheck health after a successful repair", .otherwise = "true"),
    FIELD("verification_delay_seconds", SECONDS, "delay before and between verification checks",
          ADVANCED(intents.verify_delay), .least = MUSTER_MILLISECOND),
    FIELD("max_verification_attempts", NUMBER, "checks before the action counts as unverified",
          ADVANCED(intents.verify_attempts), .least = 1, .most = 100),
    FIELD("auto_escalate_on_failure", BOOLEAN, "escalate automatically when steps fail",
          ADVANCED(auto_escalate)),
    FIELD("escalation_failure_threshold", NUMBER, "consecutive failures before escalating",
          ADVANCED(escalation_failure_threshold), .least = 1, .most = 1000),
    FIELD("max_actions_per_hour", NUMBER,
          "per member; a new leader inherits it with `hold_history`, except on `wire: astra`",
          ADVANCED(intents.limits.max_actions_per_hour), .most = MUSTER_LIMIT_MAX),
    FIELD("max_safe_mode_entries_per_day", NUMBER, "the same",
          ADVANCED(intents.limits.max_safe_mode_entries_per_day), .most = MUSTER_LIMIT_MAX),
    FIELD("anomaly_active_seconds", SECONDS, "how long an anomaly lasts after its last report",
          ADVANCED(active_for), .least = 1),
    FIELD("history_retention_days", DAYS, "age at which action results may be deleted",
          ADVANCED(intents.history.retention), .least = MUSTER_HISTORY_DAY,
          .most = MUSTER_HISTORY_DAYS_MAX * MUSTER_HISTORY_DAY),
    FIELD("max_history_entries", NUMBER, "action results on disk; the newest stay",
          ADVANCED(intents.history.entries_max), .least = MUSTER_HISTORY_ENTRIES_MIN,
          .most = MUSTER_HISTORY_ENTRIES_MAX),
    {0},
};

const struct muster_field muster_blast_fields[] = {
    FIELD("share", SHARE,
          "fraction of members that one orchestrator may recover at once; at least one member",
          INTO(muster_blast_config, share_ppm)),
    FIELD("min_healthy", NUMBER, "fewer healthy members are a storm",
          INTO(muster_blast_config, healthy_min), .most = MUSTER_MEMBERS_MAX),
    FIELD("min_healthy_share", SHARE, "the same as a fraction; the greater of the two counts",
          INTO(muster_blast_config, healthy_min_ppm)),
    FIELD("clear_after", SECONDS,
          "unblock once enough members are healthy for this long; 0: wait for an operator",
          INTO(muster_blast_config, clear_after)),
    FIELD("zones", TEXT, "members of each zone; one zone per member",
          .form = MUSTER_FIELD_LISTS_BY_NAME, .example = "{east: [n1, n2], west: [n3]}"),
    FIELD("max_zones", NUMBER, "zones that one orchestrator may recover at once",
          INTO(muster_blast_config, zones_max), .least = 1, .most = MUSTER_MEMBERS_MAX),
    {0},
};

const struct muster_field muster_backoff_fields[] = {
    FIELD("base", SECONDS, "maximum first delay; `decorrelated`: the minimum",
          INTO(muster_retry_config, base), .least = 1),
    FIELD("cap", SECONDS, "maximum delay", INTO(muster_retry_config, cap), .least = 1),
    FIELD("jitter", WORD, "how a wait is sampled", INTO(muster_retry_config, jitter),
          .words = jitters),
    {0},
};

const struct muster_field muster_breaker_fields[] = {
    FIELD("failure_threshold", NUMBER, "failures, minus successes, that open it",
          INTO(muster_breaker_config, failure_threshold), .least = 1,
          .most = MUSTER_BREAKER_THRESHOLD_MAX),
    FIELD("success_threshold", NUMBER, "probes that close it",
          INTO(muster_breaker_config, success_threshold), .least = 1,
          .most = MUSTER_BREAKER_THRESHOLD_MAX),
    FIELD("recovery_timeout", SECONDS, "how long it stays open",
          INTO(muster_breaker_config, recovery_timeout), .least = 1),
    FIELD("probe_timeout", SECONDS, "a slower probe reopens the breaker, but is not stopped",
          INTO(muster_breaker_config, probe_timeout), .otherwise = "the action's timeout"),
    {0},
};

/* ---- the top ---- */

const struct muster_field muster_enhanced_fields[] = {
    FIELD("orchestrator", WORD, "`recovery` is the basic one", .words = orchestrators,
          .otherwise =
              "`enhanced` with `dry_run_mode`, `recovery_policies`, `phases`, `advanced` or "
              "`blast_radius`"),
    FIELD("dry_run_mode", BOOLEAN, "recovery actions are recorded, but not run",
          INTO(muster_enhanced_config, dry_run)),
    FIELD("recovery_policies", MAPPING,
          "policy per anomaly type; `unknown_anomaly` is the fallback",
          .form = MUSTER_FIELD_BY_NAME, .names = MUSTER_ACTION_NAME, .fields = muster_policy_fields,
          .example = "{power_fault: {escalation_chain: […]}}"),
    FIELD("forward_anomalies", BOOLEAN,
          "the leader also acts on other members' anomalies and accuracy; set on all members",
          INTO(muster_enhanced_config, forward_anomalies), .least = true, .otherwise = "false"),
    FIELD("phases", MAPPING, "the complete set of phases; they take precedence over policies",
          .form = MUSTER_FIELD_BY_NAME, .names = PHASE_NAME, .fields = muster_phase_fields,
          .example = "{LAUNCH: {allowed_actions: [LOG_EVENT]}}",
          .otherwise = "those of the AstraGuard package, which decide nothing"),
    FIELD("transitions", TEXT, "all phases that may follow a phase",
          .form = MUSTER_FIELD_LISTS_BY_NAME, .names = PHASE_NAME,
          .example = "{LAUNCH: [SAFE_MODE]}"),
    FIELD("initial_phase", TEXT, "until an operator or `enter_safe_mode` sets another",
          .otherwise = "the first"),
    FIELD("responses", TEXT, "aliases for actions in phase lists and rules",
          .form = MUSTER_FIELD_BY_NAME, .names = RESPONSE_NAME, .pattern = MUSTER_ACTION_NAME,
          .example = "{ISOLATE_SUBSYSTEM: circuit_restart}"),
    FIELD("global", MAPPING,
          "settings for all phases; only the recurrence window applies without `phases`",
          INTO(muster_enhanced_config, phases),
          .fields = global_fields, .example = "{min_confidence_for_action: 0.7}"),
    FIELD("advanced", MAPPING, "limits, verification, escalation, history",
          WITHIN(muster_enhanced_config), .by_code = true, .fields = muster_advanced_fields,
          .example = "{max_actions_per_hour: 10}"),
    FIELD("blast_radius", MAPPING,
          "how many members one orchestrator may recover at once; off by default",
          INTO(muster_enhanced_config, intents.blast), .by_code = true,
          .fields = muster_blast_fields, .example = "{share: 10%}"),
    {0},
};

const struct muster_field muster_attempt_fields[] = {
    FIELD("action_backoff", BOOLEAN, "enables retry backoff",
          .otherwise = "true; basic orchestrator false"),
    FIELD("action_backoff", MAPPING, "retry backoff settings",
          INTO(muster_intents_options, retry), .by_code = true, .fields = muster_backoff_fields),
    FIELD("action_breaker", BOOLEAN, "enables a circuit breaker for failing actions",
          .otherwise = "true; basic orchestrator false"),
    FIELD("action_breaker", MAPPING, "circuit breaker settings",
          INTO(muster_intents_options, breaker), .by_code = true, .fields = muster_breaker_fields),
    {0},
};
