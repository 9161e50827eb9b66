/* SPDX-License-Identifier: Apache-2.0 */
/* The event record, and the table of all event names.
 *
 * Everything that happens in a simulated world becomes a record: every input and effect of a
 * process, every fault, every command that Redis executes, every action of a target. Properties
 * check records, the run hash covers them, a trace is a list of them, and triggers in scenarios
 * name them.
 *
 * The kind of a record is MUSTER_EVENT_INPUT + enum muster_input_kind for an input,
 * MUSTER_EVENT_EFFECT + enum muster_effect_kind for an effect other than a note, MUSTER_EVENT_NOTE
 * + enum muster_note for a note. The world's own kinds are below.
 */
#ifndef MUSTER_SIM_RECORD_H
#define MUSTER_SIM_RECORD_H

#include "core/notes.h"
#include "core/port.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_EVENT_INPUT  0
#define MUSTER_EVENT_EFFECT 16
#define MUSTER_EVENT_WORLD  32
#define MUSTER_EVENT_NOTE   128
#define MUSTER_EVENT_KINDS  (MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM + 256)

/* In place of a process: the event belongs to the world. */
#define MUSTER_NOBODY UINT16_C(0xffff)

/* The kinds of records for inputs and effects. A row: identifier, name, member of struct
 * muster_record, its integers (at most four), form of the data, what happened. HEX and NONE as in
 * core/notes.h. Notes are effects, too, but have names of their own. */
#define MUSTER_INPUT_TABLE(X, HEX, NONE)                                                           \
    X(START, "in.start", in_start, (HEX(high), HEX(low), HEX(seed), flags), MUSTER_DATA_NONE,      \
      "a new incarnation takes its first input")                                                   \
    X(TIMER, "in.timer", in_timer, (NONE), MUSTER_DATA_NONE,                                       \
      "a timer expired, or a program resumed after a pause or stall")                              \
    X(REPLY, "in.reply", in_reply, (endpoint), MUSTER_DATA_FLAT, "a request ended")                \
    X(PUSH, "in.push", in_push, (NONE), MUSTER_DATA_FLAT, "a subscription message arrived")        \
    X(MESSAGE, "in.message", in_message, (from, type), MUSTER_DATA_TEXT,                           \
      "a datagram arrived from a member")                                                          \
    X(DISK, "in.disk", in_disk, (operation, file), MUSTER_DATA_BYTES, "a disk operation ended")    \
    X(ACTION, "in.action", in_action, (result, attempt, epoch), MUSTER_DATA_TEXT,                  \
      "an action ended")                                                                           \
    X(COMMAND, "in.command", in_command, (verb), MUSTER_DATA_TEXT,                                 \
      "an operator command, anomaly report or workload operation")                                 \
    X(PROGRAM, "in.program", in_program, (how, code), MUSTER_DATA_NONE,                            \
      "a program of the user ended")
#define MUSTER_EFFECT_TABLE(X, HEX, NONE)                                                          \
    X(REQUEST, "out.request", out_request, (endpoint, timeout, master), MUSTER_DATA_FLAT,          \
      "sends a request to an endpoint")                                                            \
    X(SEND, "out.send", out_send, (to, type), MUSTER_DATA_TEXT, "sends a datagram to a member")    \
    X(DISK, "out.disk", out_disk, (operation, file, offset, before), MUSTER_DATA_BYTES,            \
      "begins a disk operation")                                                                   \
    X(ACTION, "out.action", out_action, (epoch, attempt, not_after, timeout), MUSTER_DATA_FLAT,    \
      "hands an action to the executor")                                                           \
    X(CANCEL, "out.cancel", out_cancel, (NONE), MUSTER_DATA_NONE, "cancels a running action")      \
    X(PROGRAM, "out.program", out_program, (operation, epoch, term_at, kill_at), MUSTER_DATA_TEXT, \
      "runs a program of the user, or changes until when it may run")                              \
    X(EXTEND, "out.extend", out_extend, (epoch, until), MUSTER_DATA_NONE,                          \
      "lets cluster actions run until the new end of the lease")

/* The world's own events, likewise. Append rows, never reorder them: traces contain the numbers. */
#define MUSTER_WORLD_TABLE(X, HEX, NONE)                                                           \
    X(FIRED, "fired", fired, (entry), "a timeline entry fired (data: the entry as text)")          \
    X(ENDED, "ended", ended, (entry),                                                              \
      "an entry's `for` ran out, or a test template ended its fault")                              \
    X(CRASH, "crash", crash, (disk),                                                               \
      "a process crashed and lost its memory (disk: 0 kept, 1 torn, 2 lost, 3 cached)")            \
    X(RESTART, "restart", restart, (incarnation),                                                  \
      "a new incarnation is started; how many this process has had (data: the config, if named)")  \
    X(PAUSE, "pause", pause, (NONE), "a process is paused; its clocks keep running")               \
    X(RESUME, "resume", resume, (NONE), "a paused process continues")                              \
    X(SLOW, "slow", slow, (delay), "every input is delayed (0: no longer)")                        \
    X(CLOCK, "clock", clock_changed, (which, step, drift),                                         \
      "a clock changed, unless a drift just ended (0 lease, 1 wall, 2 store; step ns, drift ppm: " \
      "two's complement)")                                                                         \
    X(PARTITION, "partition", partition, (from, to),                                               \
      "packets from one endpoint to the other stop")                                               \
    X(HEAL, "heal", heal, (from, to), "packets from one endpoint to the other flow again")         \
    X(LINK, "link", link, (from, to, latency_min, latency_max), "a `link` entry took effect")      \
    X(RESET, "reset", reset, (endpoint, silent), "a connection of the process, if any, was reset") \
    X(LOST, "lost", lost, (to), "a model's datagram was lost")                                     \
    X(DUPLICATED, "duplicated", duplicated, (to), "a model's datagram was duplicated")             \
    X(EXECUTED, "executed", executed, (instance, client), "the store executed a command")          \
    X(STORE, "store", store, (what, instance, keys, counted),                                      \
      "a Redis fault (data: its name and any `error`), with the remaining key count if known")     \
    X(DISK_FAULT, "disk_fault", disk_fault, (what, on),                                            \
      "a disk fault began or ended (data: its name, or `good` if none is left; empty for `dump` "  \
      "and `restore`)")                                                                            \
    X(DURABLE, "durable", durable, (file, size, trimmed),                                          \
      "a sync of a model or musterd succeeded: what the disk holds (data: the file's last 512 "    \
      "bytes)")                                                                                    \
    X(HEALTH_SET, "health_set", health_set, (NONE),                                                \
      "a process's health source changed (data: health text)")                                     \
    X(TARGET_STARTED, "target_started", target_started, (intent, epoch, attempt, target),          \
      "a target accepted an effect and started it")                                                \
    X(TARGET_ENDED, "target_ended", target_ended, (intent, result, attempt, target),               \
      "a target has finished an effect")                                                           \
    X(TARGET_REFUSED, "target_refused", target_refused, (intent, epoch, highest, target),          \
      "a target refused a stale epoch or assignment")                                              \
    X(TARGET_REPEATED, "target_repeated", target_repeated, (intent, epoch, attempt, target),       \
      "a target recognised a repetition and did nothing")                                          \
    X(EXECUTOR_DROPPED, "executor_dropped", executor_dropped, (intent, epoch, not_after, clock),   \
      "the executor read its clock and dropped a late effect")                                     \
    X(EXECUTOR_STARTED, "executor_started", executor_started, (intent, epoch, not_after, clock),   \
      "the executor read its clock and sent the effect")                                           \
    X(DISK_DONE, "disk_done", disk_done, (operation, file, status),                                \
      "never emitted; see `in.disk`")                                                              \
    X(CODE_CRASHED, "code_crashed", code_crashed, (signal),                                        \
      "never emitted; see `no_crash`")                                                             \
    X(TARGET_SEALED, "target_sealed", target_sealed, (intent, epoch, highest, target),             \
      "a target was told of an epoch (highest: what it knew before)")                              \
    X(REPLICA_LEFT, "replica_left", replica_left, (endpoint),                                      \
      "the process ended a connection because its server is a replica")                            \
    X(RECONNECT_PAUSE, "reconnect_pause", reconnect_pause, (endpoint, pause, in_vain),             \
      "the process connects to the store again `pause` ns after its last connection began, not "   \
      "sooner; this many have ended since Redis last replied OK")                                  \
    X(KEY_EXPIRED, "key_expired", key_expired, (instance),                                         \
      "the store removed a key that had expired (data: the key); only for scripts and "            \
      "virtual-time programs")                                                                     \
    X(CUT, "cut", cut, (bytes), "the trace was truncated here because it is too long")             \
    X(STATE, "state", state, (epoch, HEX(attempt), until, clock),                                  \
      "a recording starts mid-incarnation; the process leads if there is an epoch (data: its "     \
      "whole state)")                                                                              \
    X(TARGET_BUSY, "target_busy", target_busy, (intent, epoch, running, target),                   \
      "an effect or a seal begins to wait at a target that runs an action of epoch `running`")     \
    X(PROGRAM_UP, "program_up", program_up, (epoch),                                               \
      "a guard started the program of while_leading")                                              \
    X(PROGRAM_TERM, "program_term", program_term, (epoch), "a guard sent TERM to its program")     \
    X(PROGRAM_DOWN, "program_down", program_down, (epoch, how, code),                              \
      "the program of while_leading is gone (enum muster_program_end)")                            \
    X(OP_INVOKE, "op_invoke", op_invoke, (op, client), "a client operation began (data: JSON)")    \
    X(OP_OK, "op_ok", op_ok, (op, client), "a client operation took effect (data: JSON)")          \
    X(OP_FAIL, "op_fail", op_fail, (op, client), "a client operation had no effect (data: JSON)")  \
    X(OP_INFO, "op_info", op_info, (op, client),                                                   \
      "the outcome of a client operation is unknown (data: JSON)")                                 \
    X(OP_CONFLICT, "op_conflict", op_conflict, (op, culprit),                                      \
      "one of the operations that make the history invalid (data: a description)")                 \
    X(PROPERTY_PRINT, "property_print", property_print, (NONE), "a Lua property called print()")   \
    X(NET_OPENED, "net.opened", net_opened, (peer, local_port, peer_port, accepted),               \
      "a TCP connection is established (accepted: this node is the server)")                       \
    X(NET_REFUSED, "net.refused", net_refused, (peer, local_port, peer_port),                      \
      "an attempt to connect was refused")                                                         \
    X(NET_RESET, "net.reset", net_reset, (peer, local_port, peer_port),                            \
      "a connection was reset by its peer or a fault")                                             \
    X(NET_TIMED_OUT, "net.timed_out", net_timed_out, (peer, local_port, peer_port),                \
      "a connection or an attempt to connect timed out")                                           \
    X(NET_CLOSED, "net.closed", net_closed, (peer, local_port, peer_port),                         \
      "the node closed a connection")                                                              \
    X(NET_SENT, "net.sent", net_sent, (peer, local_port, peer_port, size),                         \
      "a program sent TCP or UDP data (data: the payload, cut to `trace_payloads`)")               \
    X(NET_RECEIVED, "net.received", net_received, (peer, local_port, peer_port, size),             \
      "TCP or UDP data reached a socket, and the program has yet to read it")                      \
    X(NET_LOST, "net.lost", net_lost, (peer, local_port, peer_port, size),                         \
      "a packet that the node sent was lost")                                                      \
    X(FILE_CREATED, "file.created", file_created, (NONE),                                          \
      "a file, link or directory was created (data: its path)")                                    \
    X(FILE_WRITTEN, "file.written", file_written, (size),                                          \
      "a program wrote to a file (data: its path)")                                                \
    X(FILE_TRUNCATED, "file.truncated", file_truncated, (size),                                    \
      "the size of a file was set (data: its path)")                                               \
    X(FILE_SYNCED, "file.synced", file_synced, (NONE),                                             \
      "fsync, fdatasync or another sync completed (data: the path)")                               \
    X(FILE_RENAMED, "file.renamed", file_renamed, (old_length),                                    \
      "a file or directory was renamed (data: OLD -> NEW; OLD has old_length bytes)")              \
    X(FILE_REMOVED, "file.removed", file_removed, (NONE),                                          \
      "a file or directory was removed (data: its path)")                                          \
    X(PROCESS_STARTED, "process.started", process_started, (pid, parent), "a process was created") \
    X(PROCESS_EXECUTED, "process.executed", process_executed, (pid),                               \
      "a process executed a program (data: its file name, without the directory)")                 \
    X(PROCESS_EXITED, "process.exited", process_exited, (pid, code, signal),                       \
      "a process ended, unless muster removed it, as at a crash or timeout")                       \
    X(EXEC_STARTED, "exec.started", exec_started, (entry),                                         \
      "the command of an `exec` entry started (data: the command, abridged)")                      \
    X(EXEC_SUCCEEDED, "exec.succeeded", exec_succeeded, (entry),                                   \
      "the command of an `exec` entry exited with 0 (data: the command, abridged)")                \
    X(EXEC_FAILED, "exec.failed", exec_failed, (entry, allowed),                                   \
      "the command of an `exec` entry failed or timed out (data: what happened)")                  \
    X(OBSTACLE, "node.obstacle", obstacle, (NONE),                                                 \
      "a refused call, missing special file, unknown host name or similar, before the node "       \
      "failed")                                                                                    \
    X(DNS_LOOKUP, "dns.lookup", dns_lookup, (addresses, first, alias, stale),                      \
      "a DNS query (data: NAME TYPE: ANSWER; first: the lowest node index in the answer)")         \
    X(DNS_CHANGED, "dns.changed", dns_changed, (NONE),                                             \
      "a DNS fault affects the node, or the node got an alias or a new address (data: which)")     \
    X(THREAD_STALLED, "thread.stalled", thread_stalled, (delay),                                   \
      "a thread is delayed at a system call (data: before or after, the call, its file) or in "    \
      "code (data: where)")                                                                        \
    X(THREAD_RESUMED, "thread.resumed", thread_resumed, (NONE), "the stall of a thread is over")   \
    X(DISK_REFUSED, "disk.refused", disk_refused, (error),                                         \
      "a disk fault made a call of a program fail with this errno (data: the call and path)")      \
    X(DISK_DAMAGED, "disk.damaged", disk_damaged, (NONE),                                          \
      "a crash lost unsynced changes of a program, or a file rotted (data: what, and why)")        \
    X(FINAL_STARTED, "finally.started", final_started, (check),                                    \
      "a command under `finally` started (data: the command, abridged)")                           \
    X(FINAL_SUCCEEDED, "finally.succeeded", final_succeeded, (check),                              \
      "a command under `finally` exited with 0 (data: the command, abridged)")                     \
    X(FINAL_FAILED, "finally.failed", final_failed, (check),                                       \
      "an attempt of a command under `finally` failed (data: what happened)")                      \
    X(OP_DEPENDENCY, "op_dependency", op_dependency, (op, next, relation),                         \
      "an edge of a forbidden cycle of transactions (0 ww, 1 wr, 2 rw, 3 real time; data: why)")   \
    X(WORKLOAD_STARTED, "workload.started", workload_started, (command),                           \
      "a command of the workload started (data: the command, abridged)")                           \
    X(WORKLOAD_SUCCEEDED, "workload.succeeded", workload_succeeded, (command),                     \
      "a command of the workload exited with 0 (data: the command, abridged)")                     \
    X(WORKLOAD_FAILED, "workload.failed", workload_failed, (command, allowed),                     \
      "a command of the workload failed or was killed (data: what happened)")                      \
    X(FAULTS_PAUSED, "faults_paused", faults_paused, (duration),                                   \
      "a program asked for a quiet period: faults end, and timeline entries wait")                 \
    X(NET_HALF_CLOSED, "net.half_closed", net_half_closed, (peer, local_port, peer_port),          \
      "the node ended its output on a connection with `shutdown`, and perhaps its input")          \
    X(CODE_ENTERED, "code.entered", code_entered, (NONE),                                          \
      "a thread reached a `function` or `line` that the scenario waits for (data: which)")      \
    X(STEP_STARTED, "prepare.started", step_started, (step),                                       \
      "an attempt of a step under `prepare` started (data: the command, abridged)")                \
    X(STEP_SUCCEEDED, "prepare.succeeded", step_succeeded, (step),                                 \
      "a step under `prepare` succeeded (data: the command, abridged)")                            \
    X(STEP_FAILED, "prepare.failed", step_failed, (step),                                          \
      "an attempt of a step under `prepare` failed (data: what happened)")                         \
    X(PREPARE_WORKS, "prepare.works", prepare_works, (NONE),                                       \
      "the steps and the first requests have succeeded, and the system now settles")               \
    X(PREPARE_DONE, "prepare.done", prepare_done, (settled),                                       \
      "the preparation ended (settled: since when nothing was new; data: what was waited for)")

/* The same table as texts, as MUSTER_NOTES. */
#define MUSTER_WORLD_EVENTS(X)                                                                     \
    MUSTER_EXPAND(MUSTER_WORLD_TABLE(X MUSTER_EVENT_TEXT_ROW, MUSTER_HEX_TEXT, /* nothing */))
#define MUSTER_EVENT_TEXT_ROW(id, name, member, integers, what)                                    \
    (id, name, MUSTER_FOUR_TEXTS integers, what)

enum muster_world_event {
    MUSTER_EVENT_WORLD_FIRST = MUSTER_EVENT_WORLD,
#define X(id, name, member, integers, what) MUSTER_EVENT_##id,
    MUSTER_WORLD_TABLE(X, MUSTER_HEX_TEXT, /* nothing */)
#undef X
        MUSTER_EVENT_WORLD_END
};

/* Activity: what unmodified programs in virtual time do with sockets, files and processes. */
static inline bool muster_event_is_activity(uint16_t kind)
{
    return (kind >= MUSTER_EVENT_NET_OPENED && kind <= MUSTER_EVENT_PROCESS_EXITED) ||
           kind == MUSTER_EVENT_DNS_LOOKUP || kind == MUSTER_EVENT_NET_HALF_CLOSED ||
           kind == MUSTER_EVENT_CODE_ENTERED;
}

/* All of these have the first three integers of `net_sent`. `peer` is an endpoint. */
static inline bool muster_event_is_net(uint16_t kind)
{
    return (kind >= MUSTER_EVENT_NET_OPENED && kind <= MUSTER_EVENT_NET_LOST) ||
           kind == MUSTER_EVENT_NET_HALF_CLOSED;
}

static inline bool muster_event_is_file(uint16_t kind)
{
    return kind >= MUSTER_EVENT_FILE_CREATED && kind <= MUSTER_EVENT_FILE_REMOVED;
}

/* Pads a list of names. An initializer of a shorter member would leave the rest of `arg` undefined,
 * and all of that is hashed. */
#define MUSTER_FOUR_NAMES(...)            MUSTER_ONLY_FOUR(__VA_ARGS__, pad_1, pad_2, pad_3, )
#define MUSTER_ONLY_FOUR(a, b, c, d, ...) a, b, c, d

/* Neither text is null. */
struct muster_action_label {
    const char *name, *subject;
};

#define MUSTER_CALL_SIZE      80
#define MUSTER_CALL_POSITIONS 16

struct muster_record {
    uint64_t number;   /* i: 1, 2, … without gaps */
    muster_time time;  /* t: true (virtual) time */
    union {
        muster_time clock; /* of an input: its `now`; else 0 */
        uint64_t offset;   /* net.*: in the sender's TCP stream, or the number of a datagram */
    };
    union {
        uint64_t wall;       /* of an input: its `wall`; else 0 */
        uint64_t connection; /* net.*: the same at both ends, counted from 1; 0: UDP */
    };
    uint64_t message;  /* m: the same in a request and its reply; 0: none */
    uint64_t cause;    /* c: number of the record that caused this one; 0: none */
    union {
        uint64_t tag;
        uint64_t thread; /* net.sent, file.*: the id that the program sees */
    };
    /* ends: of a new or longer lease: its end in true time, as the clock goes now; of a changed
     * clock: the end of the lease that depends on it. 0: none, or unknown; MUSTER_NEVER: until the
     * process says otherwise. Not part of the run hash. */
    muster_time ends;
    union {
        uint64_t arg[4];
        /* The same four by their names: `r->crash.disk`, `r->leader_lost.reason`. */
#define X(id, name, member, integers, ...)                                                         \
    struct {                                                                                       \
        uint64_t MUSTER_FOUR_NAMES integers;                                                       \
    } member;
        MUSTER_INPUT_TABLE(X, MUSTER_EXPAND, unused)
        MUSTER_EFFECT_TABLE(X, MUSTER_EXPAND, unused)
        MUSTER_WORLD_TABLE(X, MUSTER_EXPAND, unused)
#undef X
#define X(id, name, integers, what)                                                                \
    struct {                                                                                       \
        uint64_t MUSTER_FOUR_NAMES integers;                                                       \
    } name;
        MUSTER_NOTE_TABLE(X, MUSTER_EXPAND, unused)
#undef X
    };
    uint16_t kind;
    uint16_t process; /* index of the process, or MUSTER_NOBODY */
    uint16_t status;
    bool is_partial; /* net.sent: its call is known to need another write. Not hashed or traced. */
    uint8_t position; /* of its `call` among those of that name in a burst, from 1. Likewise. */
    struct muster_bytes data; /* valid during the call that shows the record */
    /* Of a compiled program: "FUNCTION (FILE:LINE) < CALLER (FILE:LINE) < …", or null. Valid as
     * long as `data`. Not part of the run hash. */
    const char *stack;
    /* Which action the record is about, and for whom; else null. Likewise valid and not hashed. */
    const struct muster_action_label *action;
    /* net.sent: the name of the call that it begins, such as "SET", in fewer than MUSTER_CALL_SIZE
     * printable bytes; else null. Likewise valid and not hashed. */
    const char *call;
    /* fired: the entry as one line of YAML if `data` differs from that, because it is cut short or
     * lacks escapes; else null. Likewise valid and not hashed. */
    const char *whole_entry;
    /* net.sent: a second name by which `calls` selects the write, such as its size; else null. It
     * has a position of its own. Likewise valid, and neither hashed nor traced. */
    const char *alias;
    uint8_t alias_position;
};

/* How the data of a kind is written and read. */
enum muster_data_form {
    MUSTER_DATA_NONE,
    MUSTER_DATA_TEXT,  /* a JSON string, bytes outside printable ASCII as \u00XX */
    MUSTER_DATA_FLAT,  /* flat values as nested JSON arrays */
    MUSTER_DATA_BYTES, /* hexadecimal */
};

struct muster_event_type {
    const char *name;
    const char *arg[4]; /* "" where unused; a trailing ":x" asks for hexadecimal */
    const char *what;
    enum muster_data_form form;
};

/* Whether an executor or a target reports on an action with this kind. */
static inline bool muster_event_is_action_step(uint16_t kind)
{
    return (kind >= MUSTER_EVENT_TARGET_STARTED && kind <= MUSTER_EVENT_EXECUTOR_STARTED) ||
           kind == MUSTER_EVENT_TARGET_BUSY;
}

/* Whether records of this kind can have an `action`. */
static inline bool muster_event_has_action(uint16_t kind)
{
    const int note = kind - MUSTER_EVENT_NOTE;
    return muster_event_is_action_step(kind) || note == MUSTER_NOTE_ACTION_PREPARED ||
           (note >= MUSTER_NOTE_ACTION_STARTED && note <= MUSTER_NOTE_ACTION_SKIPPED);
}

/* The row of a kind; null if there is no such kind. All custom notes share one row with generic
 * names. */
const struct muster_event_type *muster_event_type(uint16_t kind);
/* The kind with this name, or 0. Does not know custom notes. */
uint16_t muster_event_by_name(const char *name);
/* All names, ending with null, for suggestions and the schema. */
const char *const *muster_event_names(void);

/* Add one record to a run hash: the fixed fields as 64-bit little-endian words, then the data,
 * unless that is a network payload. */
uint64_t muster_record_hash(uint64_t hash, const struct muster_record *r);

#define MUSTER_HASH_START UINT64_C(0x6d7573746572)

#ifdef __cplusplus
}
#endif

#endif
