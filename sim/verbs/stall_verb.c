/* SPDX-License-Identifier: Apache-2.0 */
/* `stall`: delays threads of an unmodified program. The host does the work. */
#include "sim/verbs/verb_helpers.h"

#include "sim/world/timeline/stall_places.h"

#define COUNT_MAX 1000000

/* In the order of enum muster_supervisor_call. */
static const char *const calls[] = {"any",  "send",   "receive", "read",   "write",
                                    "sync", "create", "rename",  "remove", NULL};
#define FIRST_FILE_CALL 3

static const char *const points[] = {"before", "after", NULL};

static const struct muster_field stall_fields[] = {
    FIELD("by", TIME,
          "the delay; with `for`, of one matching call at a time; with `places`, the longest",
          INTO(muster_entry, stall.by), .least = 1, .otherwise = "until `for` ends",
          .example = "100ms"),
    FIELD("call", WORD,
          "the kind of system call; `send` and `receive` are for sockets, `sync` is "
          "`fsync` or `fdatasync`, `read` omits `pread`",
          INTO(muster_entry, stall.call), .words = calls),
    FIELD("point", WORD, "whether the thread waits before the call, or after it has succeeded",
          INTO(muster_entry, stall.point), .words = points),
    FIELD("file", TEXT, "a glob for the file of the call, as for `path`", .otherwise = "any"),
    FIELD("place", TEXT, "instead of a call: FILE:LINE, or a place that a finding names",
          .example = "util.go:103"),
    FIELD("place", TEXT, "several places, each with its own stall", .form = MUSTER_FIELD_LIST),
    FIELD("pass", NUMBER, "which execution of `place` stalls", INTO(muster_entry, stall.pass),
          .usual = 1, .least = 1, .most = COUNT_MAX),
    FIELD("places", TEXT,
          "instead of a call: about so many places per executable, library or 1024 "
          "Python lines, or `random`",
          .pattern = "[0-9]+|random"),
    FIELD("draw", NUMBER, "the seed of that sample", INTO(muster_entry, stall.draw),
          .most = UINT32_MAX - 1, .otherwise = "derived from the run's"),
    {0},
};

static const char *read_name(struct loader *l, const struct muster_doc *place)
{
    struct muster_stall_name name;
    if (place->text && !strchr(place->text, '\n') && muster_stall_name_parse(place->text, &name))
        return place->text;
    COMPLAIN(l, place->mark, "'place' is FILE:LINE or FUNCTION+N, such as util.go:103");
    return "";
}

static const char *read_names(struct loader *l, const struct muster_doc *place)
{
    size_t size = 1;
    if (place->kind != MUSTER_NODE_SEQUENCE || !place->first)
        return read_name(l, place);
    for (const struct muster_doc *one = place->first; one; one = one->next)
        size += (one->text ? strlen(one->text) : 0) + 1;
    char *names = muster_memory_take(&l->memory, size);
    struct muster_text t = muster_text_in(names, size);
    for (const struct muster_doc *one = place->first; one; one = one->next) {
        muster_text_add(&t, read_name(l, one));
        muster_text_add(&t, "\n");
    }
    return names;
}

static void read_places(struct loader *l, const struct muster_doc *node, struct muster_entry *e)
{
    const struct muster_doc *place = muster_doc_get(node, "place");
    const struct muster_doc *places = muster_doc_get(node, "places");
    uint64_t count = MUSTER_ANY;
    if (!!place + !!places + !!muster_field_value(node, "call") > 1)
        COMPLAIN(l, node->mark, "'stall' takes only one of 'call', 'place' and 'places'");
    if (places && (!places->text ||
                   (strcmp(places->text, "random") != 0 &&
                    (muster_text_parse_u64(muster_text_bytes(places->text), &count) != 0 ||
                     count == 0 || count > COUNT_MAX))))
        COMPLAIN(l, places->mark, "'places' is 'random', or a number from 1 to %d", COUNT_MAX);
    if (!place && muster_field_value(node, "pass"))
        COMPLAIN(l, node->mark, "'pass' needs 'place'");
    if (!places && muster_field_value(node, "draw"))
        COMPLAIN(l, node->mark, "'draw' needs 'places'");
    e->stall.place = place ? read_names(l, place) : NULL;
    e->stall.places = places ? (uint32_t)count : 0;
}

static uint32_t read_stall(struct loader *l, const struct muster_doc *node,
                           const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_doc *file = muster_doc_get(node, "file");
    if (!muster_host_of(l->s)->stall)
        COMPLAIN(l, value->key_mark, "'stall' needs 'process: command' in virtual time");
    e->stall.pass = 1;
    e->stall.draw = MUSTER_ANY;
    muster_fields_load(stall_fields, node, e, l->d);
    read_places(l, node, e);
    if (!muster_field_value(node, "by") && !muster_field_value(node, "for"))
        COMPLAIN(l, node->mark, "'stall' needs 'by' or 'for', such as by: 100ms");
    if (e->stall.point != 0 && e->stall.call == 0)
        COMPLAIN(l, node->mark, "'point: after' needs 'call', such as call: read");
    if (file && (file->kind != MUSTER_NODE_SCALAR || muster_doc_is_null(file) || !file->text[0]))
        COMPLAIN(l, file->key_mark, "'file' needs one value; leave it out to match any");
    else if (file && e->stall.call < FIRST_FILE_CALL)
        COMPLAIN(l, file->key_mark, "'file' needs a 'call' on files, such as call: write");
    e->stall.file = file ? file->text : NULL;
    return read_subjects(l, node, value, e);
}

static uint32_t watch_calls(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    assert(w->outside && w->host->stall);
    w->host->stall(w->outside, p, e);
    return p;
}

static const char *why_idle(const struct muster_scenario *, const struct muster_entry *e)
{
    if (e->stall.place)
        return "no thread reached this place that often";
    return e->stall.places ? "no thread was stalled at a place in the code"
                           : "no thread made such a system call";
}

const struct muster_timeline_verb muster_verb_stall = {
    .field = FIELD("stall", WHO,
                   "delays a program's threads at system calls, or in compiled or Python code"),
    .fields = stall_fields,
    .read = read_stall,
    .fault = MUSTER_FAULT_STALL,
    .act = watch_calls,
    .idle_of = why_idle,
};
