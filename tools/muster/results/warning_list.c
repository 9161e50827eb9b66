/* SPDX-License-Identifier: Apache-2.0 */
/* The warnings of a scenario: see warning_list.h. */
#include "tools/muster/results/warning_list.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void muster_warnings_put(struct muster_warnings *w, struct muster_mark mark, const char *text,
                         const char *entry)
{
    struct muster_report_warning *larger = realloc(w->at, (w->count + 1) * sizeof *larger);
    if (!larger)
        return;
    w->at = larger;
    struct muster_report_warning *one = &w->at[w->count];
    *one = (struct muster_report_warning){.file = strdup(mark.source ? mark.source->path : ""),
                                          .line = mark.line,
                                          .column = mark.column,
                                          .text = strdup(text),
                                          .entry = entry ? strdup(entry) : NULL};
    w->count++; /* without a text it is freed like the others, and not shown */
    if (!one->file || !one->text || (entry && !one->entry))
        w->count--;
}

void muster_warnings_add(struct muster_warnings *w, const struct muster_diagnostics *d)
{
    for (uint32_t i = 0; i < d->count; i++)
        if (d->at[i].severity == MUSTER_SEVERITY_WARNING)
            muster_warnings_put(w, d->at[i].mark, d->at[i].text, NULL);
}

bool muster_warnings_know(const struct muster_warnings *w, struct muster_mark mark,
                          const char *text)
{
    const char *file = mark.source ? mark.source->path : "";
    for (uint32_t i = 0; i < w->count; i++) {
        const struct muster_report_warning *one = &w->at[i];
        if (one->line == mark.line && one->column == mark.column && strcmp(one->file, file) == 0 &&
            (!text || strcmp(one->text, text) == 0))
            return true;
    }
    return false;
}

void muster_warnings_drop_repeats(struct muster_diagnostics *d, struct muster_warnings *said)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < d->count; i++) {
        const struct muster_diagnostic *one = &d->at[i];
        const bool is_warning = one->severity == MUSTER_SEVERITY_WARNING;
        char *path = one->mark.source ? realpath(one->mark.source->path, NULL) : NULL;
        const struct muster_source file = {.path = path};
        struct muster_mark mark = one->mark;
        mark.source = path ? &file : mark.source; /* scenarios may reach it by different paths */
        const bool is_repeat = muster_warnings_know(said, mark, one->text) &&
                               (is_warning || (d->errors == 0 && mark.source));
        if (!is_repeat) {
            muster_warnings_put(said, mark, one->text, NULL);
            d->at[kept++] = *one;
        }
        d->warnings -= is_repeat && is_warning;
        free(path);
    }
    d->count = kept;
}

json_t *muster_warnings_json(const struct muster_warnings *list)
{
    json_t *array = json_array();
    for (uint32_t i = 0; i < list->count; i++) {
        json_t *warning = muster_json_put(array, NULL, json_object());
        muster_json_put_text(warning, "text", list->at[i].text);
        muster_json_put_text(warning, "file", list->at[i].file);
        muster_json_put_integer(warning, "line", list->at[i].line);
    }
    return array;
}

void muster_warnings_free(struct muster_warnings *w)
{
    for (uint32_t i = 0; i < w->count; i++) {
        free(w->at[i].file);
        free(w->at[i].text);
        free(w->at[i].entry);
    }
    free(w->at);
    *w = (struct muster_warnings){NULL, 0};
}

void muster_warnings_fail(const struct muster_warnings *w, struct muster_run_result *result)
{
    char text[400];
    const struct muster_report_warning *first = &w->at[0];
    snprintf(text, sizeof text, "%" PRIu32 " %s: %s%s%s", w->count,
             w->count == 1 ? "warning" : "warnings, the first", first->text,
             first->entry ? "\n" : "", first->entry ? first->entry : "");
    muster_run_result_fail(result, MUSTER_CAUSE_UNMET, "strict", text);
    snprintf(result->file, sizeof result->file, "%s", first->file);
    result->line = first->line;
    result->column = first->column;
}
