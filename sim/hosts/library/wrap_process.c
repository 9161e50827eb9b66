/* SPDX-License-Identifier: Apache-2.0 */
/* Makes a process of a wrapped library: its table, its config, and the layout of its block. */
#include "sim/hosts/library/wrapped_member.h"

#include <stdio.h>
#include <string.h>

#define MEMORY_KIB       1024
#define MEMORY_KIB_LEAST 64
#define MEMORY_KIB_MOST  65536
#define RESTART_AFTER    MUSTER_SECOND
#define DURATION_MOST    (365 * 86400 * MUSTER_SECOND)

/* The slots of a process have no argument for a context, so config_load finds the library here.
 * Both are set once, before any run. */
static const struct muster_wrapped *wrapped;
static struct muster_process process;

/* ---- the config ---- */

static int load_setting(const struct muster_wrap_setting *s, const struct muster_doc *node,
                        uint64_t *value, struct muster_diagnostics *d)
{
    bool on = false;
    switch (s->unit) {
    case MUSTER_WRAP_NUMBER:
        return muster_doc_integer(node, s->least, s->most ? s->most : MUSTER_INTEGER_MAX, value, d);
    case MUSTER_WRAP_DURATION:
        return muster_doc_duration(node, s->least, s->most ? s->most : DURATION_MOST, false, value,
                                   d);
    case MUSTER_WRAP_BOOLEAN:
        break;
    }
    const int error = muster_doc_boolean(node, &on, d);
    *value = on;
    return error;
}

static int load_own_keys(struct wrap_config *c, const struct muster_doc *mapping,
                         struct muster_diagnostics *d)
{
    const struct muster_doc *memory = muster_doc_get(mapping, "memory_kib");
    const struct muster_doc *restart = muster_doc_get(mapping, "restart_after");
    int error = 0;
    if (memory)
        error |= muster_doc_integer(memory, MEMORY_KIB_LEAST, MEMORY_KIB_MOST, &c->memory_kib, d);
    if (restart && restart->text && strcmp(restart->text, "never") == 0)
        c->restart_after = 0;
    else if (restart)
        error |= muster_doc_duration(restart, MUSTER_MILLISECOND, DURATION_MOST, false,
                                     &c->restart_after, d);
    return error;
}

static int load_config(void *config, const struct muster_doc *mapping, struct muster_diagnostics *d)
{
    struct wrap_config *c = config;
    const char *keys[2 + MUSTER_WRAP_SETTINGS_MAX + 1] = {"memory_kib", "restart_after"};
    *c = (struct wrap_config){wrapped, MEMORY_KIB, RESTART_AFTER, {0}};
    if (mapping && muster_doc_expect(mapping, MUSTER_NODE_MAPPING, "a mapping of settings", d) != 0)
        return MUSTER_E_INVALID;
    int error = load_own_keys(c, mapping, d);
    for (uint32_t i = 0; wrapped->settings && wrapped->settings[i].key; i++) {
        const struct muster_wrap_setting *s = &wrapped->settings[i];
        const struct muster_doc *node = muster_doc_get(mapping, s->key);
        keys[2 + i] = s->key;
        c->value[i] = s->usual;
        if (node)
            error |= load_setting(s, node, &c->value[i], d);
    }
    if (mapping)
        muster_doc_keys(mapping, keys, d);
    return error;
}

uint64_t muster_wrap_setting(const char *key)
{
    const struct wrap_config *c = wrap_current()->config;
    for (uint32_t i = 0; c->library->settings && c->library->settings[i].key; i++)
        if (strcmp(c->library->settings[i].key, key) == 0)
            return c->value[i];
    wrap_abort("'%s' is not among the settings of %s", key, c->library->name);
}

/* ---- the block: the member, the library's state, the heap ---- */

static size_t aligned(size_t size)
{
    return (size + 15) & ~(size_t)15;
}

static size_t heap_offset(const struct wrap_config *c)
{
    return aligned(sizeof(struct wrap_member)) + aligned(c->library->state_size);
}

static size_t block_size(const void *config, const struct muster_place *)
{
    const struct wrap_config *c = config;
    return heap_offset(c) + c->memory_kib * 1024;
}

static void init_member(void *self, const void *config, const struct muster_place *place)
{
    struct wrap_member *m = self;
    m->config = config;
    m->place = *place;
    m->unread = MUSTER_DISK_FILES;
    m->state = (uint8_t *)self + aligned(sizeof *m);
    m->heap =
        muster_heap_format((uint8_t *)self + heap_offset(config), m->config->memory_kib * 1024);
}

const void *muster_wrap_state_of(const struct muster_world *w, uint32_t member)
{
    const struct wrap_member *m = muster_world_state(w, member);
    return m && m->started ? m->state : NULL;
}

/* The library's words, then the kit's. */
static int describe_member(const void *self, char *text, size_t size)
{
    const struct wrap_member *m = self;
    const struct muster_wrapped *library = m->config->library;
    const int own = m->started && library->describe ? library->describe(m->state, text, size) : 0;
    if (own < 0)
        return own;
    const size_t used = (size_t)own < size ? (size_t)own : size;
    return own + snprintf(size > 0 ? text + used : NULL, size - used, "%sblocked=%s heap_bytes=%zu",
                          own > 0 ? " " : "", m->blocked ? "yes" : "no", m->allocated);
}

/* ---- the table ---- */

const struct muster_process *muster_wrap_process(const struct muster_wrapped *library)
{
    uint32_t settings = 0;
    while (library->settings && library->settings[settings].key)
        settings++;
    if (!library->name || !library->start)
        wrap_abort("a wrapped library needs a 'name' and a 'start'");
    if (settings > MUSTER_WRAP_SETTINGS_MAX)
        wrap_abort("%s has more than %d settings", library->name, MUSTER_WRAP_SETTINGS_MAX);
    if (wrapped && wrapped != library)
        wrap_abort("a program can wrap one library, not %s and %s", wrapped->name, library->name);
    wrapped = library;
    process = (struct muster_process){
        .name = library->name,
        .summary = library->summary ? library->summary : "a wrapped library",
        .config_size = sizeof(struct wrap_config),
        .config_load = load_config,
        .size = block_size,
        .init = init_member,
        .handle = wrap_handle,
        .deadline = wrap_deadline,
        .describe = describe_member,
        .message_names = library->message_names,
        .note_names = library->note_names,
        .counter_names = library->counter_names,
    };
    return &process;
}

bool muster_process_is_wrapped(const struct muster_process *p)
{
    return p == &process;
}
