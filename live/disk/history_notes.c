/* SPDX-License-Identifier: Apache-2.0 */
/* Turns notes into lines of the history. */
#include "live/disk/history_notes.h"

#include <stdio.h>
#include <string.h>

static void copy_text(char *to, size_t size, const char *text)
{
    snprintf(to, size, "%s", text ? text : "");
}

static const char *word_for(const struct muster_record *r, const char *argument, uint32_t i,
                            const struct muster_words *words)
{
    const char *found = muster_word_of(r, argument, r->arg[i], words);
    return found ? found : "";
}

static void put_reason(struct muster_live_history_line *line, const struct muster_record *r)
{
    size_t size = r->data.size < sizeof line->reason - 1 ? r->data.size : sizeof line->reason - 1;
    if (size > 0)
        memcpy(line->reason, r->data.at, size);
    line->reason[size] = 0;
}

static void fill_started(struct muster_live_history_line *line, const struct muster_record *r,
                         const struct muster_words *words)
{
    copy_text(line->kind, sizeof line->kind, "started");
    line->intent = r->arg[0];
    line->epoch = r->arg[1];
    copy_text(line->action, sizeof line->action, word_for(r, "action", 2, words));
    copy_text(line->subject, sizeof line->subject, word_for(r, "subject", 3, words));
    line->attempts = 1;
    line->began_ns = r->time;
}

static void fill_skipped(struct muster_live_history_line *line, const struct muster_record *r,
                         const struct muster_words *words)
{
    copy_text(line->kind, sizeof line->kind, "skipped");
    copy_text(line->result, sizeof line->result, word_for(r, "result", 0, words));
    copy_text(line->action, sizeof line->action, word_for(r, "action", 1, words));
    line->began_ns = r->time;
    line->ended_ns = r->arg[2];
    copy_text(line->subject, sizeof line->subject, word_for(r, "subject", 3, words));
}

static void fill_leadership(struct muster_live_history_line *line, const struct muster_record *r,
                            const struct muster_words *words, const char *what)
{
    copy_text(line->kind, sizeof line->kind, "leader");
    copy_text(line->result, sizeof line->result, what);
    line->epoch = r->arg[0];
    line->began_ns = r->time;
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_LOST)
        copy_text(line->reason, sizeof line->reason, word_for(r, "reason", 2, words));
}

static void fill_work(struct muster_live_history_line *line, const struct muster_record *r)
{
    copy_text(line->kind, sizeof line->kind, "work");
    copy_text(line->result, sizeof line->result, muster_result_text(r->work_ended.result));
    memcpy(line->subject, line->reason, sizeof line->subject - 1); /* the note's text is the ID */
    line->reason[0] = 0;
    line->attempts = r->work_ended.number;
    line->began_ns = r->time;
}

/* The note's text stays whole in `reason`, since a refused name may be of any length. */
static void fill_command(struct muster_live_history_line *line, const struct muster_record *r,
                         const char *outcome)
{
    const size_t name = strcspn(line->reason, " :");
    copy_text(line->kind, sizeof line->kind, "command");
    copy_text(line->result, sizeof line->result, outcome);
    if (name < sizeof line->action)
        memcpy(line->action, line->reason, name);
    line->began_ns = r->time;
}

bool muster_live_history_note_line(const struct muster_record *r, const struct muster_words *words,
                                   uint64_t wall, struct muster_live_history_line *line)
{
    memset(line, 0, sizeof *line);
    line->wall = wall;
    put_reason(line, r);
    switch (r->kind) {
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED:
        fill_started(line, r, words);
        return true;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_SKIPPED:
        fill_skipped(line, r, words);
        return true;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED:
        fill_leadership(line, r, words, "elected");
        return true;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_LOST:
        fill_leadership(line, r, words, "lost");
        return true;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_FALLBACK:
        copy_text(line->kind, sizeof line->kind, "mode");
        copy_text(line->result, sizeof line->result, word_for(r, "mode", 0, words));
        line->began_ns = r->time;
        return true;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_WORK_ENDED:
        fill_work(line, r);
        return !r->work_ended.restated;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_POLICY_STORED:
        fill_command(line, r, "applied");
        return true;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_POLICY_REFUSED:
        fill_command(line, r, "refused");
        return true;
    case MUSTER_EVENT_NOTE + MUSTER_NOTE_POLICY_UNCONFIRMED:
        fill_command(line, r, "unknown");
        return true;
    default:
        return false;
    }
}
