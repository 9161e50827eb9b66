/* SPDX-License-Identifier: Apache-2.0 */
/* A public header: the kit for putting a C or C++ library into the simulator
 * (docs/how-to/c-libraries.md).
 *
 * A process of the simulator is a pure state machine (core/port.h). A library expects an operating
 * system: it allocates, sets timers, waits for fsync, sends as much as it likes, and exits. The kit
 * is a process that offers those calls, and turns them into effects.
 *
 * The kit calls the functions of a `struct muster_wrapped`, one at a time. While one of them runs,
 * the functions below act on that member. At any other time they abort the program, as they do for
 * every other misuse, with a message that the report of the run shows. */
#ifndef MUSTER_WRAP_WRAP_H
#define MUSTER_WRAP_WRAP_H

#include "sim/process.h"

#ifdef __cplusplus
extern "C" {
#endif

/* ---- the table ---- */

enum muster_wrap_unit {
    MUSTER_WRAP_NUMBER,
    MUSTER_WRAP_DURATION, /* written as 300ms; the value is in ns */
    MUSTER_WRAP_BOOLEAN,  /* the value is 0 or 1 */
};

/* A key of the scenario's `cluster.config`. */
struct muster_wrap_setting {
    const char *key;
    enum muster_wrap_unit unit;
    uint64_t usual;       /* the default */
    uint64_t least, most; /* most 0: no upper limit */
};

#define MUSTER_WRAP_SETTINGS_MAX 32

/* A wrapped library. `state` is `state_size` bytes of the member's own, zeroed at every start,
 * aligned to 16; it never moves. Bytes that a function gets are valid until it returns. Only `name`
 * and `start` are required. */
struct muster_wrapped {
    const char *name;    /* as in `cluster: {process: NAME}` */
    const char *summary; /* one line for `muster list` */
    size_t state_size;
    /* Ends with a null key. Every wrapped library also has `memory_kib` and `restart_after`. */
    const struct muster_wrap_setting *settings;
    /* The process has started or restarted, and its files have been read. */
    void (*start)(void *state);
    /* A datagram from the member with the index `from`. */
    void (*message)(void *state, uint32_t from, uint64_t type, struct muster_bytes data);
    /* Any other input: a command of the scenario, or the end of an effect of muster_wrap_put. After
     * the command MUSTER_VERB_SHUTDOWN the process exits, and stays down. */
    void (*input)(void *state, const struct muster_input *in);
    /* Called after each of these and after each callback: the place to note what has changed. */
    void (*observe)(void *state);
    /* The remaining slots are those of `struct muster_process`. `describe` must not call the kit.
     */
    int (*describe)(const void *state, char *text, size_t size);
    const char *const *message_names, *const *note_names, *const *counter_names;
};

/* Run the command line of `muster` with this library and these properties (a list that ends with
 * null; may be null). Returns the exit code. */
int muster_wrap_main(int argc, char **argv, const struct muster_wrapped *library,
                     const struct muster_property *const *properties);
/* The process for a registry of your own. A program can wrap one library; the table must outlive
 * all runs. */
const struct muster_process *muster_wrap_process(const struct muster_wrapped *library);
/* True if the process is the one that muster_wrap_process returns. */
bool muster_process_is_wrapped(const struct muster_process *process);
/* For properties: the `state` of a member; null while it is down. It may be ahead of the member's
 * effects, which wait for muster_wrap_sync. */
const void *muster_wrap_state_of(const struct muster_world *w, uint32_t member);

/* ---- the member ---- */

void *muster_wrap_state(void);
const struct muster_place *muster_wrap_place(void);
/* The value of one of the table's settings. */
uint64_t muster_wrap_setting(const char *key);
/* The member's monotonic clock, in ns. It stands still during a call. */
muster_time muster_wrap_now(void);
/* A number from low to high, both included, drawn from the seed of the run. */
uint64_t muster_wrap_random(uint64_t low, uint64_t high);

/* ---- memory ---- */

/* As the functions of the C library, but in the member's block: a crash loses the memory, and a
 * replay can go back. They never return null for want of memory: a member that needs more than
 * `memory_kib` fails the run. So does freeing a block twice, or a pointer from elsewhere. */
void *muster_wrap_malloc(size_t size);
void *muster_wrap_calloc(size_t count, size_t size);
void *muster_wrap_realloc(void *p, size_t size);
void *muster_wrap_aligned_alloc(size_t alignment, size_t size);
char *muster_wrap_strdup(const char *text);
void muster_wrap_free(void *p);

/* ---- timers ---- */

/* Call `callback(arg)` once after a delay, or again and again with a period above 0. A delay of 0
 * means: after the current call has returned. Callbacks of the same time keep their order. */
void muster_wrap_after(muster_dur delay, void (*callback)(void *arg), void *arg);
void muster_wrap_every(muster_dur period, void (*callback)(void *arg), void *arg);
/* Remove all timers with this callback and argument. */
void muster_wrap_cancel(void (*callback)(void *arg), void *arg);

/* ---- effects: any number in one call, carried out in their order; all bytes are copied ---- */

/* Send a datagram of up to MUSTER_WRAP_MESSAGE_MAX bytes to the member with the index `to`. Above
 * 64 KiB it travels in pieces, and is lost if one of them is. type: below UINT32_MAX. */
void muster_wrap_send(uint32_t to, uint64_t type, const void *data, size_t size);
#define MUSTER_WRAP_MESSAGE_MAX ((size_t)2 << 20)
/* Put out a note (core/notes.h) with four integers. */
void muster_wrap_note(uint16_t note, uint64_t a, uint64_t b, uint64_t c, uint64_t d);
/* Report a client operation, like muster_operation_report (sim/operation.h). */
void muster_wrap_report(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Put out any effect but a disk operation: a request to Redis, an action, a note with a text. */
void muster_wrap_put(const struct muster_effect *effect);

/* ---- files: numbered from 0, below MUSTER_DISK_FILES ----
 * A write or sync that fails ends the process at once, like muster_wrap_fail, and the effects that
 * wait are dropped. */

/* The contents of a file, with all writes so far. Valid until the next write to this file. */
struct muster_bytes muster_wrap_file(uint32_t file);
/* Write at an offset. A gap reads as zeros. */
void muster_wrap_write(uint32_t file, size_t offset, const void *data, size_t size);
/* A blocking fsync. It returns at once, but nobody can tell: all later effects wait until the file
 * is durable, and so do inputs and timers. A crash during the sync drops those effects. */
void muster_wrap_sync(uint32_t file);
/* An fsync in the background: the member goes on, and `callback(arg)` is called when all earlier
 * writes to the file are durable. Calls during one sync share the next one. */
void muster_wrap_sync_then(uint32_t file, void (*callback)(void *arg), void *arg);

/* ---- exit ---- */

/* End the process after the effects so far. Its memory is lost; what it has written stays in the
 * page cache. Unless the status is 0 it starts again after `restart_after`, as under a supervisor.
 */
void muster_wrap_exit(int status) __attribute__((noreturn));
/* The same with status 1, and a reason for the report. */
void muster_wrap_fail(const char *format, ...) __attribute__((noreturn, format(printf, 1, 2)));

#ifdef __cplusplus
}
#endif

#endif
