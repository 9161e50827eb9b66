/* SPDX-License-Identifier: Apache-2.0 */
/* See start_date.h. */
#include "sim/scenario/start_date.h"

#include "config/yaml/fields.h"
#include "config/yaml/timestamp.h"
#include "sim/document/document_parts.h"
#include "sim/hosts.h"
#include "sim/scenario/certificate_dates.h"

#include <string.h>

#define DATE_SOURCE "--date"
#define OR_LATER    " or later"
#define DAY         UINT64_C(86400) /* seconds */

const struct muster_doc *muster_date_of(const struct muster_doc *root)
{
    const struct muster_doc *date = muster_field_value(muster_doc_get(root, "clocks"), "date");
    return date && date->kind == MUSTER_NODE_SCALAR ? date : NULL;
}

static bool is_now(const struct muster_doc *date)
{
    return date && strcmp(date->text, "now") == 0;
}

static bool may_be_later(const char *text)
{
    const char *suffix = strstr(text, OR_LATER);
    return suffix && strcmp(suffix, OR_LATER) == 0;
}

static bool parse(const char *text, uint64_t *ret_seconds)
{
    char stamp[2 * MUSTER_TIMESTAMP_SIZE] = "";
    const size_t size = strlen(text) - (may_be_later(text) ? strlen(OR_LATER) : 0);
    return size < sizeof stamp && muster_timestamp_parse(memcpy(stamp, text, size), ret_seconds);
}

static const struct muster_doc *with_earliest_date(const struct muster_doc *root, const char *stamp,
                                                   struct muster_memory *m)
{
    const struct muster_doc *old = muster_date_of(root), *clocks = muster_doc_get(root, "clocks");
    struct muster_doc date = old ? *old : *muster_doc_scalar("", true, m);
    date.mark = old ? old->mark : root->mark;
    date.text = muster_text_joined(stamp, OR_LATER, m);
    date.quoted = true;
    if (clocks && !muster_doc_is_null(clocks) && !old &&
        (clocks->kind != MUSTER_NODE_MAPPING || muster_field_value(clocks, "date")))
        return root; /* it is wrong, or a node has that name */
    clocks = muster_doc_with(muster_field_value(root, "clocks"), "date", &date, m);
    return muster_doc_with(root, "clocks", clocks, m);
}

/* Whole days keep the time of day, and a margin lets clocks be set back. */
static uint64_t make_valid(uint64_t date, struct muster_validity v)
{
    if (v.from <= date)
        return date;
    if (v.until - v.from < 4 * DAY)
        return v.from + (v.until - v.from) / 4;
    return date + ((v.from - date - 1) / DAY + 2) * DAY;
}

/* Returns `date` or a later one. */
static uint64_t suit_certificates(const struct muster_doc *root, uint64_t date, uint64_t now)
{
    struct muster_memory m = {0};
    struct muster_validity newest = {0};
    const struct muster_host *host = muster_host_named("command");
    if (muster_doc_runs_programs(root) && host->pin_paths)
        muster_certificates_find(&newest, host->pin_paths(root, &m), now + DAY);
    muster_memory_free(&m);
    return make_valid(date, newest);
}

const struct muster_doc *muster_date_pin(const struct muster_doc *root,
                                         struct muster_sources *sources, struct muster_memory *m)
{
    const struct muster_doc *given = muster_date_of(root);
    const struct muster_source *pinned = sources->first;
    uint64_t date = MUSTER_DEFAULT_DATE / MUSTER_SECOND, now = 0;
    char stamp[MUSTER_TIMESTAMP_SIZE];
    if (given && !is_now(given) && !(may_be_later(given->text) && parse(given->text, &date)))
        return root;
    while (pinned && strcmp(pinned->path, DATE_SOURCE) != 0)
        pinned = pinned->next;
    if (pinned)
        return with_earliest_date(root, pinned->text, m);
    if (sources->sealed && !is_now(given))
        return root;
    muster_timestamp_now(stamp);
    (void)muster_timestamp_parse(stamp, &now);
    const uint64_t chosen = is_now(given) ? now : suit_certificates(root, date, now);
    if (chosen == date && !is_now(given))
        return root;
    muster_timestamp_format(chosen, stamp);
    (void)muster_source_add(sources, DATE_SOURCE, stamp, strlen(stamp));
    return with_earliest_date(root, stamp, m);
}

const struct muster_doc *muster_date_migrate(const struct muster_doc *finding,
                                             const struct muster_doc *base, struct muster_memory *m)
{
    const struct muster_doc *own = muster_date_of(finding);
    const bool was_now = is_now(muster_date_of(base)) && own && !may_be_later(own->text);
    return was_now && parse(own->text, &(uint64_t){0}) ? with_earliest_date(finding, own->text, m)
                                                       : finding;
}

uint64_t muster_date_load(const struct muster_doc *root, struct muster_diagnostics *d)
{
    const struct muster_doc *date = muster_date_of(root);
    uint64_t seconds;
    if (date && parse(date->text, &seconds))
        return seconds * MUSTER_SECOND;
    if (date)
        muster_refuse(d, date->mark,
                      "'%.60s' is not a date from 1980 to 2199; write now, 2030-06-01 or "
                      "2030-06-01T12:00:00Z",
                      date->text);
    return MUSTER_DEFAULT_DATE;
}

bool muster_date_is_explicit(const struct muster_scenario *s)
{
    return muster_date_of(s->root) && !may_be_later(muster_date_of(s->root)->text);
}
