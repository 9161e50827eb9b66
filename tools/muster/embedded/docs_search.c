/* SPDX-License-Identifier: Apache-2.0 */
#include "tools/muster/embedded/docs_search.h"

#include "config/yaml/path_beside.h"
#include "tools/muster/embedded/embedded_files.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define MENTIONS_MAX   5 /* that count, so that a long table does not win by its size */
#define HEADING_SCORE  10
#define TITLE_SCORE    5 /* more if that heading is the page's */
#define TASK_SCORE     5 /* for the guide and how-to pages, which explain the most */
#define PHRASE_SCORE   1000
#define EXCERPT_BYTES  72
#define EXCERPT_BEFORE 24

struct section {
    const struct muster_embedded_file *page;
    const char *heading, *body, *end;
    int score; /* 0: a word is missing */
};

static const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return *line ? line + 1 : line;
}

static const char *next_heading(const char *line)
{
    for (bool in_code = false; *line && (in_code || *line != '#'); line = next_line(line))
        in_code ^= strncmp(line, "```", 3) == 0;
    return line;
}

static const char *find_word(const char *word, const char *from, const char *end)
{
    const size_t size = strlen(word);
    assert(size > 0);
    for (const char *at = from; at < end; at++)
        if ((at == from || !isalnum((unsigned char)at[-1])) && strncasecmp(at, word, size) == 0)
            return at;
    return NULL;
}

static int score_of(const struct section *s, const char *const *words)
{
    const char *path = s->page->path;
    int score = !strncmp(path, "guide/", 6) || !strncmp(path, "how-to/", 7) ? TASK_SCORE : 0;
    for (; *words; words++) {
        const char *at = find_word(*words, s->heading, s->end);
        if (!at)
            return 0;
        if (at < s->body)
            score += HEADING_SCORE + (s->heading == s->page->text ? TITLE_SCORE : 0);
        for (int i = 0; at && i < MENTIONS_MAX; i++, score++)
            at = find_word(*words, at + strlen(*words), s->end);
    }
    return score;
}

static struct section best_section(const struct muster_embedded_file *page,
                                   const char *const *words, const char *phrase)
{
    struct section best = {.page = page}, s = best;
    for (s.heading = next_heading(page->text); *s.heading; s.heading = s.end) {
        s.body = next_line(s.heading);
        s.end = next_heading(s.body);
        s.score = score_of(&s, words);
        if (s.score > 0 && phrase && find_word(phrase, s.heading, s.end))
            s.score += PHRASE_SCORE;
        if (s.score > best.score)
            best = s;
    }
    return best;
}

static int by_score(const void *first, const void *second)
{
    const struct section *a = first, *b = second;
    return a->score != b->score ? b->score - a->score : strcmp(a->page->path, b->page->path);
}

/* Print the part of a line around `at`, without splitting a UTF-8 character. */
static void print_excerpt(const char *at)
{
    const char *from = at, *line_end = at + strcspn(at, "\n");
    while (from[-1] != '\n' && at - from < EXCERPT_BEFORE)
        from--;
    while (from < at && (isspace((unsigned char)*from) || !isspace((unsigned char)from[-1])))
        from++;
    const char *end = line_end - from > EXCERPT_BYTES ? from + EXCERPT_BYTES : line_end;
    while (((unsigned char)*end & 0xc0) == 0x80)
        end--;
    printf("    %s%.*s%s\n", from[-1] == '\n' ? "" : "…", (int)(end - from), from,
           end < line_end ? "…" : "");
}

static void print_section(const struct section *s, const char *word)
{
    const char *name = muster_path_name(s->page->path);
    const char *title = s->heading + strspn(s->heading, "# ");
    printf("%-24.*s  %.*s\n", (int)strcspn(name, "."), name, (int)strcspn(title, "\n"), title);
    const char *at = find_word(word, s->body, s->end);
    if (at)
        print_excerpt(at);
}

bool muster_docs_search(struct muster_memory *memory, const char *const *words, const char *phrase)
{
    size_t count = 0, found = 0;
    assert(words[0]);
    while (muster_embedded_docs[count].path)
        count++;
    struct section *sections = muster_memory_take(memory, count * sizeof *sections);
    for (size_t i = 0; i < count; i++) {
        if (!strstr(muster_embedded_docs[i].path, ".md"))
            continue;
        sections[found] = best_section(&muster_embedded_docs[i], words, phrase);
        found += sections[found].score > 0;
    }
    qsort(sections, found, sizeof *sections, by_score);
    for (size_t i = 0; i < found; i++)
        print_section(&sections[i], sections[i].score > PHRASE_SCORE ? phrase : words[0]);
    if (found)
        printf("\n'muster docs PAGE' prints one of these pages\n");
    return found > 0;
}
