/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a trace, of a simulated run or of a process in production. sim/trace/trace.h has the
 * format. */
#ifndef MUSTER_TRACE_WRITE_H
#define MUSTER_TRACE_WRITE_H

#include "config/diagnostics.h"
#include "trace/reasons.h"
#include "trace/record.h"
#include "trace/words.h"

#include <stdio.h>

#define MUSTER_TRACE_FORMAT         1
#define MUSTER_TRACE_FORMAT_BRIEF   2
#define MUSTER_TRACE_FORMAT_COMPACT 3

/* The last line ends with this key, the digest in quotes, and a brace. The digest covers all bytes
 * before its opening quote. */
#define MUSTER_TRACE_DIGEST_KEY  ",\"digest\":"
#define MUSTER_TRACE_DIGEST_SIZE (sizeof "\"0123456789abcdef\"}" - 1)

/* The contents of the first line. It is used only while the trace is opened, except `notes`, which
 * must outlive the writer. */
struct muster_trace_header {
    const char *scenario; /* path of the scenario among the sources */
    uint64_t seed;
    const char *process;        /* name of the process's table */
    const char *const *members; /* names, by index */
    uint32_t member_count, voters;
    const char *const *notes; /* the process's own note names, ends with null; may be null */
    /* Repeated data is written short, as the format 2 has it (trace/repeats.h). */
    bool brief;
    const struct muster_sources *sources;
    struct muster_words words; /* the names that numbers in records refer to */
    /* All settings of the processes, with the defaults, one text for each config that they are
     * started with; may be 0. The first has the name "". */
    const struct muster_trace_settings {
        const char *config;
        struct muster_bytes text;
    } * settings;
    uint32_t settings_count;
    bool compact;        /* format 3; not together with `brief` */
    const char *version; /* of the program that made the records; null: this one */
};

/* The contents of the last line. */
struct muster_trace_end {
    const char *verdict;
    uint64_t hash, records;
    const char *property, *text; /* of a failure; null: the run passed */
    muster_time failed_at;
    uint64_t failed_record; /* number of the record at which it failed; 0: unknown */
    struct muster_evidence evidence;
};

struct muster_trace_writer;

/* Create the file (its folder must exist) and write its first line. Null and errno on failure. */
struct muster_trace_writer *muster_trace_writer_open(const char *path,
                                                     const struct muster_trace_header *h);
/* The same without a file: `write` takes the bytes. It returns 0 or an errno, and is not called
 * again after an error. */
struct muster_trace_output {
    int (*write)(void *cookie, struct muster_bytes bytes);
    void *cookie;
};
struct muster_trace_writer *muster_trace_writer_start(const struct muster_trace_output *output,
                                                      const struct muster_trace_header *h);
/* An output into a stream, which the caller flushes and closes. */
struct muster_trace_output muster_trace_output_to(FILE *stream);
/* Zeroed memory for the code that feeds the writer, which frees it. Every call returns the same
 * block, and must ask for the same size. */
void *muster_trace_writer_state(struct muster_trace_writer *t, size_t size);
/* The bytes so far. */
uint64_t muster_trace_writer_size(const struct muster_trace_writer *t);
/* Add one record. name: its process's, or null. An error is reported by the next flush or close. */
void muster_trace_writer_append(struct muster_trace_writer *t, const struct muster_record *r,
                                const char *name);
/* Let the trace end after about so many bytes: a record `cut` says so, and further ones and the
 * last line are left out. */
void muster_trace_writer_limit(struct muster_trace_writer *t, uint64_t bytes);
/* Write everything so far to the file, so that it survives a crash of this process. Returns 0 or
 * -errno. */
int muster_trace_writer_flush(struct muster_trace_writer *t);
/* Write the last line and close the file. end: null leaves the last line out, so the trace counts
 * as truncated. Returns 0, or -errno if any write has failed. */
int muster_trace_writer_close(struct muster_trace_writer *t, const struct muster_trace_end *end);

#endif
