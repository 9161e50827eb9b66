/* SPDX-License-Identifier: Apache-2.0 */
/* The histories of several members as one: see merged_history.h. */
#include "tools/musterctl/merged_history.h"

#include "live/port_memory.h"
#include "tools/musterctl/terminal_text.h"

#include <string.h>

/* A member may be listed under two addresses. */
static bool is_asked(const struct ctl_survey *s, const struct ctl_exchange *x)
{
    if (s->arguments->options[OPTION_MEMBER])
        return x == s->chosen;
    return x->status == 200 && ctl_survey_status_of(s, ctl_text(x->answer, "member")) == x->answer;
}

static json_t *rows_of(const struct ctl_exchange *x)
{
    return json_object_get(x->answer, "history");
}

static const char *next_time(const struct ctl_exchange *x)
{
    return ctl_text(json_array_get(rows_of(x), 0), "time");
}

/* Take the newest of the members' first rows, so that each member's own order stays even if its
 * clock was set back. Times are ISO 8601 in UTC, and sort as text. False: no row is left. */
static bool move_newest_row(const struct ctl_exchange *all, size_t count, json_t *merged)
{
    const struct ctl_exchange *newest = NULL;
    for (const struct ctl_exchange *x = all; x < all + count; x++)
        if (json_array_size(rows_of(x)) > 0 &&
            (!newest || strcmp(next_time(x), next_time(newest)) > 0))
            newest = x;
    if (!newest)
        return false;
    json_t *row = json_array_get(rows_of(newest), 0);
    (void)json_object_set(row, "member", json_object_get(newest->answer, "member"));
    (void)json_array_append(merged, row);
    (void)json_array_remove(rows_of(newest), 0);
    return true;
}

json_t *ctl_merge_histories(const struct ctl_survey *s, const char *path, size_t limit,
                            enum ctl_exit *ret_code)
{
    struct ctl_exchange *all = live_alloc(s->count * sizeof *all);
    json_t *members = live_need(json_array()), *rows = live_need(json_array());
    size_t count = 0;
    for (const struct ctl_exchange *x = s->statuses; x < s->statuses + s->count; x++)
        if (is_asked(s, x))
            all[count++] = *x;
    ctl_send(&(struct ctl_request){path, NULL, s->token.text, CTL_TIMEOUT_S}, all, count);
    *ret_code = CTL_OK;
    for (size_t i = 0; i < count && *ret_code != CTL_USAGE; i++) { /* all would refuse alike */
        const enum ctl_exit code = ctl_report_trouble(&all[i]);
        if (code == CTL_OK)
            (void)json_array_append_new(members, json_string(ctl_text(all[i].answer, "member")));
        *ret_code = *ret_code == CTL_OK ? code : *ret_code;
    }
    while (json_array_size(rows) < limit && move_newest_row(all, count, rows))
        continue;
    json_t *answer = json_pack("{ss so so}", "member", ctl_text(s->chosen->answer, "member"),
                               "members", members, "history", rows);
    for (size_t i = 0; i < count; i++)
        json_decref(all[i].answer);
    free(all);
    if (json_array_size(members) > 0)
        return answer;
    json_decref(answer);
    return NULL;
}
