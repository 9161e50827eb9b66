/* SPDX-License-Identifier: Apache-2.0 */
/* Optional hooks that tell the loader, fuzzer, shrinker and model checker more about a system
 * under test than its struct muster_process does. musterd uses the same table.
 *
 * Every field but `process` may be zero. Hooks must be deterministic. `config` is one that the
 * process's config_load has filled, and strings that a hook returns must live as long as it. */
#ifndef MUSTER_SIM_SYSTEM_H
#define MUSTER_SIM_SYSTEM_H

#include "core/random.h"
#include "sim/scenario.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_SYSTEMS_MAX        64           /* that a program registers */
#define MUSTER_CONFIG_TEXT_MAX    (384 * 1024) /* bytes that write_config may append */
#define MUSTER_PLAN_ANOMALIES_MAX 6
#define MUSTER_PLAN_PHASES_MAX    8
#define MUSTER_PLAN_EXCLUDED_MAX  4

/* How to fuzz a scenario. The hook receives the defaults. */
struct muster_fuzz_profile {
    muster_fault_set kinds; /* the kinds to try; the default has no operator commands */
    muster_dur pace;      /* scale of fault durations, at least 30 ms; default: duration / 30 */
    muster_dur deadline;  /* how long an isolated leader carries on; default: duration / 10 */
    muster_dur quiet;     /* fault-free time at the end of a run; default: duration / 3 */
    const char *liveness; /* comma-separated properties for scenarios without `eventually` */
    const char *anomalies[MUSTER_PLAN_ANOMALIES_MAX]; /* values for `anomaly`; unused: null */
    const char *phases[MUSTER_PLAN_PHASES_MAX];       /* values for `phase`; unused: null */
    uint32_t dropped; /* MUSTER_ASSUME_* that every input drops, unless the scenario states them */
    struct muster_excluded_faults {
        uint64_t faults;    /* kinds that the system is not meant to survive; unused: 0 */
        const char *reason; /* a constant, which `muster fuzz` prints */
    } excluded[MUSTER_PLAN_EXCLUDED_MAX];
};

/* A fuzzer input that is being generated. */
struct muster_plan;
/* Add a timeline entry, such as "crash: leader". duration: its `for`, or 0. The fuzzer moves it
 * into the period in which it injects faults. Returns false and adds nothing if the input is full,
 * does not allow that kind of fault, or the text is longer than 191 bytes. */
bool muster_plan_add_fault(struct muster_plan *p, enum muster_fault kind, muster_time at,
                           muster_dur duration, const char *text);

/* Features of a scenario under which a system guarantees less, one bit each. They keep the
 * shrinker from turning a bug into a known limitation. */
struct muster_shrink_constraints {
    uint8_t never_add;    /* a smaller scenario may lose these, but not gain them */
    uint8_t never_change; /* it must have exactly the same */
};

struct muster_system {
    /* The hooks apply to scenarios whose process has this one's name. */
    const struct muster_process *process;

    /* ---- Loading. Errors and warnings go to *d. ---- */

    bool config_includes; /* merge the files under the config's `include` before config_load */
    /* Complete a loaded config with what depends on the cluster. where: of its YAML. */
    void (*finish_config)(const struct muster_scenario *s, void *config, struct muster_mark where,
                          struct muster_diagnostics *d);
    /* Check s->config against the node names. mapping: its YAML, or null. */
    void (*check_config)(const struct muster_scenario *s, const struct muster_doc *mapping,
                         struct muster_diagnostics *d);
    /* Warn about a fully loaded scenario. */
    void (*lint)(const struct muster_scenario *s, struct muster_diagnostics *d);
    /* Append the effective settings as "key=value …", for the header of traces. */
    void (*write_config)(const void *config, struct muster_text *t);
    /* The clock drift that the system tolerates. More breaks the assumption `drift`. */
    uint32_t (*max_drift_ppm)(const void *config);
    /* The name of a configured action; null after the last. With this hook, unknown action names
     * are errors, and recoveries are counted by MUSTER_NOTE_ACTION_STARTED. */
    const char *(*action_name)(const void *config, uint32_t index);
    /* Further names that are valid without being configured; null-terminated. */
    const char *const *(*builtin_actions)(void);

    /* ---- Running ---- */

    enum muster_target_busy target_busy; /* the default of `busy` in `targets` */
    bool handles_errors;   /* do not warn about Redis errors and actions without a target */
    bool checks_leaders;   /* its default properties detect two leaders */
    bool bounded_liveness; /* its liveness properties do not fail merely because a run is short */
    size_t cache_size;     /* bytes of muster_world_cache for each process */
    /* Append the reason why no leader has been elected yet, in at most 88 bytes. */
    void (*explain_no_leader)(const void *config, muster_time now, struct muster_text *t);
    /* Whether an action (the effect's data) only answers a caller on the process's own machine. It
     * then takes no time and is never fenced. It fails from the true time *ret_leaves on; before
     * that it succeeds, and counts as accepted by its target. */
    bool (*answers_caller)(const struct muster_world *w, uint32_t process,
                           struct muster_bytes action, muster_time *ret_leaves);

    /* ---- Fuzzing, shrinking and model checking ---- */

    void (*fuzz_profile)(const struct muster_scenario *s, struct muster_fuzz_profile *profile);
    /* Add fault patterns to a new input with muster_plan_add_fault, between the two times. */
    void (*add_faults)(struct muster_plan *p, muster_time from, muster_time until,
                       struct muster_random *r);
    struct muster_shrink_constraints (*shrink_constraints)(const struct muster_scenario *s);
    /* State hashing without a `digest`: set mask[i] to 0xff if byte i of a started node's memory
     * is state rather than a pointer or cache. The mask is zeroed, has `size` bytes, and is reused
     * for nodes with the same config. Applies only to `process` itself, not to a namesake. */
    void (*mark_state)(void *self, uint8_t *mask, size_t size);

    /* ---- Verdicts ---- */

    /* Why a property does not apply to a loaded scenario, as a clause; null if it applies. Such a
     * property is not checked, and is listed as off with this reason. */
    const char *(*why_off)(const struct muster_scenario *s, const struct muster_property *p);

    /* The health text of a node until the scenario sets its health; null: fully healthy. */
    const char *(*default_health)(const void *config);
};

/* Register hooks, before muster_main or any scenario is loaded. *system must outlive all scenarios.
 * Returns false if its process is null or has hooks, or MUSTER_SYSTEMS_MAX are registered. */
bool muster_system_register(const struct muster_system *system);

/* The hooks for a process name or a scenario. Never null: without any, all fields are zero. */
const struct muster_system *muster_system_named(const char *process);
const struct muster_system *muster_system_of(const struct muster_scenario *s);
/* The system of scenarios that name no process. */
extern const struct muster_system *const muster_default_system;

/* Memory that all properties share, zeroed at the start of a run. It is not part of the state
 * hash, so verdicts must not depend on it. */
void *muster_world_cache(struct muster_world *w, uint32_t process);

#ifdef __cplusplus
}
#endif

#endif
