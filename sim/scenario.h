/* SPDX-License-Identifier: Apache-2.0 */
/* A scenario in plain structs, as the loader makes it from YAML: checked, with all names resolved.
 * It never changes after loading, lives outside of the arena, and must outlive its worlds. */
#ifndef MUSTER_SIM_SCENARIO_H
#define MUSTER_SIM_SCENARIO_H

#include "config/yaml/memory.h"
#include "core/base/field.h"
#include "core/member_set.h"
#include "sim/fault_kinds.h"
#include "sim/numbers.h"
#include "sim/process.h"
#include "sim/target_config.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_PROCESSES_MAX (MUSTER_MEMBERS_MAX + 8) /* members and twins */
#define MUSTER_TARGETS_MAX   16
#define MUSTER_JUDGED_MAX    192 /* properties of one scenario; a multiple of 64 */
#define MUSTER_REPLICAS_MAX  4
#define MUSTER_MASTERS_MAX   5
#define MUSTER_SELECTOR_MAX  (2 * MUSTER_MEMBERS_MAX) /* names in one list */
#define MUSTER_BINDINGS_MAX  256                      /* names given with `as` */

/* The endpoints of links: members, instances of Redis, targets and health sources. */
enum muster_place_kind { MUSTER_AT_MEMBER, MUSTER_AT_STORE, MUSTER_AT_TARGET, MUSTER_AT_HEALTH };
struct muster_endpoint_ref {
    enum muster_place_kind kind;
    uint32_t index; /* STORE: 0 is the first master; MUSTER_ANY: all of this kind */
};
#define MUSTER_ANY UINT32_MAX

/* The processes that an entry names. They are resolved when the entry fires. */
enum muster_select_kind {
    MUSTER_SELECT_MEMBER,    /* index */
    MUSTER_SELECT_LEADER,    /* the member that says it leads; of several, the highest epoch */
    MUSTER_SELECT_FOLLOWERS, /* every running member that does not say it leads */
    MUSTER_SELECT_ALL,
    MUSTER_SELECT_NAMED,    /* named by `as` in an earlier entry; index of that name */
    MUSTER_SELECT_MINORITY, /* smaller side of the last partition; if equal, that without Redis */
    MUSTER_SELECT_MAJORITY, /* the larger side */
    MUSTER_SELECT_ANY,      /* one running member, chosen at random */
    MUSTER_SELECT_FOLLOWER, /* one running member that does not say it leads, chosen at random */
    MUSTER_SELECT_GROUP,    /* index */
    MUSTER_SELECT_SUBJECT,  /* of the action that fires the entry, or else of the latest one */
    MUSTER_SELECT_SERVICE,  /* of a deployment; index: an enum muster_service_role */
};
struct muster_selector {
    enum muster_select_kind kind;
    uint32_t index;
};
struct muster_selected {
    bool is_endpoint; /* true: `endpoint` is set; false: `selector` */
    struct muster_selector selector;
    struct muster_endpoint_ref endpoint;
};
/* A list of selectors and endpoints: one side of a partition, the subjects of an entry. */
struct muster_selection {
    struct muster_selected *at; /* in the scenario's memory */
    uint32_t count;
};

/* The latency of a packet: random in [min, max], plus up to tail_max with probability tail_ppm. */
struct muster_latency {
    muster_dur min, max;
    uint32_t tail_ppm;
    muster_dur tail_max;
};
/* The behaviour of a link. Loss, duplicates and reordering apply to datagrams only. */
struct muster_link_config {
    struct muster_latency latency;
    uint32_t loss_ppm, duplicate_ppm, reorder_ppm;
    uint64_t bandwidth; /* bytes per second; 0: unlimited */
};
struct muster_link_rule {
    struct muster_endpoint_ref a, b; /* both directions */
    struct muster_link_config link;
};

/* The parts of a link's config that an entry of a timeline can change. */
enum muster_link_part {
    MUSTER_LINK_LATENCY = 1,
    MUSTER_LINK_TAIL = 2,
    MUSTER_LINK_LOSS = 4,
    MUSTER_LINK_DUPLICATE = 8,
    MUSTER_LINK_REORDER = 16,
    MUSTER_LINK_BANDWIDTH = 32,
};

struct muster_clock_config {
    muster_dur offset;
    int32_t drift_ppm;
    int64_t wall_offset;
};
enum muster_clock_which { MUSTER_CLOCK_LEASE, MUSTER_CLOCK_WALL, MUSTER_CLOCK_STORE };

/* Faults and repairs of Redis: the values of `store` in a timeline. */
#define MUSTER_STORE_FAULTS(X)                                                                     \
    X(FLUSHALL, "flushall", "every key is gone")                                                   \
    X(CRASH, "crash", "the master dies; connections break")                                        \
    X(RESTART, "restart", "it starts again with what its persistence kept")                        \
    X(FAILOVER, "failover",                                                                        \
      "a replica is promoted; those in `stay` keep the old master, which stays writable")          \
    X(REJOIN, "rejoin",                                                                            \
      "the old master discards what it has, and all its clients go to the new one")                \
    X(DUMP, "dump", "takes a snapshot of the keys")                                                \
    X(RESTORE, "restore", "restarts from the snapshot")                                            \
    X(ANSWER, "answer", "commands get `error` (some errors only affect writes); `for` ends it")    \
    X(SLOW, "slow", "every command waits `latency` longer; `for` ends it")                         \
    X(RESET, "reset", "every connection is reset")                                                 \
    X(EVICT, "evict", "every key with `key` in its name is gone")                                  \
    X(LOSE_REPLY, "lose_reply",                                                                    \
      "each node's next command (with `for`: all) runs, but loses its reply and connection")       \
    X(FORGET_SCRIPTS, "forget_scripts", "the script cache is emptied")                             \
    X(SET, "set", "somebody writes `value` to `key`; with `for` it expires")                       \
    X(DEMOTE, "demote",                                                                            \
      "a replica is promoted; the old master follows it, and closes only blocked connections")     \
    X(STALE_ADDRESS, "stale_address",                                                              \
      "new connections keep reaching the current server despite `demote`, until `for` ends")

enum muster_store_fault {
#define X(id, name, what) MUSTER_STORE_##id,
    MUSTER_STORE_FAULTS(X)
#undef X
        MUSTER_STORE_FAULT_COUNT
};

#define MUSTER_DISK_FAULTS(X)                                                                      \
    X(GOOD, "good", "works again, but delays that have begun go on")                               \
    X(FULL, "full", "writes that need new space fail")                                             \
    X(ERROR, "error",                                                                              \
      "syncs and a program's reads fail with EIO; what was written is kept or not, at random")     \
    X(SLOW, "slow", "every operation (programs: every sync) takes `latency` longer")               \
    X(ROT, "rot", "a random bit flips in each synced file (programs: see the crash model)")        \
    X(LOST, "lost", "the disk is replaced by an empty one (programs: once down)")                  \
    X(DUMP, "dump", "backs up the synced data")                                                    \
    X(RESTORE, "restore", "restores the backup (programs: once down)")                             \
    X(READ_ONLY, "read_only", "every write fails, as on a disk that the kernel has made read-only")

enum muster_disk_fails { MUSTER_FAILS_BOTH, MUSTER_FAILS_READS, MUSTER_FAILS_SYNCS };

/* What a power failure leaves of the files of an unmodified program. */
enum muster_disk_model {
    MUSTER_MODEL_DURABLE,
    MUSTER_MODEL_LINUX, /* XFS for odd seeds, ext4 for even ones */
    MUSTER_MODEL_EXT4,
    MUSTER_MODEL_XFS,
    MUSTER_MODEL_POSIX,
};

enum muster_disk_fault {
#define X(id, name, what) MUSTER_DISK_FAULT_##id,
    MUSTER_DISK_FAULTS(X)
#undef X
        MUSTER_DISK_FAULT_COUNT
};

enum muster_dns_fault { MUSTER_DNS_SLOW, MUSTER_DNS_FAIL, MUSTER_DNS_STALE, MUSTER_DNS_MOVE };

/* The verbs of the timeline (sim/verb.h). Their code is in sim/verbs/. */
#define MUSTER_VERBS(X)                                                                            \
    X(CRASH, crash)                                                                                \
    X(RESTART, restart)                                                                            \
    X(PAUSE, pause)                                                                                \
    X(RESUME, resume)                                                                              \
    X(SLOW, slow)                                                                                  \
    X(STOP, stop)                                                                                  \
    X(TWIN, twin)                                                                                  \
    X(PARTITION, partition)                                                                        \
    X(HEAL, heal)                                                                                  \
    X(LINK, link)                                                                                  \
    X(RESET, reset)                                                                                \
    X(CLOCK, clock)                                                                                \
    X(HEALTH, health)                                                                              \
    X(TARGET, target)                                                                              \
    X(STORE, store)                                                                                \
    X(DISK, disk)                                                                                  \
    X(TRIGGER, trigger)                                                                            \
    X(COMMAND, command)                                                                            \
    X(ANOMALY, anomaly)                                                                            \
    X(PHASE, phase)                                                                                \
    X(DRY_RUN, dry_run)                                                                            \
    X(ACKNOWLEDGE, acknowledge)                                                                    \
    X(STEP_DOWN, step_down)                                                                        \
    X(SWITCHOVER, switchover)                                                                      \
    X(PAUSE_RECOVERY, pause_recovery)                                                              \
    X(VOTER_INIT, voter_init)                                                                      \
    X(WORK, work)                                                                                  \
    X(NAME, name)                                                                                  \
    X(PROGRAM, program)                                                                            \
    X(EXEC, exec)                                                                                  \
    X(DNS, dns)                                                                                    \
    X(STALL, stall)                                                                                \
    X(ANSWER, answer)                                                                              \
    X(SHORT_READS, short_reads)                                                                    \
    X(REQUEST, request)                                                                            \
    X(TELL, tell)                                                                                  \
    X(RELOAD, reload)

enum muster_verb_kind {
#define X(id, name) MUSTER_DO_##id,
    MUSTER_VERBS(X)
#undef X
        MUSTER_VERB_COUNT
};

/* The size of a health text (core/health/health.h). */
#define MUSTER_HEALTH_TEXT_MAX 512
struct muster_health_state;

/* A command for a process. */
struct muster_order {
    enum muster_verb verb;
    const char *text, *more; /* as the verb needs them; may be null */
    const char *type;        /* type of an anomaly; with `count`, ".1", ".2", … are appended */
    struct muster_selection member; /* of `request` and `tell`; may be empty */
};

struct muster_event_filter;
struct muster_entry {
    struct muster_mark mark;
    const char *text, *whole_text; /* one line without secrets: cut short; in a timeline, as YAML */
    const char *unmasked_text;     /* null: the same as `text` */
    /* When the entry fires: at `at`, or on an event after `at`. */
    muster_time at;    /* virtual time; with `when` or `whenever`: earlier events are ignored */
    muster_dur spread; /* it fires at a time from `at` to so much later, which the seed draws */
    uint32_t same;     /* entries before it with the same text: each draws a time of its own */
    uint16_t when;     /* kind of the record that fires it; 0: it fires at `at` */
    bool whenever;     /* fires at each such record, not only once */
    muster_time until; /* events after this time are ignored; 0: none are */
    bool has_of;       /* the record must be of this process */
    struct muster_selector of;
    muster_dur delay; /* time from the event to the fault: `then` */
    muster_dur lasts; /* `for`; 0: it does not end */
    bool optional;    /* it may match no process */
    uint32_t binding; /* `as`: index of the name, or MUSTER_ANY */
    uint32_t count;   /* how often it happens, at least once … */
    muster_dur every; /* … and the time from one to the next */
    enum muster_verb_kind verb;
    struct muster_selection who;
    union {
        struct {
            uint32_t electorate; /* 0: unchanged; else 1 + enum muster_scenario_electorate */
            uint32_t config;     /* 0: unchanged; else 1 + index of the config */
            bool bootstrap;      /* it may found the cluster, as all members may at time 0 */
        } restart; /* and reload */
        struct {
            uint32_t disk;
            uint32_t keeps_metadata; /* `keeps`: 0 random, 1 metadata */
        } crash; /* 0 kept, 1 torn, 2 lost */
        struct {
            muster_dur by;
        } slow;
        struct {
            struct muster_selection *side;
            uint32_t sides;
            bool one_way;
        } partition;
        struct {
            struct muster_link_rule link;
            /* Both ends if the run has to find one, such as the leader; null: those of `link`.
             * Only what the entry says of the link changes: a bit for each MUSTER_LINK_*. */
            const struct muster_selection *ends;
            uint32_t says;
        };
        struct {
            struct muster_endpoint_ref endpoint;
            uint32_t connection; /* 0 all, 1 the subscription */
            bool silent;         /* neither end is told */
            uint32_t reply;      /* enum muster_reply_fault, in sim/reply_faults.h */
        } reset;
        struct {
            enum muster_clock_which which;
            bool has_step, has_drift;
            int64_t step;
            int32_t drift_ppm;
            uint32_t master; /* of the store, from 1; 0: all */
        } clock;
        struct {
            const char *text;   /* the result, if no other fault is active */
            const char **later; /* unused */
            const struct muster_health_state *change;
        } health;
        struct {
            uint32_t index;
            uint32_t changes; /* a bit for each parameter that the entry sets */
            struct muster_target_config config;
        } target;
        struct {
            enum muster_store_fault fault;
            uint32_t instance; /* failover, demote: the replica that is promoted */
            uint32_t master;   /* the affected master if there are several; MUSTER_ANY: all */
            struct muster_selection stay; /* failover: processes that stay with the old master */
            const char *word;             /* answer: error word such as READONLY; evict, set: key */
            const char *value;            /* set */
            muster_dur latency;
        } store;
        struct {
            enum muster_disk_fault fault;
            muster_dur latency;
            const char *files; /* a pattern; null: all */
            uint32_t fails;    /* enum muster_disk_fails */
        } disk;
        struct {
            enum muster_dns_fault fault;
            uint32_t error; /* 0 SERVFAIL, 1 NXDOMAIN, 2 REFUSED, 3 timeout */
            muster_dur latency;
            const char *alias; /* it moves to `who` */
        } dns;
        struct muster_program_way program;
        struct muster_order order; /* for every verb that is a command to a process */
        struct {
            struct muster_selection to; /* the first process is the successor */
        } switchover;
        struct {
            uint64_t floor;
        } voter_init;
        struct {
            const char *id, *action,
                *params; /* with `count`, ".1", ".2", … are appended to the id */
            bool idempotent;
            muster_dur wait, period; /* of a claim's caller and job; 0: none */
        } work;
        struct {
            const struct muster_doc *words; /* a list: the program and its arguments */
            muster_dur timeout;             /* 0: none */
            bool may_fail;
            uint32_t size; /* in bytes, of the id of an extra write; 0: it is not padded */
        } exec;
        struct {
            muster_dur by;    /* 0: until `for` ends */
            uint32_t call;    /* in the order of the words of the key; 0: any */
            uint32_t point;   /* 0: before the call; 1: after it */
            const char *file; /* a glob; null: any */
            /* At places in the code instead of calls; see sim/world/timeline/stall_places.h. */
            const char *place; /* null: none is named */
            uint32_t pass;
            uint32_t places; /* how many are sampled; MUSTER_ANY: the sample decides; 0: none */
            uint32_t draw;   /* the seed of the sample; MUSTER_ANY: that of the run */
        } stall;
        struct {
            uint32_t status; /* of HTTP */
        } answer;
    };
    const struct muster_event_filter *filter; /* of `when`; null: none */
    uint32_t nth;                             /* the first matching event that counts; 0 as 1 */
    uint32_t new_address; /* crash, stop, restart: 1 if the next start has one */
    bool skips_setup;     /* `after: setup` */
    bool until_progress;  /* see sim/judge/recovery/majority_wait.h */
};

enum muster_expect_kind {
    MUSTER_EXPECT_LEADER,  /* the leader: any, none, a selector, or not a selector */
    MUSTER_EXPECT_EVENT,   /* a record of a kind (of a process) was seen `min`..`max` times */
    MUSTER_EXPECT_MODE,    /* fallback mode of members */
    MUSTER_EXPECT_RESULT,  /* a terminal or skipped record of an action with a result */
    MUSTER_EXPECT_TARGET,  /* a target accepted `min`..`max` effects */
    MUSTER_EXPECT_STATE,   /* describe() of members contains key=value */
    MUSTER_EXPECT_COUNTER, /* a counter (enum muster_number) rose by `min`..`max` */
    MUSTER_EXPECT_TIME,    /* a time (enum muster_number) is at most `limit` */
    MUSTER_EXPECT_LEADERS, /* the members that are elected, in order */
    MUSTER_EXPECT_CLUSTER, /* the latest decision that a member has applied */
};
enum muster_expect_when {
    MUSTER_EXPECT_BY,    /* true at some time from `from` to `at` */
    MUSTER_EXPECT_AT,    /* true at `at` */
    MUSTER_EXPECT_DURING /* always true from `from` to `at` */
};
struct muster_expectation {
    struct muster_mark mark;
    const char *text;
    enum muster_expect_when timing;
    muster_time from, at;
    enum muster_expect_kind kind;
    bool negate;    /* leader: {not: …} */
    bool any, none; /* leader: any / none */
    struct muster_selector who;
    bool has_who;
    uint16_t event;
    uint32_t min, max;       /* max MUSTER_ANY: no limit */
    uint32_t value;          /* mode, result, target index, enum muster_number */
    muster_dur least, limit; /* time: at least, and at most so long */
    bool after_start;        /* the file gives the start of the window */
    bool has_deadline;       /* the file gives `by` */
    const char *word;        /* result: action name; state: lines of "key=value" */
    const struct muster_selector *leaders;
    uint32_t leader_count;
    const struct muster_event_filter *filter; /* of `event`; null: none */
    const struct muster_window *window;       /* sim/expected_window.h; null: `from` to `at` */
    uint32_t breaker;                         /* cluster: enum muster_circuit; 0, as `value`: any */
};

enum muster_persistence { MUSTER_PERSIST_NONE, MUSTER_PERSIST_EVERYSEC, MUSTER_PERSIST_ALWAYS };

struct muster_health_point {
    muster_time at;
    uint32_t member;
    const char *text;
};

struct muster_property_use {
    const struct muster_property *property;
    bool named; /* named by the scenario, so it fails if it is never judged */
};

#define MUSTER_CONFIGS_MAX 4 /* configs that a member may be restarted with, besides the first */

/* A value in `fuzz: {config: …}` that is drawn: an item of a list, or from a range. */
struct muster_fuzz_choice {
    const struct muster_doc *node; /* the list or the range */
    uint64_t low, high;            /* of a list: indexes */
    bool is_duration;
};

/* Limits for what `muster fuzz` changes in a scenario: its section `fuzz`, or the defaults. */
struct muster_fuzz_bounds {
    muster_fault_set kinds;
    muster_fault_set often_kinds;   /* those among `kinds` that every plan may use */
    struct muster_member_set named; /* the members that may be named */
    uint32_t low, high;           /* number of new entries */
    muster_dur shortest, longest; /* how long a fault lasts */
    muster_time until;            /* the end of the last fault; 0: as late as liveness allows */
    bool surroundings;            /* also change network, clocks, disks and assumptions */
    /* Keys of the process's config that are drawn; null: none. */
    const struct muster_doc *config;
    const struct muster_fuzz_choice *choices; /* the lists and ranges in it */
    uint32_t choice_count;
    muster_time from; /* the earliest time of a fault; 0: as early as possible */
};

/* The electorate that a member is started with. */
enum muster_scenario_electorate { MUSTER_ELECTORATE_FIRST, MUSTER_ELECTORATE_NEXT };

/* Consecutive members that run the same program. Those of `cluster.nodes` come first, and form
 * groups[group_count], which has no name and may be empty. */
struct muster_group {
    const char *name;
    uint32_t first, count;
};

/* Whether the system must recover from its faults. */
enum muster_recovery_demand {
    MUSTER_RECOVERY_UNSTATED, /* nothing is probed, but the run waits for what is visibly open */
    MUSTER_RECOVERY_WAIVED,   /* `recovery: false` */
    MUSTER_RECOVERY_REQUIRED,
};

struct muster_luck;
struct muster_workload;
struct muster_scenario {
    const char *path, *name, *defends;
    const char *const *tags; /* ends with null */
    uint64_t seed_first, seed_last;
    muster_dur duration;

    const struct muster_process *process;
    void *config; /* config of the process; the first of … */
    void *configs[1 + MUSTER_CONFIGS_MAX]; /* … these; the others change some of its keys */
    const char *config_names[1 + MUSTER_CONFIGS_MAX];
    uint32_t config_count;
    struct muster_latency start;  /* when each member starts, drawn for each */
    uint32_t members, voters;     /* voters: of all electorates; they are the first members */
    struct muster_place place[2]; /* by electorate; `index` differs for each member */
    bool has_next;
    const char *names[MUSTER_PROCESSES_MAX]; /* n1, n2, …; twins are named when they start */
    const char *const *bindings;             /* names given with `as` */
    uint32_t binding_count;

    struct muster_link_config stream, datagram; /* defaults */
    const struct muster_link_rule *links;
    uint32_t link_count;
    struct muster_clock_config clock[MUSTER_MEMBERS_MAX];
    struct {
        uint32_t masters; /* independent of each other; usually 1 */
        uint32_t replicas;
        muster_dur lag;
        enum muster_persistence persistence;
        int64_t clock_offset;
        int32_t drift_ppm;
    } store;
    struct muster_latency disk;               /* the time of a sync */
    uint32_t file_kib;                        /* the most that a file of a disk can hold */
    const struct muster_health_point *health; /* ordered by time */
    uint32_t health_count;
    struct muster_target_config target[MUSTER_TARGETS_MAX];
    uint32_t target_count;

    const struct muster_entry *timeline;
    uint32_t entry_count;
    const struct muster_expectation *expect;
    uint32_t expect_count;
    const struct muster_property_use *properties; /* the default ones and the named ones */
    uint32_t property_count;
    uint32_t assumptions;                         /* MUSTER_ASSUME_* that are true; default all */
    const struct muster_property *expect_failure; /* the run passes if this property fails */
    bool fails_sometimes;                         /* it must fail in some runs, not in all */
    uint64_t events_max;                          /* per run; default 50,000,000 */
    bool lenient; /* unused entries and properties that were never judged are no failures */
    struct muster_fuzz_bounds fuzz;
    const struct muster_doc *root; /* with its includes merged; lives as long as the scenario */

    struct muster_sources sources; /* all files that were read, for the header of traces */
    void *memory;                  /* owns the loader's memory */
    const struct muster_luck *luck; /* sim/luck.h; ordered by time */
    uint32_t luck_count;
    const struct muster_luck_change *changes; /* of luck; likewise */
    uint32_t change_count;
    const struct muster_group *groups;
    uint32_t group_count;
    const struct muster_health_state *health_changes; /* what each point of `health` changes */
    const struct muster_workload *workload;           /* null: the scenario has none */
    uint32_t action_on_crash; /* enum muster_target_crash: the default of all targets */
    uint64_t date; /* `clocks.date`: the time of day at time 0, in nanoseconds since 1970 */
    uint32_t trace_payloads; /* bytes of each network payload that records keep */
    const struct muster_redaction *redaction; /* what reports must not show; null: nothing */
    uint32_t disk_model;     /* enum muster_disk_model */

    const struct muster_entry *finals; /* `finally`, as `exec` entries; `lasts` is `within` */
    uint32_t final_count;
    enum muster_recovery_demand recovery;
    muster_dur recovery_within;           /* read it through recovery_wait_limit */
    const struct muster_allowance *allow; /* sim/judge/allowed.h */
    uint32_t allow_count;
    bool strict; /* a warning fails its run */

    /* `cluster.script` beside nodes that are not scripts, and what it declares; else null. */
    const struct muster_script_config *rules_script;
    const struct muster_property *const *rules;

    const struct muster_tolerance *tolerance; /* `tolerates`; null: the key is missing */
    bool selects_subject; /* an entry or expectation has that selector */
    const uint16_t *machine; /* sim/shared_machines.h; null: each member has its own */
    const struct muster_entry *steps; /* of `prepare`, as `exec` entries; null: no preparation */
    uint32_t step_count;              /* may be 0 */
    bool is_trial;                            /* of the checks: see sim/runner/experiment.h */
    const struct muster_spared_files *spared; /* by an experiment; null: none */
};

/* The text on which runs and their hashes depend. It may have secrets. */
static inline const char *muster_entry_unmasked(const struct muster_entry *e)
{
    return e->unmasked_text ? e->unmasked_text : e->text;
}

/* The index of a member's group, up to and including group_count. */
static inline uint32_t muster_group_of(const struct muster_scenario *s, uint32_t member)
{
    uint32_t g = 0;
    while (g < s->group_count && member - s->groups[g].first >= s->groups[g].count)
        g++;
    return g;
}

extern const struct muster_field muster_scenario_fields[]; /* the keys of a scenario file */

/* Load a scenario file with its includes. registry: all processes and properties, also built-in
 * ones. sources: may have files in memory, and move into the scenario. Null on errors, in *d. */
struct muster_scenario *muster_scenario_load(const char *path, struct muster_sources *sources,
                                             const struct muster_registry *registry,
                                             struct muster_diagnostics *d);
void muster_scenario_free(struct muster_scenario *s);

/* What the names of sources begin with that hold such a change, not a file as it is. */
#define MUSTER_SOURCE_PROCESS "--process "
#define MUSTER_SOURCE_WITH    "--with "

/* Prepare to load a scenario with another process, a Lua script from any folder. Puts the script
 * and the changed scenario into *sources; load the scenario with these. False: errors are in *d. */
bool muster_scenario_replace_process(const char *path, const char *script,
                                     struct muster_sources *sources, struct muster_diagnostics *d);

/* Prepare to load a scenario with other values in the config of its processes: puts them into
 * *sources; load the scenario with these. change: "lease_ttl=10s,renew_every=2s", where a key may
 * be a path such as "cooldowns.safe_mode"; or the path of a file with keys. False on errors, which
 * are in *d. */
bool muster_scenario_change_config(const char *change, struct muster_sources *sources,
                                   struct muster_diagnostics *d);
/* Whether a change begins with KEY=; else it is the path of a file. */
bool muster_scenario_is_assignment(const char *change);

/* Read a scenario file as one document without references: includes are merged, also those in the
 * config of muster's own process, and variables are replaced. The result need not be a valid
 * scenario. It lives in *memory. Null on errors, which are all in *d. */
const struct muster_doc *muster_scenario_resolve(const char *path, struct muster_sources *sources,
                                                 struct muster_memory *memory,
                                                 struct muster_diagnostics *d);

/* The assumptions (MUSTER_ASSUME_*) that the scenario's faults break, dropped or not. */
uint32_t muster_scenario_breaks(const struct muster_scenario *s);

/* Add warnings, such as a fault that affects no traffic or an entry that can never fire. */
void muster_scenario_lint(const struct muster_scenario *s, struct muster_diagnostics *d);

#ifdef __cplusplus
}
#endif

#endif
