/* SPDX-License-Identifier: Apache-2.0 */
/* The kinds of faults and commands in a timeline, by name: one axis of coverage, and the values of
 * `fuzz: {often: […]}`. Append kinds, never reorder them. */
#ifndef MUSTER_SIM_FAULT_KINDS_H
#define MUSTER_SIM_FAULT_KINDS_H

#include <assert.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_FAULTS(X)                                                                           \
    X(NONE, "none")                                                                                \
    X(CRASH, "crash")                                                                              \
    X(CRASH_TORN, "crash_torn")                                                                    \
    X(CRASH_LOST, "crash_lost")                                                                    \
    X(RESTART, "restart")                                                                          \
    X(STOP, "stop")                                                                                \
    X(PAUSE, "pause")                                                                              \
    X(SLOW, "slow")                                                                                \
    X(TWIN, "twin")                                                                                \
    X(PARTITION, "partition")                                                                      \
    X(PARTITION_ONE_WAY, "partition_one_way")                                                      \
    X(HEAL, "heal")                                                                                \
    X(LINK, "link")                                                                                \
    X(RESET, "reset")                                                                              \
    X(CLOCK_DRIFT, "clock_drift")                                                                  \
    X(CLOCK_STEP, "clock_step")                                                                    \
    X(CLOCK_WALL, "clock_wall")                                                                    \
    X(CLOCK_STORE, "clock_store")                                                                  \
    X(HEALTH, "health")                                                                            \
    X(TARGET, "target")                                                                            \
    X(TARGET_UNFENCED, "target_unfenced")                                                          \
    X(STORE_FLUSHALL, "store_flushall")                                                            \
    X(STORE_CRASH, "store_crash")                                                                  \
    X(STORE_RESTART, "store_restart")                                                              \
    X(STORE_FAILOVER, "store_failover")                                                            \
    X(STORE_REJOIN, "store_rejoin")                                                                \
    X(STORE_DUMP, "store_dump")                                                                    \
    X(STORE_RESTORE, "store_restore")                                                              \
    X(STORE_ANSWER, "store_answer")                                                                \
    X(STORE_SLOW, "store_slow")                                                                    \
    X(STORE_RESET, "store_reset")                                                                  \
    X(STORE_EVICT, "store_evict")                                                                  \
    X(STORE_LOSE_REPLY, "store_lose_reply")                                                        \
    X(STORE_FORGET_SCRIPTS, "store_forget_scripts")                                                \
    X(STORE_SET, "store_set")                                                                      \
    X(DISK_FULL, "disk_full")                                                                      \
    X(DISK_ERROR, "disk_error")                                                                    \
    X(DISK_SLOW, "disk_slow")                                                                      \
    X(DISK_ROT, "disk_rot")                                                                        \
    X(DISK_LOST, "disk_lost")                                                                      \
    X(DISK_GOOD, "disk_good")                                                                      \
    X(TRIGGER, "trigger")                                                                          \
    X(COMMAND, "command")                                                                          \
    X(ANOMALY, "anomaly")                                                                          \
    X(PHASE, "phase")                                                                              \
    X(DRY_RUN, "dry_run")                                                                          \
    X(ACKNOWLEDGE, "acknowledge")                                                                  \
    X(STEP_DOWN, "step_down")                                                                      \
    X(SWITCHOVER, "switchover")                                                                    \
    X(PAUSE_RECOVERY, "pause_recovery")                                                            \
    X(VOTER_INIT, "voter_init")                                                                    \
    X(WORK, "work")                                                                                \
    X(STORE_DEMOTE, "store_demote")                                                                \
    X(STORE_STALE_ADDRESS, "store_stale_address")                                                  \
    X(DISK_DUMP, "disk_dump")                                                                      \
    X(DISK_RESTORE, "disk_restore")                                                                \
    X(DISK_READ_ONLY, "disk_read_only")                                                            \
    X(RESET_SILENT, "reset_silent")                                                                \
    X(PROGRAM, "program")                                                                          \
    X(EXEC, "exec")                                                                                \
    X(DNS, "dns")                                                                                  \
    X(STALL, "stall")                                                                              \
    X(ANSWER, "answer")                                                                            \
    X(SHORT_READS, "short_reads")                                                                  \
    X(REQUEST, "request")                                                                          \
    X(TELL, "tell")                                                                                \
    X(RELOAD, "reload")                                                                            \
    X(NO_REPLY, "no_reply")

enum muster_fault {
#define X(id, name) MUSTER_FAULT_##id,
    MUSTER_FAULTS(X)
#undef X
        MUSTER_FAULT_COUNT
};

/* A set of kinds, with a bit for each. */
#if __BYTE_ORDER__ != __ORDER_LITTLE_ENDIAN__
#error "the simulator needs a little-endian target"
#elif defined(__SIZEOF_INT128__)
__extension__ typedef unsigned __int128 muster_fault_set __attribute__((aligned(8)));
#else
__extension__ typedef unsigned _BitInt(128) muster_fault_set;
#endif
static_assert(MUSTER_FAULT_COUNT <= 8 * sizeof(muster_fault_set), "a set has a bit for each kind");

#define MUSTER_FAULT_SET(id) ((muster_fault_set)1 << MUSTER_FAULT_##id)
#define MUSTER_FAULT_SET_ALL (((muster_fault_set)2 << (MUSTER_FAULT_COUNT - 1)) - 1)

/* The set of one kind. */
static inline muster_fault_set muster_fault_only(uint32_t kind)
{
    return (muster_fault_set)1 << kind;
}

/* The number of kinds in a set. */
static inline uint32_t muster_fault_set_size(muster_fault_set set)
{
    return (uint32_t)(__builtin_popcountll((uint64_t)set) +
                      __builtin_popcountll((uint64_t)(set >> 32 >> 32)));
}

/* The lowest kind in a set that is not empty. */
static inline uint32_t muster_fault_first(muster_fault_set set)
{
    return (uint32_t)((uint64_t)set ? __builtin_ctzll((uint64_t)set)
                                    : 64 + __builtin_ctzll((uint64_t)(set >> 32 >> 32)));
}

/* Ends with null. */
extern const char *const muster_fault_names[MUSTER_FAULT_COUNT + 1];

struct muster_entry;
/* The kind of a timeline entry. */
enum muster_fault muster_fault_of(const struct muster_entry *e);

#ifdef __cplusplus
}
#endif

#endif
