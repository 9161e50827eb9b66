/* SPDX-License-Identifier: Apache-2.0 */
/* A trace: a file in the JSON Lines format, with a header, one line per record, and a last line. It
 * contains all that is needed to replay it.
 *
 *   {"muster":1,"version":"0.1.0","scenario":"scenarios/…","seed":7,"process":"muster",
 *    "members":["n1",…],"voters":3,"notes":[…],"sources":{path:text,…},
 *    "actions":[…],"endpoints":[…],"settings":{config:text,…}}
 *   {"i":1,"t":0,"p":"n1","k":"in.start","m":…,"c":…,"clock":…,"wall":…,"tag":…,"status":"…",
 *    …arguments by name…,"data":…,"ends":…,"names":{argument:text,…}}
 *   {"end":true,"verdict":"passed","hash":"…","records":N,"property":…,"text":…,
 *    "failed":{"i":…,"t":…,"members":[…]},"digest":"xxh64 of all bytes before this text"}
 *
 * The keys have a fixed order. m, c, clock, wall, tag, status and arguments are left out if they
 * are zero, so the same trace always has the same bytes. Integers above 2^53-1 are written as "0x…"
 * strings. A trace without its last line is truncated, but readable.
 *
 * `names` has the names behind numbers, for people; `ends` is the end of a lease in true time.
 * Traces of version 0.1.0 lack these two, `failed`, and what follows `sources`.
 *
 * Recordings of musterd have format 2, "muster":2, and compact traces format 3. Both leave out what
 * a record has in common with earlier ones (trace/repeats.h); the reader puts it back.
 *
 * Only inputs have clock, wall and status; only failed runs have property and text. Notes of other
 * processes than `muster` have the names in "notes", or "note.N". Arguments without a name are
 * "arg1" to "arg4". The form of `data` depends on the kind of record (trace/record.h); bytes
 * without that form are written as `text`. Texts escape every byte that is not printable ASCII as
 * \u00XX.
 */
#ifndef MUSTER_SIM_TRACE_TRACE_H
#define MUSTER_SIM_TRACE_TRACE_H

#include "sim/world.h"
#include "trace/line.h"
#include "trace/write.h"

#include <stdio.h>
#include <string.h>

/* About how long the trace of a simulated run gets. Then it is cut off, to spare the disk. */
#define MUSTER_TRACE_BYTES_MAX (UINT64_C(4) << 30)

/* Create a trace file. Its folder must exist. Null on failure, with errno set. */
struct muster_trace_writer *muster_trace_create(const char *path, const struct muster_scenario *s,
                                                uint64_t seed);
/* The same for a compact trace, or not. */
struct muster_trace_writer *muster_trace_create_as(const char *path,
                                                   const struct muster_scenario *s, uint64_t seed,
                                                   bool compact);
/* Write a record. A muster_record_sink; its cookie is the writer. */
void muster_trace_record(void *writer, const struct muster_world *w, const struct muster_record *r);
/* The same without masking secrets, for a temporary trace that a verdict depends on. */
void muster_trace_record_whole(void *writer, const struct muster_world *w,
                               const struct muster_record *r);
/* Write the last line, and close the file. Returns 0, or -errno if any byte could not be written.
 */
int muster_trace_close(struct muster_trace_writer *t, const struct muster_verdict *verdict);

/* A trace that is being read, or was read, from a file.
 *
 * Of a trace that is open as a stream, `count`, `longest_flight`, the twins among `names` and all
 * that the last line says are final only after muster_trace_verify. */
struct muster_trace {
    char *path;
    uint32_t format;
    char *version, *scenario, *process;
    uint64_t seed;
    const char **names; /* names of processes, including twins, in order of appearance */
    uint32_t name_count;
    const char **notes; /* names of notes that only this process has; ends with null; may be null */
    uint32_t members, voters;
    struct muster_sources sources;
    struct muster_sources settings;    /* by name of the config: all settings, with defaults */
    const char **actions, **endpoints; /* the names that numbers in records refer to */
    uint32_t action_count, endpoint_count;
    struct muster_record *records; /* of a trace that was loaded whole; else null */
    size_t count;
    size_t
        longest_flight; /* the most records from the sending of a datagram to its arrival or loss */
    bool complete;      /* it has its last line … */
    bool intact;        /* … and its digest matches */
    uint64_t hash;      /* run hash in the last line */
    char verdict[32];
    const char *property, *text; /* of a failure; null: it passed */
    muster_time failed_at;
    uint64_t failed_record; /* 0: none, or unknown */
    const char **involved;  /* members that the failure is about */
    uint32_t involved_count;
    struct muster_reader_block *memory;
    struct muster_reader *reader; /* null: it was loaded whole */
    uint32_t cut_recordings;      /* of joined recordings: how many had no last line */
    struct muster_evidence evidence; /* its records exist */
};

/* True if a trace is the recording of a member (live/log/recorder.h), not a simulated run. The
 * header tells it, because a member that has died or still runs has written no last line. */
static inline bool muster_trace_is_recording(const struct muster_trace *t)
{
    return strcmp(t->scenario, "recording.yaml") == 0;
}

/* ---- reading a trace as a stream, in memory that does not grow with its length ---- */

/* Open a regular file for muster_trace_open. Returns its descriptor; -1 after an error in *d. */
int muster_trace_file(const char *path, struct muster_diagnostics *d);
/* Read the header of a trace in UTF-8 from a regular file. The trace owns the descriptor, also
 * after an error. path: the name for messages. Null after an error, which is in *d with its line;
 * but if memory for JSON is short, the program ends (config/yaml/memory.h). */
struct muster_trace *muster_trace_open(const char *path, int fd, struct muster_diagnostics *d);

/* A record by its index, which is its number less 1. Null if the trace ends before it, or has an
 * error before it. The record and its data stay valid while up to MUSTER_TRACE_HELD other records
 * are asked for, and until the trace is searched or verified.
 *
 * An index below `count` always has a record. If the file can no longer be read as it was, that is
 * a record `cut`, and muster_trace_verify fails. */
#define MUSTER_TRACE_HELD 14
const struct muster_record *muster_trace_at(const struct muster_trace *t, size_t index);

/* Read what has not been read so far, to the end of the file. Adds to *d what is wrong with the
 * trace, once. False if it has an error; a truncated trace has none, and complete == false. Call it
 * again when the work is done: reading a record a second time can fail, too. */
bool muster_trace_verify(const struct muster_trace *t, struct muster_diagnostics *d);

/* A set of kinds of records; empty when zeroed. The last bit stands for all higher kinds, such as
 * the notes of a user's own process. */
#define MUSTER_KINDS_WORDS 4
#define MUSTER_KINDS_BITS  (64 * MUSTER_KINDS_WORDS)
struct muster_kinds {
    uint64_t bits[MUSTER_KINDS_WORDS];
};
static_assert(MUSTER_EVENT_NOTE + MUSTER_NOTE_COUNT < MUSTER_KINDS_BITS,
               "each built-in kind needs a bit of its own");

static inline void muster_kinds_add(struct muster_kinds *set, uint16_t kind)
{
    const uint32_t bit = kind < MUSTER_KINDS_BITS ? kind : MUSTER_KINDS_BITS - 1;
    set->bits[bit / 64] |= UINT64_C(1) << bit % 64;
}

static inline bool muster_kinds_have(const struct muster_kinds *set, uint16_t kind)
{
    const uint32_t bit = kind < MUSTER_KINDS_BITS ? kind : MUSTER_KINDS_BITS - 1;
    return (set->bits[bit / 64] >> bit % 64 & 1) != 0;
}

static inline struct muster_kinds muster_kinds_of(uint16_t kind)
{
    struct muster_kinds set = {{0}};
    muster_kinds_add(&set, kind);
    return set;
}

/* Search a verified trace: the index of the first record at or after `from`, or of the last one
 * before `before`, that has one of these kinds. Parts of the file without any are not read. */
#define MUSTER_NO_RECORD SIZE_MAX
size_t muster_trace_find(const struct muster_trace *t, const struct muster_kinds *kinds,
                         size_t from);
size_t muster_trace_find_back(const struct muster_trace *t, const struct muster_kinds *kinds,
                              size_t before);
/* The number of records of a verified trace that are at or before a time. */
size_t muster_trace_until(const struct muster_trace *t, muster_time time);

/* ---- loading a short trace whole ---- */

/* Load and verify a trace file of at most 1 GiB, in any encoding that an editor saves. Errors as of
 * muster_trace_open. Its records stay valid as long as the trace. Messages in *d may refer to the
 * trace's sources: print them before you free it. */
struct muster_trace *muster_trace_read(const char *path, struct muster_diagnostics *d);
/* Load a trace from memory; the text is not kept. path: the name for messages. */
struct muster_trace *muster_trace_parse(const char *path, const char *text, size_t size,
                                        struct muster_diagnostics *d);

/* ---- any trace ---- */

void muster_trace_free(struct muster_trace *t); /* may be null */

/* Load the scenario that a trace carries, and check that it matches the header. The caller frees
 * it. Null after an error in *d, whose messages may refer to the trace's sources. */
struct muster_scenario *muster_trace_scenario(const struct muster_trace *t,
                                              const struct muster_registry *registry,
                                              struct muster_diagnostics *d);

/* Begin to write a trace with the header of another one, which must outlive the writer. Null when
 * memory is short. */
struct muster_trace_writer *muster_trace_rewrite(const struct muster_trace *t,
                                                 const struct muster_trace_output *output,
                                                 bool compact);

/* Append the records of a verified trace from index `first` to before `end`. */
void muster_trace_append(struct muster_trace_writer *w, const struct muster_trace *t, size_t first,
                         size_t end);
/* Close a writer with the last line of a trace, if that has one. Returns 0 or -errno. */
int muster_trace_close_like(struct muster_trace_writer *w, const struct muster_trace *t);

/* The first difference that a replay or a comparison found. */
struct muster_divergence {
    bool found;
    uint64_t number;     /* number of the record in the first trace */
    char expected[1024]; /* the line in the first trace … */
    char actual[1024];   /* … and the line instead of it; empty: none */
    char text[256];
    char cause[1024]; /* of a replay: the input that has led to it; empty: none */
};

/* The names that the numbers in the trace's records stand for. They live as long as the trace. */
struct muster_words muster_trace_words(const struct muster_trace *t);
/* Write a record as a line for people, cut to `size`: with names for numbers, and text in place of
 * hexadecimal. other: a record that it is compared with, or null; long data begins near their
 * first difference. */
void muster_trace_show(char *line, size_t size, const struct muster_trace *t,
                       const struct muster_record *r, const struct muster_record *other);

/* Replay a trace: start its processes anew, give them the recorded inputs, and compare their
 * effects and the run hash with the recorded ones. Only records with from <= t <= until are
 * compared. node: compare only this process; MUSTER_NOBODY: all.
 *
 * Returns 0 if nothing differs, MUSTER_E_INVALID with a divergence, or another error, which is in
 * *d.
 */
int muster_trace_replay(const struct muster_trace *t, const struct muster_registry *registry,
                        muster_time from, muster_time until, uint16_t node,
                        struct muster_divergence *divergence, struct muster_diagnostics *d);

/* Find the first record that differs between two traces. The result counts only if both traces
 * verify. */
void muster_trace_diff(const struct muster_trace *a, const struct muster_trace *b,
                       struct muster_divergence *divergence);

/* The release that has recorded a trace, and so replays it, for a message; null if that is this
 * version. The text lives as long as the trace. */
const char *muster_trace_other_release(const struct muster_trace *t);

#endif
