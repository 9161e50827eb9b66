/* SPDX-License-Identifier: Apache-2.0 */
/* Questions about what a scripted node has put out: see scripted_node.h. */
#include "tests/lib/scripted_node.h"

#include <string.h>

void node_mark(struct scripted_node *n)
{
    n->logged = 0;
}

const struct node_entry *node_note(const struct scripted_node *n, enum muster_note note)
{
    for (uint32_t i = n->logged; i-- > 0;)
        if (n->log[i].effect.kind == MUSTER_OUT_NOTE && n->log[i].effect.note == note)
            return &n->log[i];
    return NULL;
}

const struct node_entry *node_effect(const struct scripted_node *n, enum muster_effect_kind kind)
{
    for (uint32_t i = n->logged; i-- > 0;)
        if (n->log[i].effect.kind == kind && !node_is_seal(&n->log[i].effect))
            return &n->log[i];
    return NULL;
}

uint32_t node_seals(const struct scripted_node *n)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < n->logged; i++)
        count += node_is_seal(&n->log[i].effect);
    return count;
}

static bool is_request(const struct node_entry *e, const char *begin)
{
    return e->effect.kind == MUSTER_OUT_REQUEST && strncmp(e->text, begin, strlen(begin)) == 0;
}

const struct node_entry *node_request(const struct scripted_node *n, const char *begin)
{
    for (uint32_t i = n->logged; i-- > 0;)
        if (is_request(&n->log[i], begin))
            return &n->log[i];
    return NULL;
}

uint32_t node_requests(const struct scripted_node *n, const char *begin)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < n->logged; i++)
        count += is_request(&n->log[i], begin);
    return count;
}

uint32_t node_notes(const struct scripted_node *n, enum muster_note note)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < n->logged; i++)
        count += n->log[i].effect.kind == MUSTER_OUT_NOTE && n->log[i].effect.note == note;
    return count;
}

bool node_says(const struct scripted_node *n, const char *text)
{
    char room[1024];
    (void)muster_node_describe(n->node, room, sizeof room);
    return strstr(room, text) != NULL;
}
