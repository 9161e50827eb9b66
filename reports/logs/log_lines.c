/* SPDX-License-Identifier: Apache-2.0 */
/* See log_lines.h. */
#include "reports/logs/log_lines.h"

#include "config/yaml/inert_text.h"
#include "sim/hosts/lua/script.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static_assert((int)MUSTER_SCRIPT_PRINTED == (int)MUSTER_SERVICE_PRINTED, "both are log lines");

bool muster_process_has_logs(const char *name)
{
    return strcmp(name, "command") == 0 || strcmp(name, "lua") == 0;
}

bool muster_log_is_traffic(const struct muster_trace *t, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_NET_SENT) /* the built-in Redis and DNS have their own records */
        return r->net_sent.peer < t->members;
    return (muster_event_is_net(r->kind) && r->kind != MUSTER_EVENT_NET_RECEIVED) ||
           r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST || r->kind == MUSTER_IN_REPLY ||
           r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND || r->kind == MUSTER_EVENT_DNS_LOOKUP;
}

bool muster_log_is_file_operation(const struct muster_record *r)
{
    return muster_event_is_file(r->kind) || r->kind == MUSTER_EVENT_DISK_REFUSED;
}

bool muster_log_is_landmark(const struct muster_trace *t, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_CRASH && r->cause > 0 && r->cause <= t->count)
        return muster_trace_at(t, r->cause - 1)->kind != MUSTER_EVENT_FIRED;
    return r->kind == MUSTER_EVENT_FIRED || r->kind == MUSTER_EVENT_ENDED ||
           r->kind == MUSTER_EVENT_CRASH ||
           r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED ||
           r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_LOST;
}

bool muster_log_is_decision(const struct muster_story *s, size_t index)
{
    struct muster_told told;
    const uint16_t kind = muster_trace_at(s->trace, index)->kind;
    if (kind < MUSTER_EVENT_NOTE || muster_story_weight(kind) < MUSTER_NOTABLE ||
        muster_process_has_logs(s->trace->process))
        return false;
    muster_story_told(s, index, &told);
    return told.weight >= MUSTER_NOTABLE;
}

void muster_log_print_time(FILE *out, muster_time time)
{
    fprintf(out, "%5" PRIu64 ".%03" PRIu64 " s  ", time / MUSTER_SECOND,
            time / MUSTER_MILLISECOND % 1000);
}

static void print_output(FILE *out, const char *node, char mark, struct muster_bytes line)
{
    const size_t size = sizeof "\\x00" * (line.size + 1);
    struct muster_text text = muster_text_in(muster_memory_need(size), size);
    for (size_t i = 0; i < line.size; i++) {
        if (line.at[i] == 0 || line.at[i] == '\n')
            muster_text_add(&text, line.at[i] ? "\\x0a" : "\\x00");
        else
            muster_text_add_bytes(&text, (struct muster_bytes){line.at + i, 1});
    }
    muster_inert_printf(out, "%s %c %s", node, mark, text.at);
    free(text.at);
}

void muster_log_print(FILE *out, const struct muster_story *s, size_t index)
{
    const struct muster_trace *t = s->trace;
    const struct muster_record *r = muster_trace_at(t, index);
    struct muster_told told;
    muster_log_print_time(out, r->time);
    if (r->kind == MUSTER_LOG_LINE && r->process < t->name_count) {
        print_output(out, t->names[r->process],
                     muster_line_is_unusual(s->baseline, t, r) ? '!' : '|', r->data);
        return;
    }
    const bool is_detail = muster_log_is_traffic(t, r) || muster_log_is_file_operation(r) ||
                           muster_event_is_activity(r->kind) ||
                           (r->kind >= MUSTER_EVENT_NOTE && !muster_log_is_landmark(t, r));
    muster_story_told(s, index, &told);
    muster_inert_printf(out, "%s %s", is_detail ? "  " : "--", told.words);
}

void muster_log_stream(FILE *out, const struct muster_world *w, const struct muster_record *r)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    const bool is_fault = r->kind == MUSTER_EVENT_FIRED || r->kind == MUSTER_EVENT_ENDED;
    if (is_fault ? r->fired.entry >= s->entry_count : r->kind != MUSTER_LOG_LINE)
        return;
    muster_log_print_time(out, r->time);
    if (is_fault)
        muster_inert_printf(out, "-- %s%s", r->kind == MUSTER_EVENT_ENDED ? "ended: " : "",
                            s->timeline[r->fired.entry].whole_text);
    else
        print_output(out, muster_world_name(w, r->process), '|', r->data);
    fputc('\n', out);
    fflush(out);
}
