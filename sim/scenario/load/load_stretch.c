/* SPDX-License-Identifier: Apache-2.0 */
/* See sim/stretch.h. */
#include "sim/stretch.h"

#include "sim/scenario/load/scenario_inside.h"

#define PAUSES_MIN  16 /* in a stretch */
#define STRETCH_MAX (86400 * MUSTER_SECOND)

const struct muster_field muster_stretch_fields[] = {
    FIELD("at", TIME, "where the time is inserted", INTO(muster_stretch, at), .required = true,
          .most = TIME_MAX, .example = "500ms"),
    FIELD("by", TIME, "how much", INTO(muster_stretch, by), .required = true, .least = 1,
          .most = STRETCH_MAX, .example = "15m"),
    {0},
};

static struct muster_stretch read_stretch(const struct muster_doc *section,
                                          struct muster_diagnostics *d)
{
    struct muster_stretch x = {0};
    (void)muster_fields_read(muster_stretch_fields, section, "a mapping such as {at: 5s, by: 15m}",
                             &x, d);
    return x;
}

struct muster_stretch muster_stretch_of(const struct muster_doc *root)
{
    const struct muster_doc *section = muster_field_value(root, "stretch");
    if (!section)
        return (struct muster_stretch){0};
    struct muster_diagnostics unheard = {0};
    return read_stretch(section, &unheard);
}

muster_time muster_stretch_apply(struct muster_stretch x, muster_time time)
{
    return time > x.at ? time + x.by : time;
}

muster_time muster_stretch_undo(struct muster_stretch x, muster_time time)
{
    return time - muster_time_min(muster_time_since(time, x.at), x.by);
}

muster_dur muster_stretch_pause(struct muster_stretch x, muster_time now, muster_dur usual)
{
    const muster_dur grown = muster_time_min(muster_time_since(now, x.at) / 2, x.by / PAUSES_MIN);
    const muster_dur left = muster_time_since(x.at + x.by, now);
    return muster_time_max(usual, muster_time_min(grown, left));
}

void load_stretch(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *section = muster_field_value(root, "stretch");
    if (!section)
        return;
    const struct muster_stretch x = read_stretch(section, l->d);
    if (x.at >= l->s->duration)
        COMPLAIN(l, section->key_mark, "'at' of 'stretch' must be before the end of 'duration'");
    l->s->duration = muster_stretch_apply(x, l->s->duration);
    l->s->fuzz.until = muster_stretch_apply(x, l->s->fuzz.until);
}
