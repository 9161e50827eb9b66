/* SPDX-License-Identifier: Apache-2.0 */
/* See class_list.h. */
#include "sim/hosts/native/class_archive/class_list.h"

#include "sim/hosts/native/class_archive/jar_file.h"

#include <ctype.h>
#include <search.h>
#include <string.h>

#define CLASSES_MAX    16000 /* each takes a few milliseconds to archive */
#define FEW_ENTRIES    2000  /* all are listed then, since a program may compute their names */
#define NAME_SIZE      400
#define FIRST_CONSTANT 10 /* its offset; their count comes before it */
#define SUFFIX         ".class"

enum { UTF8 = 1, LONG = 5, DOUBLE };

struct class {
    struct jar_entry entry; /* of a class of the JDK, only the name */
    struct class *next;     /* in the list */
    bool is_listed;
};

struct search {
    struct muster_memory memory;
    void *classes; /* a tree of tsearch */
    struct class *first, **end;
};

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

static int compare(const void *a, const void *b)
{
    return strcmp(((const struct class *)a)->entry.name, ((const struct class *)b)->entry.name);
}

/* An earlier one of that name wins. */
static struct class **add_class(struct search *s, struct jar_entry entry)
{
    struct class *c = muster_memory_take(&s->memory, sizeof *c);
    c->entry = entry;
    struct class **found = tsearch(c, &s->classes, compare);
    if (!found)
        muster_memory_short();
    return found;
}

static void consider(struct search *s, const char *text, size_t size)
{
    char name[NAME_SIZE + sizeof SUFFIX];
    if (size == 0 || size > NAME_SIZE)
        return;
    for (size_t i = 0; i < size; i++) {
        name[i] = (char)(text[i] == '.' ? '/' : text[i]);
        if (!isalnum((uint8_t)name[i]) && name[i] != '/' && name[i] != '$' && name[i] != '_')
            return;
    }
    memcpy(name + size, SUFFIX, sizeof SUFFIX);
    struct class **found = tfind(&(struct class){{name}}, &s->classes, compare);
    if (!found && begins_with(name, "java") && memchr(text, '/', size))
        found =
            add_class(s, (struct jar_entry){muster_memory_copy(&s->memory, name, strlen(name))});
    if (!found || (*found)->is_listed)
        return;
    (*found)->is_listed = true;
    *s->end = *found;
    s->end = &(*found)->next;
}

static size_t number_at(struct muster_bytes file, size_t at)
{
    return at + 2 <= file.size ? (size_t)file.at[at] << 8 | file.at[at + 1] : 0;
}

static void consider_constants(struct search *s, struct muster_bytes file)
{
    static const uint8_t sizes[] = {0, 3, 0, 5, 5, 9, 9, 3, 3, 5, 5, 5, 5, 0, 0, 4, 3, 5, 5, 3, 3};
    const size_t count = number_at(file, FIRST_CONSTANT - 2);
    for (size_t i = 1, at = FIRST_CONSTANT; i < count && at < file.size; i++) {
        const size_t tag = file.at[at], length = tag == UTF8 ? number_at(file, at + 1) : 0;
        if (tag >= sizeof sizes || at + sizes[tag] + length > file.size)
            return;
        consider(s, (const char *)file.at + at + sizes[tag], length);
        at += sizes[tag] + length;
        i += tag == LONG || tag == DOUBLE;
    }
}

static void consider_entry(struct search *s, struct jar_entry e, bool takes_all)
{
    struct muster_memory m = {0};
    if (takes_all)
        consider(s, e.name, strcspn(e.name, "."));
    if (!begins_with(e.name, "META-INF/services/"))
        return;
    for (const char *at = (const char *)jar_content(&e, &m).at; *at; at += strcspn(at, "\n")) {
        at += strspn(at, " \t\n");
        consider(s, at, strcspn(at, " \t\r\n#"));
    }
    muster_memory_free(&m);
}

static void keep(void *)
{
}

size_t class_list_write(FILE *out, const struct muster_bytes *jars, size_t count,
                        const char *main_class)
{
    struct search s = {.end = &s.first};
    struct jar_reader r;
    struct jar_entry e;
    size_t own = 0, entries = 0;
    for (size_t i = 0; i < count; i++)
        for (bool is_jar = jar_open(&r, jars[i]); is_jar && jar_next(&r, &e, &s.memory); entries++)
            (void)add_class(&s, e);
    consider(&s, main_class, strlen(main_class));
    for (size_t i = 0; i < count; i++)
        for (bool is_jar = jar_open(&r, jars[i]); is_jar && jar_next(&r, &e, &s.memory);)
            consider_entry(&s, e, entries <= FEW_ENTRIES);
    for (const struct class *c = s.first; c && own < CLASSES_MAX; c = c->next) {
        struct muster_memory m = {0};
        fprintf(out, "%.*s\n", (int)(strlen(c->entry.name) - strlen(SUFFIX)), c->entry.name);
        consider_constants(&s, jar_content(&c->entry, &m));
        own += c->entry.file.size > 0;
        muster_memory_free(&m);
    }
    tdestroy(s.classes, keep);
    muster_memory_free(&s.memory);
    return own;
}
