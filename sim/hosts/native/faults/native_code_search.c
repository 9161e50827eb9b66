/* SPDX-License-Identifier: Apache-2.0 */
/* See native_code_search.h. */
#include "sim/hosts/native/faults/native_code_search.h"

#include "sim/supervisor/code/failpoints.h"
#include "sim/supervisor/code/hooks.h"
#include "sim/world/observe/event_filter.h"

#include <stdlib.h>
#include <string.h>

#define SUGGESTIONS 3

static bool is_file(const struct muster_code_place *place, const char *path)
{
    return event_path_matches(place->name, (const uint8_t *)path, strlen(path));
}

static bool is_function(const struct muster_code_place *place, const char *name)
{
    return muster_place_is_function(place, name, strlen(name));
}

void native_find_place(const struct sv_code_map *map, const struct muster_code_place *place,
                       struct muster_buffer *points)
{
    bool *is_found = memset(muster_memory_need(map->count->scopes), 0, map->count->scopes);
    for (uint32_t i = 0; i < map->count->points; i++) {
        const struct sv_code_point *p = &map->points[i];
        if (!(p->flags & (place->line ? POINT_LINE : POINT_ENTRY)) || is_found[p->scope])
            continue;
        is_found[p->scope] =
            place->line ? p->line == place->line && is_file(place, map->text + p->file)
                        : is_function(place, map->text + sv_code_function(map, p->scope)->name);
        if (is_found[p->scope])
            muster_buffer_append(points, &i, sizeof i);
    }
    free(is_found);
}

bool native_is_hooked_place(const struct muster_code_place *place,
                            const struct muster_supervisor_place *p)
{
    return place->line ? p->line == place->line && is_file(place, p->file)
                       : is_function(place, p->function);
}

/* ---- near matches ---- */

struct search {
    const struct muster_code_place *place;
    bool is_found, is_runtime, has_lines, has_hooks;
    bool has_class;         /* of the wanted method; a JVM declares all its methods at once */
    uint32_t before, after; /* the nearest lines of the file that have code, or 0 */
    struct suggestion {
        const char *name;
        int score;
    } best[SUGGESTIONS];
};

static const char *last_part(const char *name, const char *separators)
{
    const char *at = name + strlen(name);
    while (at > name && !strchr(separators, at[-1]))
        at--;
    return at;
}

static void consider(struct search *s, const char *name, const char *separators)
{
    const char *wanted = last_part(s->place->name, separators), *own = last_part(name, separators);
    const char *const candidates[] = {own, NULL};
    struct suggestion next = {name};
    if (strcasecmp(wanted, own) == 0)
        next.score = 3;
    else if (muster_suggest(wanted, candidates))
        next.score = 2;
    else if (strcasestr(own, wanted))
        next.score = 1;
    if (next.score && strncmp(name, s->place->name, strcspn(name, separators)) == 0)
        next.score += 2;
    for (struct suggestion *old = s->best; old < s->best + SUGGESTIONS; old++) {
        if (!next.score || (old->name && strcmp(old->name, name) == 0))
            return;
        if (next.score > old->score) {
            const struct suggestion displaced = *old;
            *old = next;
            next = displaced;
        }
    }
}

static void search_functions(void *search, const struct sv_code_map *map)
{
    struct search *s = search;
    s->has_lines |= map->count->has_lines;
    for (uint32_t i = 1; i < map->count->functions && !s->is_found; i++) {
        const struct sv_code_function *f = &map->functions[i];
        if (is_function(s->place, map->text + f->name))
            *(f->is_user ? &s->is_found : &s->is_runtime) = true;
        else if (f->is_user)
            consider(s, map->text + f->name, ".:");
    }
}

/* A line with code in the wanted file. */
static void consider_line(struct search *s, uint32_t line)
{
    s->is_found |= line == s->place->line;
    if (line < s->place->line && line > s->before)
        s->before = line;
    if (line > s->place->line && (!s->after || line < s->after))
        s->after = line;
}

static bool is_in_class_of(const struct muster_code_place *place,
                           const struct muster_supervisor_place *p)
{
    struct muster_code_place owner = *place;
    char *dot = strrchr(owner.name, '.');
    const char *end = strrchr(p->function, '.'), *language = last_part(p->file, ".");
    if (!dot || !end || (strcmp(language, "java") != 0 && strcmp(language, "kt") != 0))
        return false;
    *dot = 0;
    return muster_place_is_function(&owner, p->function, (size_t)(end - p->function));
}

static void search_hooked(void *search, const struct muster_supervisor_place *p)
{
    struct search *s = search;
    s->has_lines = s->has_hooks = true;
    if (s->place->line && is_file(s->place, p->file))
        consider_line(s, p->line);
    if (s->is_found || p->line_rank > 0 || p->ordinal > 0)
        return;
    s->is_found = is_function(s->place, p->function);
    s->has_class |= is_in_class_of(s->place, p);
    if (s->place->line)
        consider(s, last_part(p->file, "/"), "/");
    else
        consider(s, p->function, ".");
}

static void search_lines(void *search, const struct sv_code_map *map)
{
    struct search *s = search;
    uint32_t file = 0;
    bool is_wanted = false;
    s->has_lines |= map->count->has_lines;
    for (uint32_t i = 0; i < map->count->points && !s->is_found; i++) {
        const struct sv_code_point *p = &map->points[i];
        if (!(p->flags & POINT_LINE))
            continue;
        if (p->file != file) {
            file = p->file;
            is_wanted = is_file(s->place, map->text + file);
            consider(s, last_part(map->text + file, "/"), "/");
        }
        if (is_wanted)
            consider_line(s, p->line);
    }
}

static void explain(const struct search *s, struct muster_text *text)
{
    if (s->before || s->after) {
        muster_text_add(text, s->place->name);
        muster_text_add_number(text, " has no code in line ", s->place->line);
        muster_text_add_number(text, "; try line ", s->before ? s->before : s->after);
        if (s->before && s->after)
            muster_text_add_number(text, " or ", s->after);
        return;
    }
    muster_text_add(text, s->place->line ? "no source file matches '" : "no function matches '");
    muster_text_add(text, s->place->name);
    muster_text_add(text, "'");
    if (s->is_runtime) {
        muster_text_add(text, " outside the language's runtime; name one of its callers");
        return;
    }
    if (s->has_hooks)
        muster_text_add(text, " in the code that this run has loaded");
    if (!s->has_lines)
        muster_text_add(text, " (this needs Go, Java, Python, or C, C++ or Rust built with -g)");
    for (int i = 0; i < SUGGESTIONS && s->best[i].name; i++) {
        muster_text_add(text, i == 0 ? "; did you mean " : " or ");
        muster_text_add(text, s->best[i].name);
    }
    muster_text_add(text, s->best[0].name ? "?" : "");
}

bool native_has_place(const struct native_run *run, const struct muster_code_place *place,
                      struct muster_text *problem, bool *ret_is_uncertain)
{
    struct search s = {.place = place};
    for (uint32_t p = 0; p < run->scenario->members; p++)
        muster_supervisor_visit_code((int)p, place->line ? search_lines : search_functions, &s);
    muster_supervisor_visit_hooked(search_hooked, &s);
    *ret_is_uncertain = s.has_hooks && !s.has_class;
    if (!s.is_found)
        explain(&s, problem);
    return s.is_found;
}
