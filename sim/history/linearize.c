/* SPDX-License-Identifier: Apache-2.0 */
/* The linearizability search of Wing and Gong (1993), with Lowe's memoization (2017).
 *
 * The search is depth-first. It may take any operation that was invoked before the earliest
 * completion among those that remain, and ends when no successful operation remains. It is pruned
 * by rules, each of which keeps a linearization if there is one:
 *  - A read that is legal now is taken now, without alternatives.
 *  - An operation of unknown outcome is taken only if it changes what the next one does, and
 *    a series of them never returns to a state.
 *  - Equal operations of unknown outcome are taken in order of invocation.
 *  - A pair of state and taken set is visited once. Pairs are stored as 128-bit hashes, so memory
 *    is linear in the number of steps. A collision could cause a false alarm, never a pass. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "core/random.h"
#include "sim/history/checkers.h"
#include "sim/history/trie.h"

#define NONE UINT32_MAX

struct hash {
    uint64_t low, high;
};

/* A remaining operation is in one of two circular lists, in order of invocation. */
struct link {
    uint32_t previous, next;
    uint32_t twin; /* 1 + the previous equal operation of unknown outcome; 0: none */
    bool reads, taken;
};

struct frame {
    uint64_t state;
    struct hash taken;
    uint32_t op;          /* the operation that led here */
    uint32_t last_update; /* on the path */
    uint32_t urgent;      /* the remaining operation that completes first */
    uint32_t cursor;      /* the next candidate */
    bool forced;          /* that candidate is the only one */
};

struct search {
    struct key_check *c;
    const struct specification *spec;
    struct link *link;
    uint32_t certain, uncertain; /* the heads of the lists */
    struct frame *stack;
    struct hash *seen;
    size_t seen_count, seen_room;
    uint64_t steps;
};

/* ---- memoization ---- */

static struct hash mix(struct hash h, uint64_t word, uint64_t domain)
{
    struct muster_random r = {word};
    r.state = muster_random_next(&r) + domain;
    h.low ^= muster_random_next(&r);
    h.high ^= muster_random_next(&r);
    return h;
}

static bool insert(struct hash *table, size_t room, struct hash h)
{
    size_t i = h.low & (room - 1);
    for (; table[i].high != 0; i = (i + 1) & (room - 1))
        if (table[i].low == h.low && table[i].high == h.high)
            return false;
    table[i] = h;
    return true;
}

static bool grow(struct search *s)
{
    const size_t room = s->seen_room > 0 ? 2 * s->seen_room : 256;
    const bool fits = (room + s->seen_room) * sizeof *s->seen <= s->c->model->memory_mib << 20;
    struct hash *table = fits ? calloc(room, sizeof *table) : NULL;
    if (!table) {
        history_conclude(s->c, MUSTER_HISTORY_UNKNOWN,
                         "the search ran out of memory (budget: %" PRIu64 " MiB)",
                         s->c->model->memory_mib);
        return false;
    }
    for (size_t i = 0; i < s->seen_room; i++)
        if (s->seen[i].high != 0)
            (void)insert(table, room, s->seen[i]);
    free(s->seen);
    s->seen = table;
    s->seen_room = room;
    return true;
}

static bool is_new(struct search *s, const struct frame *f)
{
    struct hash h = mix(f->taken, f->state, 1);
    h.high |= 1;
    if (s->seen_count >= s->seen_room / 4 * 3 && !grow(s))
        return false;
    const bool added = insert(s->seen, s->seen_room, h);
    s->seen_count += added;
    return added;
}

/* ---- the search ---- */

static void unlink_op(struct link *link, uint32_t op)
{
    link[link[op].previous].next = link[op].next;
    link[link[op].next].previous = link[op].previous;
    link[op].taken = true;
}

static void relink_op(struct link *link, uint32_t op)
{
    link[link[op].previous].next = link[link[op].next].previous = op;
    link[op].taken = false;
}

static uint64_t step(struct search *s, uint64_t state, uint32_t op)
{
    s->steps += s->spec->extra_cost + 1;
    return s->spec->step(s->spec->self, state, op);
}

static bool may_be_next(const struct search *s, const struct frame *f, uint32_t op)
{
    return op < s->c->count && s->c->op[op]->invoked < s->c->op[f->urgent]->completed;
}

static bool is_uncertain(const struct search *s, uint32_t op)
{
    return op != NONE && s->c->op[op]->type != MUSTER_OP_OK;
}

/* Prepare the candidates of a new frame. False: no successful operation remains. */
static bool enter(struct search *s, struct frame *f)
{
    f->cursor = f->urgent = s->link[s->certain].next;
    for (uint32_t op = f->cursor; may_be_next(s, f, op); op = s->link[op].next) {
        if (s->c->op[op]->completed < s->c->op[f->urgent]->completed)
            f->urgent = op;
        if (!f->forced && s->link[op].reads && step(s, f->state, op) != SPEC_ILLEGAL) {
            f->forced = true;
            f->cursor = op;
        }
    }
    return f->urgent != s->certain;
}

static uint32_t next_candidate(const struct search *s, struct frame *f)
{
    const uint32_t op = f->cursor;
    if (op == NONE)
        return NONE;
    f->cursor = s->link[op].next;
    if (!may_be_next(s, f, f->cursor) && !is_uncertain(s, op))
        f->cursor = s->link[s->uncertain].next;
    if (f->forced || !may_be_next(s, f, f->cursor))
        f->cursor = NONE;
    return op;
}

/* Whether the path has been in a state since its last successful operation. */
static bool returns_to(const struct search *s, const struct frame *f, uint64_t state)
{
    while (f->state != state && is_uncertain(s, f->op))
        f--;
    return f->state == state;
}

/* Fill the next frame. False if the operation is illegal or pruned. */
static bool take(struct search *s, struct frame *f, uint32_t op)
{
    const uint32_t twin = s->link[op].twin;
    if ((s->link[op].reads && !f->forced) || (twin > 0 && !s->link[twin - 1].taken)) {
        s->steps++;
        return false;
    }
    const uint64_t state = f->forced ? f->state : step(s, f->state, op);
    if (state == SPEC_ILLEGAL || (is_uncertain(s, op) && returns_to(s, f, state)) ||
        (is_uncertain(s, f->op) && step(s, f[-1].state, op) == state))
        return false;
    const bool updates = s->spec->role ? !s->link[op].reads : state != f->state;
    f[1] = (struct frame){.state = state,
                          .taken = mix(f->taken, op, 0),
                          .op = op,
                          .last_update = updates ? op : f->last_update};
    return is_new(s, &f[1]);
}

/* Keep the dead end that gets furthest: the operation that cannot be placed, the last one that
 * must precede it, the update which that one saw, and a few concurrent updates. */
static void note_dead_end(struct search *s, const struct frame *f)
{
    struct key_check *c = s->c;
    const struct muster_op *culprit = c->op[f->urgent];
    if (c->result.culprit && c->result.culprit->completed >= culprit->completed)
        return;
    c->result.culprit = culprit;
    c->result.conflicts = 0;
    history_involve(c, culprit);
    for (; f > s->stack; f--) {
        if (!is_uncertain(s, f->op) && c->op[f->op]->completed < culprit->invoked) {
            history_involve(c, c->op[f->op]);
            history_involve(c, f->last_update == NONE ? NULL : c->op[f->last_update]);
            return;
        }
        if (f->last_update == f->op && c->result.conflicts < MUSTER_CONFLICTS_MAX / 2)
            history_involve(c, c->op[f->op]);
    }
}

static uint32_t find_twin(const struct search *s, struct muster_trie *seen, uint32_t index)
{
    const struct muster_op *op = s->c->op[index];
    const enum muster_model_kind model = s->c->model->kind;
    const bool client_matters =
        model == MUSTER_MODEL_LUA || (model == MUSTER_MODEL_MUTEX && !history_names_owner(op));
    char name[40];
    const uint32_t f = muster_trie_add(seen, muster_text_bytes(op->f));
    snprintf(name, sizeof name, "%" PRIu32 " %" PRIu32 " %" PRIu32, f,
             muster_trie_add(seen, muster_text_bytes(op->value)), client_matters ? op->client : 0);
    uint32_t *latest = muster_trie_value(seen, muster_text_bytes(name));
    const uint32_t twin = *latest;
    *latest = index + 1;
    return twin;
}

static void make_lists(struct search *s)
{
    struct muster_trie seen = {0};
    s->link[s->certain] = (struct link){s->certain, s->certain};
    s->link[s->uncertain] = (struct link){s->uncertain, s->uncertain};
    for (uint32_t op = 0; op < s->c->count; op++) {
        const enum spec_role role = s->spec->role ? s->spec->role(s->spec->self, op) : SPEC_UPDATES;
        const uint32_t head = is_uncertain(s, op) ? s->uncertain : s->certain;
        if (s->c->op[op]->type == MUSTER_OP_FAIL || (head == s->uncertain && role != SPEC_UPDATES))
            continue;
        s->link[op] = (struct link){s->link[head].previous, head, .reads = role == SPEC_READS};
        if (head == s->uncertain)
            s->link[op].twin = find_twin(s, &seen, op);
        relink_op(s->link, op);
    }
    muster_trie_free(&seen);
}

void history_linearize(struct key_check *c, const struct specification *spec)
{
    struct search s = {.c = c, .spec = spec, .certain = c->count, .uncertain = c->count + 1};
    s.link = muster_memory_take(&c->memory, (c->count + 2) * sizeof *s.link);
    s.stack = muster_memory_take(&c->memory, (c->count + 1) * sizeof *s.stack);
    make_lists(&s);
    struct frame *f = s.stack;
    *f = (struct frame){.state = spec->initial, .op = NONE, .last_update = NONE};
    for (bool remains = enter(&s, f); remains && c->result.verdict == MUSTER_HISTORY_VALID;) {
        const uint32_t op = next_candidate(&s, f);
        if (s.steps > c->model->steps) {
            history_conclude(c, MUSTER_HISTORY_UNKNOWN,
                             "the search needs more than %" PRIu64 " steps", c->model->steps);
        } else if (op == NONE) {
            note_dead_end(&s, f);
            if (f == s.stack)
                c->result.verdict = MUSTER_HISTORY_VIOLATED;
            else
                relink_op(s.link, (f--)->op);
        } else if (take(&s, f, op)) {
            unlink_op(s.link, op);
            remains = enter(&s, ++f);
        }
    }
    if (c->result.verdict != MUSTER_HISTORY_VIOLATED) {
        c->result.culprit = NULL;
        c->result.conflicts = 0;
    }
    free(s.seen);
}
