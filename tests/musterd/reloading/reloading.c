/* SPDX-License-Identifier: Apache-2.0 */
/* Members that reload at random in the simulator, by the rules and the steps of the daemon.
 *
 * The config of the process `reloading` is a list of members' configs under `one_of`. Each member
 * starts with one of them, and every few seconds goes on with another. So members differ all the
 * time, and a reload meets every state of a lease. */
#include "config/node/reload_rules.h"
#include "core/node/reconfigure.h"
#include "core/random.h"
#include "sim/process.h"

#include <assert.h>
#include <string.h>

#define CONFIGS_MAX 4
#define PAUSE_MAX   (20 * MUSTER_SECOND) /* between two reloads */
#define STATE_MAX   (1 << 17)

struct choices {
    struct muster_node_config at[CONFIGS_MAX];
    uint32_t count;
};

struct member {
    const struct choices *choices;
    const struct muster_place *place;
    struct muster_random random;
    struct muster_config running;
    const struct muster_config *wanted; /* null: `running` has all of the newest config */
    muster_time reload_at;
    _Alignas(16) unsigned char node[];
};

static int load(void *config, const struct muster_doc *mapping, struct muster_diagnostics *d)
{
    struct choices *c = config;
    const struct muster_doc *list = muster_doc_get(mapping, "one_of");
    const uint32_t errors = d->errors;
    if (!list || list->children == 0 || list->children > CONFIGS_MAX)
        return muster_refuse(d, (struct muster_mark){0}, "'one_of' needs one to four configs");
    for (const struct muster_doc *one = list->first; one; one = one->next)
        if (muster_node_config_load(&c->at[c->count++], one, NULL, d) == 0)
            (void)muster_reload_check(&c->at[c->count - 1].core, &c->at[0].core, 3, d);
    return d->errors == errors ? 0 : MUSTER_E_INVALID;
}

static size_t size(const void *config, const struct muster_place *place)
{
    const struct choices *c = config;
    return sizeof(struct member) + muster_node_size(&c->at[0].core, place, NULL);
}

static void init(void *self, const void *config, const struct muster_place *place)
{
    struct member *m = self;
    m->choices = config;
    m->place = place;
}

static void choose(struct member *m, muster_time now)
{
    m->wanted = &m->choices->at[muster_random_next(&m->random) % m->choices->count].core;
    m->reload_at = now + muster_random_next(&m->random) % PAUSE_MAX;
}

static void create_node(struct member *m)
{
    memset(m->node, 0, muster_node_size(&m->running, m->place, NULL));
    muster_node_init((struct muster_node *)m->node, &m->running, m->place, NULL);
}

static void reload(struct member *m)
{
    static char state[STATE_MAX];
    char wrong[64];
    struct muster_node *node = (struct muster_node *)m->node;
    const struct muster_config before = m->running;
    struct muster_text t = muster_text_in(state, sizeof state);
    muster_node_write_state(node, &t);
    m->running = *m->wanted;
    if (!muster_node_has_lease(node) || !muster_reload_keep_lease_times(&m->running, &before))
        m->wanted = NULL;
    create_node(m);
    const char *unread = muster_node_read_state(node, muster_text_written(&t), wrong, sizeof wrong);
    assert(!unread);
    muster_node_adapt(node, &before);
}

static void handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct member *m = self;
    struct muster_node *node = (struct muster_node *)m->node;
    if (in->kind == MUSTER_IN_START) {
        m->random.state = ~in->start.seed;
        choose(m, in->now);
        m->running = *m->wanted;
        m->wanted = NULL;
        create_node(m);
    } else if (in->now >= m->reload_at) {
        choose(m, in->now);
        reload(m);
    } else if (m->wanted && !muster_node_has_lease(node)) {
        reload(m);
    }
    muster_node_handle(node, in, out);
}

static muster_time deadline(const void *self)
{
    const struct member *m = self;
    return muster_node_deadline((const struct muster_node *)m->node);
}

int main(int argc, char **argv)
{
    static const struct muster_process reloading = {
        .name = "reloading",
        .summary = "a member of a muster cluster that reloads its config at random",
        .config_size = sizeof(struct choices),
        .config_load = load,
        .size = size,
        .init = init,
        .handle = handle,
        .deadline = deadline,
        .start_flags = MUSTER_START_RULES,
    };
    static const struct muster_process *const processes[] = {&reloading, NULL};
    static const struct muster_property *const properties[] = {NULL};
    static const struct muster_registry registry = {processes, properties};
    return muster_main(argc, argv, &registry);
}
