/* SPDX-License-Identifier: Apache-2.0 */
/* See program_obstacles.h. */
#include "tools/muster/results/program_obstacles.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/memory_format.h"
#include "config/yaml/timestamp.h"
#include "sim/document/document_parts.h"
#include "sim/hosts/command/command_process.h"
#include "sim/scenario/start_date.h"
#include "trace/clue_topics.h"

#include <ctype.h>
#include <sys/wait.h>

/* What a line says about a certificate. Many clients do not print why they reject one. */
enum { REJECTED = 1, EARLY = 2 };

/* Only letters count, so that this also finds CERT_NOT_YET_VALID and NotValidYet. */
static unsigned certificate_errors(struct muster_bytes line)
{
    static const struct {
        const char *letters;
        unsigned error;
    } phrases[] = {{"notyetvalid", EARLY},
                   {"notvalidyet", EARLY},
                   {"notyetactivated", EARLY},
                   {"validitycheckfailed", EARLY},
                   {"validitystartsinthefuture", EARLY},
                   {"certificateverifyfailed", REJECTED},
                   {"certificateverificationfailed", REJECTED},
                   {"badcertificate", REJECTED},
                   {"certificateexpired", REJECTED},
                   {"certexpired", REJECTED},
                   {"nottimevalid", REJECTED}};
    unsigned errors = 0;
    char letters[4096];
    size_t count = 0;
    for (size_t i = 0; i < line.size && count + 1 < sizeof letters; i++)
        if (isalpha(line.at[i]))
            letters[count++] = (char)tolower(line.at[i]);
    letters[count] = 0;
    for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++)
        if (strstr(letters, phrases[i].letters))
            errors |= phrases[i].error;
    return errors;
}

/* Each attempt of a retried command records the node's list again. */
static bool is_new(struct muster_doc *seen, const struct muster_record *r, struct muster_memory *m)
{
    const char *key = muster_tool_format(m, "%u %.*s", (unsigned)r->process, (int)r->data.size,
                                         (const char *)r->data.at);
    if (muster_doc_get(seen, key))
        return false;
    muster_doc_append_text(seen, key, "", m);
    return true;
}

static bool runs_programs(const struct muster_trace *t)
{
    return t->text && strcmp(t->process, muster_process_command.name) == 0;
}

/* Most programs probe for something that is missing, and do without it. */
static bool has_failed_to_start(const struct muster_trace *t)
{
    const struct muster_evidence *e = &t->evidence;
    const struct muster_record *r;
    if (e->reason == MUSTER_REASON_CANNOT_RUN ||
        (e->has_status && WIFEXITED(e->status) && WEXITSTATUS(e->status) / 2 == 127 / 2))
        return true; /* a shell exits with 126 or 127 if it cannot execute a program */
    for (size_t i = 0; e->reason == MUSTER_REASON_EXITED && (r = muster_trace_at(t, i)); i++)
        if (r->kind == MUSTER_EVENT_FIRED)
            return false;
    return e->reason == MUSTER_REASON_EXITED || e->reason == MUSTER_REASON_CRASH_LOOP ||
           e->reason == MUSTER_REASON_NOT_READY;
}

void muster_program_obstacles_print(FILE *out, const struct muster_trace *t)
{
    const struct muster_record *r;
    struct muster_memory m = {0};
    uint32_t node = UINT32_MAX;
    if (!runs_programs(t) || !has_failed_to_start(t))
        return;
    struct muster_doc *seen = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    for (size_t i = 0; (r = muster_trace_at(t, i)); i++) {
        if (r->kind != MUSTER_EVENT_OBSTACLE || r->process >= t->name_count || r->data.size == 0 ||
            muster_record_is_clue(r, MUSTER_CLUE) || !is_new(seen, r, &m))
            continue;
        if (r->process != node)
            muster_inert_printf(out, "\n    The last refused calls and missing files of %s:\n",
                                t->names[r->process]);
        node = r->process;
        muster_inert_printf(out, "      %.*s\n", (int)r->data.size, (const char *)r->data.at);
    }
    muster_memory_free(&m);
}

void muster_certificate_hint_print(FILE *out, const struct muster_trace *t, uint64_t date)
{
    const struct muster_record *r;
    char start[MUSTER_TIMESTAMP_SIZE];
    if (!runs_programs(t))
        return;
    unsigned errors = certificate_errors(muster_text_bytes(t->evidence.quote));
    for (size_t i = 0; (r = muster_trace_at(t, i)); i++)
        if (r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_PRINTED)
            errors |= certificate_errors(r->data);
    muster_timestamp_format(date / MUSTER_SECOND, start);
    if ((errors & EARLY) || (errors && date == MUSTER_DEFAULT_DATE))
        fprintf(out,
                "    A certificate %s valid yet. The clock starts at %s; to start\n"
                "    today, write `clocks: {date: now}`, in a finding too.\n",
                (errors & EARLY) ? "is not" : "may not be", start);
}
