/* SPDX-License-Identifier: Apache-2.0 */
/* What a world is made of: links, clocks, store, disks. */
#include "sim/scenario/load/scenario_inside.h"
#include "sim/scenario/start_date.h"
#include "sim/world/machines/virtual_disk.h"

#include <inttypes.h>
#include <string.h>

#define LINKS_MAX   1024
#define LATENCY_MAX (3600 * MUSTER_SECOND)

static const struct muster_field tail_fields[] = {
    FIELD("share", SHARE, "fraction of packets with extra delay", INTO(muster_latency, tail_ppm),
          .required = true, .example = "1%"),
    FIELD("max", TIME, "maximum extra delay", INTO(muster_latency, tail_max), .required = true,
          .most = LATENCY_MAX, .example = "200ms"),
    {0},
};

#define LINK_FIELDS                                                                                \
    FIELD("latency", RANGE, "latency, sampled per packet", .otherwise = "1ms..5ms",                \
          .example = "1ms..5ms"),                                                                  \
        FIELD("tail", MAPPING, "packets that take longer", INTO(muster_link_config, latency),      \
              .fields = tail_fields, .example = "{share: 1%, max: 200ms}"),                        \
        FIELD("loss", SHARE, "fraction of datagrams, and of TCP packets between programs",         \
              INTO(muster_link_config, loss_ppm)),                                                 \
        FIELD("duplicate", SHARE, "fraction of datagrams, such as programs' UDP",                  \
              INTO(muster_link_config, duplicate_ppm)),                                            \
        FIELD("reorder", SHARE, "fraction of datagrams, such as programs' UDP",                    \
              INTO(muster_link_config, reorder_ppm)),                                              \
        FIELD("bandwidth", NUMBER, "bytes a second in each direction; packets queue",              \
              INTO(muster_link_config, bandwidth), .most = UINT64_C(1000000000000),                \
              .otherwise = "no limit")

const struct muster_field muster_link_fields[] = {LINK_FIELDS, {0}};

const struct muster_field muster_network_fields[] = {
    LINK_FIELDS,
    FIELD("datagram", MAPPING, "the same, only for links between nodes",
          .fields = muster_link_fields, .example = "{loss: 0.5%}"),
    FIELD("links", MAPPING, "the same, for one link named by its endpoints",
          .form = MUSTER_FIELD_BY_NAME, .fields = muster_link_fields,
          .example = "{n1-store: {latency: 80ms}}"),
    {0},
};

const struct muster_field muster_clock_fields[] = {
    FIELD("offset", TIME, "in virtual time: how far the lease clock is ahead",
          INTO(muster_clock_config, offset)),
    FIELD("drift", DRIFT, "drift of both clocks from true "
                          "time", INTO(muster_clock_config, drift_ppm),
          .example = "300ppm"),
    FIELD("wall_offset", STEP, "how far the wall clock is off",
          INTO(muster_clock_config, wall_offset), .example = "-2s"),
    {0},
};

static const char *const persistence[] = {"none", "everysec", "always", NULL};

const struct muster_field muster_store_fields[] = {
    FIELD("masters", NUMBER, "number of independent masters, as for Redlock",
          INTO(muster_scenario, store.masters), .usual = 1, .least = 1, .most = MUSTER_MASTERS_MAX),
    FIELD("replicas", NUMBER, "number of replicas", INTO(muster_scenario, store.replicas),
          .most = MUSTER_REPLICAS_MAX),
    FIELD("lag", TIME, "replication lag", INTO(muster_scenario, store.lag),
          .usual = 10 * MUSTER_MILLISECOND, .most = LATENCY_MAX),
    FIELD("persistence", WORD, "what survives a crash", INTO(muster_scenario, store.persistence),
          .words = persistence, .usual = MUSTER_PERSIST_ALWAYS),
    FIELD("clock_offset", STEP, "how far its clock is off",
          INTO(muster_scenario, store.clock_offset)),
    FIELD("drift", DRIFT, "clock drift", INTO(muster_scenario, store.drift_ppm)),
    {0},
};

#define FILE_KIB (MUSTER_DISK_FILE_MAX / 1024)

static const char *const disk_models[] = {"durable", "linux", "ext4", "xfs", "posix", NULL};

const struct muster_field muster_disk_fields[] = {
    FIELD("model", WORD,
          "what a power failure leaves of a program's files; `linux`: XFS for odd seeds, ext4 for "
          "even ones; `durable`: everything",
          INTO(muster_scenario, disk_model), .words = disk_models,
          .otherwise = "`linux`"),
    FIELD("sync", RANGE, "how long a sync takes; programs ignore it with `durable`",
          .otherwise = "1ms..3ms", .example = "1ms..3ms"),
    FIELD("tail", MAPPING, "syncs that take longer", INTO(muster_scenario, disk),
          .fields = tail_fields, .example = "{share: 1%, max: 200ms}"),
    FIELD("file_kib", NUMBER, "KiB that a model's file holds; a run that writes more stops",
          INTO(muster_scenario, file_kib), .usual = FILE_KIB, .least = FILE_KIB, .most = 4096),
    {0},
};

static void load_range(struct loader *l, const struct muster_doc *node,
                       struct muster_latency *latency)
{
    if (node)
        (void)load_times(l, node, LATENCY_MAX, &latency->min, &latency->max);
}

void load_link(struct loader *l, const struct muster_doc *mapping, struct muster_link_config *link)
{
    load_range(l, muster_field_value(mapping, "latency"), &link->latency);
    muster_fields_load(muster_link_fields, mapping, link, l->d);
}

/* "health" at one end of a link is the health source of the member at the other. */
static void pair_health(struct muster_endpoint_ref *source, const struct muster_endpoint_ref *other)
{
    if (source->kind == MUSTER_AT_HEALTH && source->index == MUSTER_ANY &&
        other->kind == MUSTER_AT_MEMBER)
        source->index = other->index;
}

static void complain_of_end(struct loader *l, const char *name, struct muster_mark mark, bool roles)
{
    const char *all[MUSTER_PROCESSES_MAX + MUSTER_TARGETS_MAX + 6];
    uint32_t n = 0;
    for (uint32_t i = 0; i < l->s->members; i++)
        all[n++] = l->s->names[i];
    for (uint32_t i = 0; i < l->s->target_count; i++)
        all[n++] = l->target_names[i];
    all[n++] = "store";
    all[n++] = "health";
    for (uint32_t i = 0; roles && i < 3; i++)
        all[n++] = (const char *const[]){"leader", "follower", "followers"}[i];
    all[n] = NULL;
    const struct muster_doc end = {.text = name, .mark = mark};
    complain_unknown(l, &end, "node or endpoint", all);
}

/* Whether a name stands for an end of a link; roles: also for one that the run has to find. */
static bool is_end(struct loader *l, const char *name, bool roles)
{
    struct muster_endpoint_ref end;
    struct muster_selector role;
    return find_endpoint(l, name, &end) || (roles && find_selector(l, name, &role));
}

/* Where the first end of "a-b" ends: names may have dashes of their own. Null when there is no
 * dash between two ends; the first such dash when no split gives two that are known. */
static const char *find_dash(struct loader *l, const char *name, bool roles)
{
    const char *first = NULL;
    for (const char *dash = strchr(name, '-'); dash; dash = strchr(dash + 1, '-')) {
        if (dash == name || !dash[1])
            continue;
        const char *a = muster_memory_copy(&l->memory, name, (size_t)(dash - name));
        if (is_end(l, a, roles) && is_end(l, dash + 1, roles))
            return dash;
        first = first ? first : dash;
    }
    return first;
}

bool load_link_ends(struct loader *l, const char *name, struct muster_mark mark, bool roles,
                    struct muster_link_rule *rule)
{
    const char *dash = find_dash(l, name, false);
    if (!dash) {
        COMPLAIN(l, mark, "'%.60s' is no link; write two ends, such as n1-store", name);
        return false;
    }
    const char *a = muster_memory_copy(&l->memory, name, (size_t)(dash - name)), *b = dash + 1;
    bool has_a = find_endpoint(l, a, &rule->a), has_b = find_endpoint(l, b, &rule->b);
    if (!has_a)
        complain_of_end(l, a, mark, roles);
    if (!has_b)
        complain_of_end(l, b, mark, roles);
    if (!has_a || !has_b)
        return false;
    pair_health(&rule->a, &rule->b);
    pair_health(&rule->b, &rule->a);
    bool vague = (rule->a.kind == MUSTER_AT_HEALTH && rule->a.index == MUSTER_ANY) ||
                 (rule->b.kind == MUSTER_AT_HEALTH && rule->b.index == MUSTER_ANY);
    if (vague || strcmp(a, b) == 0)
        COMPLAIN(l, mark, "'%.60s' is no link: %s", name,
                 vague ? "a health source talks only to its node" : "both ends are the same");
    return !vague && strcmp(a, b) != 0;
}

/* One end: what find_endpoint knows, else a role. */
static bool find_end(struct loader *l, const char *name, struct muster_selection *ret_end)
{
    *ret_end = new_selection(l, 1);
    ret_end->count = 1;
    ret_end->at[0].is_endpoint = find_endpoint(l, name, &ret_end->at[0].endpoint);
    return ret_end->at[0].is_endpoint || find_selector(l, name, &ret_end->at[0].selector);
}

const struct muster_selection *load_link_roles(struct loader *l, const char *name)
{
    const char *dash = find_dash(l, name, true);
    if (!dash)
        return NULL;
    struct muster_selection *ends = muster_memory_take(&l->memory, 2 * sizeof *ends);
    const char *a = muster_memory_copy(&l->memory, name, (size_t)(dash - name));
    bool known = find_end(l, a, &ends[0]) && find_end(l, dash + 1, &ends[1]);
    return known && !(ends[0].at[0].is_endpoint && ends[1].at[0].is_endpoint) ? ends : NULL;
}

static bool same_end(struct muster_endpoint_ref a, struct muster_endpoint_ref b)
{
    return a.kind == b.kind && a.index == b.index;
}

struct muster_link_config link_before(const struct muster_scenario *s,
                                      const struct muster_link_rule *rule)
{
    for (uint32_t i = s->link_count; i-- > 0;) {
        const struct muster_link_rule *known = &s->links[i];
        if ((same_end(known->a, rule->a) && same_end(known->b, rule->b)) ||
            (same_end(known->a, rule->b) && same_end(known->b, rule->a)))
            return known->link;
    }
    bool members = rule->a.kind == MUSTER_AT_MEMBER && rule->b.kind == MUSTER_AT_MEMBER;
    return members ? s->datagram : s->stream;
}

static void load_links(struct loader *l, const struct muster_doc *links)
{
    if (links->children > LINKS_MAX) {
        COMPLAIN(l, links->mark, "more than %d links", LINKS_MAX);
        return;
    }
    struct muster_link_rule *rules =
        muster_memory_take(&l->memory, (links->children + 1) * sizeof *rules);
    l->s->links = rules;
    for (const struct muster_doc *one = links->first; one; one = one->next) {
        struct muster_link_rule *rule = &rules[l->s->link_count];
        if (muster_doc_is_null(one))
            continue;
        bool good = load_link_ends(l, one->key, one->key_mark, false, rule);
        if (good)
            rule->link = link_before(l->s, rule);
        if (muster_fields_read(muster_link_fields, one, "a mapping such as {latency: 80ms}",
                               &rule->link, l->d))
            load_range(l, muster_field_value(one, "latency"), &rule->link.latency);
        l->s->link_count += good;
    }
}

/* False only if the nodes certainly send none. */
static bool may_send_datagrams(const struct loader *l)
{
    const struct muster_host *host = muster_host_of(l->s);
    if (!host->script_suffix)
        return host->capabilities & MUSTER_HOST_VIRTUAL_TIME &&
               l->s->process != muster_default_system->process;
    return sources_mention(l, "send");
}

void load_network(struct loader *l, const struct muster_doc *root)
{
    struct muster_scenario *s = l->s;
    s->stream.latency.min = s->datagram.latency.min = MUSTER_MILLISECOND;
    s->stream.latency.max = s->datagram.latency.max = 5 * MUSTER_MILLISECOND;
    const struct muster_doc *network =
        muster_field_part(muster_scenario_fields, root, "network", l->d);
    if (!network)
        return;
    load_link(l, network, &s->stream);
    s->datagram = s->stream;
    const struct muster_doc *datagram =
        muster_field_part(muster_network_fields, network, "datagram", l->d);
    if (datagram)
        load_link(l, datagram, &s->datagram);
    if ((s->datagram.loss_ppm || s->datagram.duplicate_ppm || s->datagram.reorder_ppm) &&
        !s->lenient && l->d->errors == 0 && !may_send_datagrams(l))
        muster_complain(l->d, MUSTER_SEVERITY_WARNING, network->key_mark,
                        "loss, duplicate and reorder have no effect: these nodes send no "
                        "datagrams; use 'partition' or 'reset' to disturb Redis connections");
    const struct muster_doc *links =
        muster_field_part(muster_network_fields, network, "links", l->d);
    if (links)
        load_links(l, links);
}

void load_clocks(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *clocks =
        muster_field_part(muster_scenario_fields, root, "clocks", l->d);
    l->s->date = muster_date_load(root, l->d);
    for (const struct muster_doc *one = clocks ? clocks->first : NULL; one; one = one->next) {
        struct muster_clock_config unused;
        uint32_t member = 0;
        if (strcmp(one->key, "date") == 0 && one->kind == MUSTER_NODE_SCALAR)
            continue;
        bool good = load_member(l, one, one->key, &member);
        if (!muster_doc_is_null(one))
            muster_fields_read(muster_clock_fields, one, "a mapping such as {drift: 300ppm}",
                               good ? &l->s->clock[member] : &unused, l->d);
    }
}

void load_store(struct loader *l, const struct muster_doc *root)
{
    struct muster_scenario *s = l->s;
    muster_fields_default(muster_store_fields, s);
    const struct muster_doc *store = muster_field_part(muster_scenario_fields, root, "store", l->d);
    if (!store)
        return;
    muster_fields_load(muster_store_fields, store, s, l->d);
    if (s->store.masters > 1 &&
        (s->store.replicas > 0 || s->store.persistence == MUSTER_PERSIST_EVERYSEC))
        COMPLAIN(l, muster_field_value(store, "masters")->mark,
                 "several masters have no replicas, and 'persistence: none' or 'always'");
}

void load_disk(struct loader *l, const struct muster_doc *root)
{
    l->s->file_kib = FILE_KIB;
    l->s->disk.min = MUSTER_MILLISECOND;
    l->s->disk.max = 3 * MUSTER_MILLISECOND;
    const struct muster_doc *disk = muster_field_part(muster_scenario_fields, root, "disk", l->d);
    if (disk) {
        load_range(l, muster_field_value(disk, "sync"), &l->s->disk);
        muster_fields_load(muster_disk_fields, disk, l->s, l->d);
    }
    const struct muster_doc *model = muster_field_value(disk, "model");
    const bool has_files = l->d->errors == 0 && muster_host_of(l->s)->records_activity;
    if (model && !has_files && l->d->errors == 0)
        COMPLAIN(l, model->key_mark, "'model' needs 'process: command' in virtual time");
    if (!model && has_files && muster_host_of(l->s)->alter_disk)
        l->s->disk_model = MUSTER_MODEL_LINUX;
}
