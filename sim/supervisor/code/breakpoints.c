/* SPDX-License-Identifier: Apache-2.0 */
/* Decides where breakpoints are wanted, and writes them. See breakpoints.h. */
#include "sim/supervisor/code/breakpoints.h"

#include "sim/supervisor/code/covered_code.h"
#include "sim/supervisor/code/failpoints.h"
#include "sim/supervisor/code/hooks.h"

#define ALL_CHOSEN (MARK_FAILPOINT | MARK_PLACE | MARK_LINE)

static_assert(MARK_FAILPOINT == MUSTER_SUPERVISOR_FAILPOINT, "the caller sets this mark");

/* ---- What a node wants ---- */

static struct sv_node_code *code_of(struct sv_node *n)
{
    if (!n->code)
        n->code = sv_alloc(sizeof *n->code);
    return n->code;
}

static struct sv_node_code *choose_again(int node, uint8_t mark)
{
    assert(node < sv.node_count);
    struct sv_node_code *code = code_of(sv_machine(node));
    code->generation++;
    for (struct sv_node_binary *x = code->binaries; x; x = x->next)
        x->chosen &= ~mark;
    return code;
}

void muster_supervisor_watch_places(int node, const struct muster_supervisor_place_callbacks *c)
{
    choose_again(node, MARK_PLACE)->places = c;
}

void muster_supervisor_watch_lines(int node, struct muster_supervisor_line_callbacks c)
{
    choose_again(node, MARK_LINE)->lines = c;
}

void muster_supervisor_watch_failpoints(int node, void (*choose)(void *cookie, int node,
                                                                 const struct sv_code_map *map,
                                                                 uint8_t *marks))
{
    choose_again(node, MARK_FAILPOINT)->failpoints = choose;
}

static bool has_points(const struct sv_module *m)
{
    return !m->binary->is_runtime && sv_module_map(m)->count->points > 0;
}

static struct sv_node_binary *add_binary(struct sv_node *n, const struct sv_binary *b)
{
    struct sv_node_binary **x = &code_of(n)->binaries;
    while (*x && (*x)->binary != b)
        x = &(*x)->next;
    if (!*x)
        *x = sv_alloc(sizeof **x);
    (*x)->binary = b;
    return *x;
}

uint8_t *sv_marks_of(const struct sv_node *n, const struct sv_binary *b)
{
    const struct sv_node_binary *x = n->code ? n->code->binaries : NULL;
    while (x && x->binary != b)
        x = x->next;
    return x ? x->marks : NULL;
}

static void add_running_binaries(struct sv_node *n)
{
    const struct sv_thread *t;
    TAILQ_FOREACH (t, &n->threads, in_node)
        for (const struct sv_module *m = sv_modules(t); m; m = m->next)
            if (has_points(m))
                (void)add_binary(n, m->binary);
}

void muster_supervisor_visit_code(int node,
                                  void (*visit)(void *cookie, const struct sv_code_map *map),
                                  void *cookie)
{
    if (setjmp(sv.on_error))
        return;
    add_running_binaries(sv_machine(node));
    for (const struct sv_node_binary *x = code_of(sv_machine(node))->binaries; x; x = x->next)
        visit(cookie, &x->binary->map);
}

static void add_places(void *sum, const struct sv_code_map *map)
{
    *(uint64_t *)sum += map->count->places;
}

uint64_t muster_supervisor_count_places(int node)
{
    uint64_t sum = 0;
    const struct sv_process *p;
    /* Its agent loads only in runs that have stalls, so its places cannot be counted. */
    TAILQ_FOREACH (p, &sv_machine(node)->processes, in_node)
        if (p->executable && strcmp(basename(p->executable), "java") == 0)
            return SV_HOOK_ASSUMED_PLACES;
    muster_supervisor_visit_code(node, add_places, &sum);
    return sum;
}

struct muster_supervisor_place sv_place_of(const struct sv_binary *b, uint32_t index)
{
    const struct sv_code_map *map = &b->map;
    const struct sv_code_place *p = &map->places[index];
    const struct sv_code_frame frame = sv_code_user_frame(map, p->point);
    const struct sv_code_function *f = sv_code_function(map, frame.scope);
    const char *name = map->text + f->name;
    /* Unlike a build id, this depends neither on the build's directory nor on stripping. */
    const uint32_t binary = map->count->places * UINT32_C(2654435761) + strlen(name);
    return (struct muster_supervisor_place){
        .id = (uint64_t)binary << 32 | index,
        .index = index,
        .count = map->count->places,
        .function = name,
        .file = map->text + frame.file,
        .line = frame.line,
        .line_rank = p->line_rank,
        .ordinal = p->ordinal,
        .is_plain_access = map->points[p->point].flags & POINT_PLAIN,
        .is_dependency = f->is_dependency};
}

/* A function may begin with a loop. Its jumps get breakpoints, to tell them from calls. */
static void mark_loops(const struct sv_code_map *map, uint8_t *marks)
{
    for (uint32_t i = 0; i < map->count->points; i++) {
        const struct sv_code_point *p = &map->points[i];
        if (!(marks[i] & MARK_FAILPOINT) || !(p->flags & POINT_ENTRY) ||
            map->scopes[p->scope].parent)
            continue;
        for (; map->points[i].scope; i++)
            marks[i] |= (map->points[i].flags & POINT_LOOP) ? MARK_LOOP : 0;
    }
}

static void mark_lines(const struct sv_binary *b, const struct muster_supervisor_line_callbacks *c,
                       uint8_t *marks)
{
    for (uint32_t i = 0; b->map.count->has_lines && i < b->map.count->places; i++) {
        if (b->map.places[i].ordinal > 0)
            continue;
        const struct muster_supervisor_place place = sv_place_of(b, i);
        if (place.line > 0 && c->wants(c->cookie, &place))
            marks[b->map.places[i].point] |= MARK_LINE;
    }
}

static void choose(const struct sv_node *n, struct sv_node_binary *x)
{
    const struct sv_code_map *map = &x->binary->map;
    const uint32_t count = map->count->points;
    const uint8_t kept = x->chosen;
    if (kept == ALL_CHOSEN)
        return;
    uint8_t *marks = x->marks ? x->marks : sv_alloc(count);
    for (uint32_t i = 0; i < count; i++)
        marks[i] &= kept;
    if (!(kept & MARK_FAILPOINT) && n->code->failpoints)
        n->code->failpoints(sv.options.cookie, n->index, map, marks);
    if (n->code->failpoints)
        mark_loops(map, marks);
    for (uint32_t i = 0; !(kept & MARK_PLACE) && n->code->places && i < map->count->places; i++) {
        const struct muster_supervisor_place place = sv_place_of(x->binary, i);
        if (n->code->places->wants(sv.options.cookie, n->index, &place))
            marks[map->places[i].point] |= MARK_PLACE;
    }
    if (!(kept & MARK_LINE) && n->code->lines.wants)
        mark_lines(x->binary, &n->code->lines, marks);
    x->marks = marks;
    x->chosen = ALL_CHOSEN;
}

/* ---- Writing ---- */

struct update {
    const struct sv_thread *thread;
    const struct sv_module *module;
    const uint8_t *marks, *hits; /* may be null */
    uint8_t enough;              /* the hits after which coverage needs no breakpoint */
    bool removes;                /* those that are not wanted */
    int memory;                  /* /proc/PID/mem; negative: not open */
};

static inline bool is_wanted(const struct update *u, const struct sv_code_point *points, uint32_t i)
{
    return (u->marks && u->marks[i]) ||
           (u->hits && (points[i].flags & (POINT_ENTRY | POINT_LINE)) && !(u->hits[i] & u->enough));
}

static void write_code(struct update *u, uint64_t to, const uint8_t *code, size_t size)
{
    if (u->memory < 0 && size > sizeof(long))
        u->memory = open(sv_real_proc(u->thread, "mem"), O_WRONLY | O_CLOEXEC);
    if (u->memory < 0 || pwrite(u->memory, code, size, (off_t)to) != (ssize_t)size)
        sv_write_code(u->thread, to, code, size);
}

/* Update the points from `i` to `end` or to the end of the page. Returns the next one. The replaced
 * code comes from the process, not from the file, because other patches may have changed it. */
static uint32_t update_page(struct update *u, uint32_t i, uint32_t end)
{
    struct sv_binary *b = u->module->binary;
    const struct sv_code_point *points = b->map.points;
    const uint32_t page = points[i].address / PAGE_BYTES * PAGE_BYTES;
    alignas(TRAP_WORD) uint8_t code[PAGE_BYTES];
    size_t low = PAGE_BYTES, high = 0;
    if (sv_try_peek(u->thread, u->module->bias + page, code, sizeof code) != sizeof code)
        return end;
    if (!b->replaced)
        b->replaced = sv_keep(b->map.count->points * sizeof *b->replaced);
    while (i > 0 && points[i - 1].address == points[i].address)
        i--;
    while (i < end && points[i].address - page < PAGE_BYTES) {
        const uint32_t first = i, offset = points[i].address - page;
        TRAP_WORD *word = (TRAP_WORD *)(code + offset);
        bool wanted = false;
        for (; i < end && points[i].address == points[first].address; i++)
            wanted |= is_wanted(u, points, i);
        if (wanted == (*word == TRAP_CODE) || !(wanted || (u->removes && b->replaced[first])))
            continue;
        if (wanted)
            b->replaced[first] = *word ^ TRAP_CODE;
        *word ^= b->replaced[first];
        low = MIN(low, offset);
        high = offset + sizeof *word;
    }
    if (low < high)
        write_code(u, u->module->bias + page + low, code + low, high - low);
    return i;
}

static void update_range(struct update u, uint64_t start, uint64_t end)
{
    const struct sv_binary *b = u.module->binary;
    const uint32_t last = sv_code_point_from(&b->map, end - u.module->bias);
    const TRAP_WORD *replaced = u.removes ? b->replaced : NULL;
    u.marks = sv_marks_of(u.thread->node, b);
    u.enough = sv_coverage_phase() | REACHED_WITHOUT_FAULT;
    u.memory = -1;
    for (uint32_t i = sv_code_point_from(&b->map, start - u.module->bias); i < last;) {
        if (is_wanted(&u, b->map.points, i) || (replaced && replaced[i]))
            i = update_page(&u, i, last);
        else
            i++;
    }
    if (u.memory >= 0)
        close(u.memory);
}

void sv_breakpoints_update(const struct sv_thread *t, const struct sv_module *m, uint64_t start,
                           uint64_t end)
{
    assert(start >= m->start && end <= m->end);
    update_range((struct update){t, m, .hits = m->binary->hits, .removes = true}, start, end);
}

void sv_breakpoints_arm(const struct sv_thread *t)
{
    struct sv_process *p = t->process;
    const unsigned changes = t->node->code ? t->node->code->generation : 0;
    sv_hook_arm(t);
    if (p->code.generation == changes + 1 || !(changes || sv_coverage_phase()))
        return;
    sv_modules_changed(p, 0, 0); /* munmap does not stop */
    for (struct sv_module *m = sv_modules(t); m; m = m->next) {
        if (!has_points(m))
            continue;
        const uint8_t *hits = m->is_covered ? NULL : sv_coverage_of(m->binary);
        m->is_covered = true;
        if (changes)
            choose(t->node, add_binary(t->node, m->binary));
        if (changes || hits)
            update_range((struct update){t, m, .hits = hits}, m->start, m->end);
    }
    p->code.generation = changes + 1;
}

void sv_breakpoints_prune(void)
{
    const struct sv_thread *t;
    if (!sv_coverage_has_grown())
        return;
    for (int i = 0; i < sv.node_count; i++)
        TAILQ_FOREACH (t, &sv.nodes[i]->threads, in_node)
            for (const struct sv_module *m = sv_modules(t); m; m = m->next)
                if (t->id == t->process->id && m->binary->hits)
                    sv_breakpoints_update(t, m, m->start, m->end);
}
