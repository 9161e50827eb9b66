/* SPDX-License-Identifier: Apache-2.0 */
/* Judges and prints a list of checks: see check_list.h. */
#include "tools/muster/results/check_list.h"

#include "config/yaml/inert_text.h"
#include "sim/builtin/registry.h"
#include "sim/hosts/command/output/command_matches.h"
#include "sim/os/subprocess.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/results/fuzz_notes.h"

#include <inttypes.h>
#include <string.h>

#define WIDTH 80

struct muster_check_tally *muster_check_tally_open(const struct muster_scenario *s)
{
    struct muster_check_tally *t = muster_subprocess_share(muster_check_tally_size(s));
    if (!t)
        muster_memory_short();
    t->scenario = s;
    return t;
}

void muster_check_tally_close(struct muster_check_tally *t)
{
    if (t)
        muster_subprocess_unshare(t, muster_check_tally_size(t->scenario));
}

/* An entry of `timeline` or `expect` gets one warning, which the linter may have given. */
static bool is_repeated(const struct muster_check *c, const struct muster_warnings *warnings)
{
    return c->is_item && muster_warnings_know(warnings, c->mark, NULL);
}

/* Add what only the hosts and the fuzzer know. */
static void collect(struct muster_check_list *list, const struct muster_check_runs *runs)
{
    const struct muster_scenario *s = runs->tally->scenario;
    muster_checks_collect(list, runs);
    for (struct muster_check *c = list->first; c; c = c->next) {
        c->is_minor = c->is_minor && muster_property_is_of_musterd(c->property);
        if (c->is_pattern)
            c->mark = service_matches_locate(s, c->name);
    }
    if (runs->scope == MUSTER_CHECKS_OF_FUZZING)
        muster_checks_add_fuzz_notes(list, s);
}

const struct muster_check *muster_checks_judge(struct muster_check_list *list,
                                               const struct muster_check_runs *runs,
                                               struct muster_warnings *warnings)
{
    const char *name = runs->label ? runs->label : runs->tally->scenario->name;
    collect(list, runs);
    const struct muster_check *failed = muster_checks_find_failure(list, runs);
    for (const struct muster_check *c = list->first; c; c = c->next) {
        if (c != failed && c->warns && runs->is_complete && !is_repeated(c, warnings)) {
            muster_warnings_put(warnings, c->mark, c->reason, c->entry);
            if (runs->scope != MUSTER_CHECKS_OF_SEEDS)
                muster_options_say("warning: %s: %s%s%s", name, c->reason, c->is_item ? ": " : "",
                                   c->is_item ? c->entry : "");
        }
    }
    list->has_failed = failed != NULL;
    return failed;
}

static void print_exercised(FILE *out, const struct muster_check_list *list, const char *name)
{
    uint32_t listed = 0, minor = 0;
    if (list->is_brief && list->has_failed)
        return;
    for (const struct muster_check *c = list->first; c; c = c->next) {
        if (!c->is_counted || (list->is_brief && c->runs == 0))
            continue;
        if (listed + minor == 0)
            muster_inert_printf(out, "%s: %s:", name,
                                list->is_brief ? "checked" : "runs that exercised each check");
        if (c->is_minor) {
            minor++;
            continue;
        }
        muster_inert_printf(out, "%s %s", listed++ > 0 ? "," : "", c->name);
        if (!list->is_brief)
            fprintf(out, " %" PRIu64, c->runs);
    }
    if (minor > 0)
        fprintf(out, " (%" PRIu32 " more with --json)", minor);
    if (listed + minor > 0)
        fputc('\n', out);
}

static bool is_off_for(const struct muster_check *c, const char *reason)
{
    return c->state == MUSTER_CHECK_OFF && !c->warns && strcmp(c->reason, reason) == 0;
}

/* Print the blank before a word, or begin a new line if the word would not fit. */
static void make_room(FILE *out, size_t *column, size_t length)
{
    if (*column + 1 + length > WIDTH) {
        fputs("\n   ", out);
        *column = 3;
    }
    fputc(' ', out);
    *column += 1 + length;
}

/* All checks that are off for the same reason as `first`. */
static void print_off(FILE *out, const struct muster_check *first, const char *name)
{
    size_t column = (name ? strlen(name) : 0) + strlen(": not checked:");
    muster_inert_printf(out, "%s%s not checked:", name ? name : "", name ? ":" : " ");
    for (const struct muster_check *c = first; c; c = c->next) {
        if (!is_off_for(c, first->reason))
            continue;
        make_room(out, &column, strlen(c->name) + strlen("``,"));
        muster_inert_printf(out, "`%s`,", c->name);
    }
    for (const char *word = first->reason; *word; word += strspn(word, " ")) {
        const size_t length = strcspn(word, " ");
        make_room(out, &column, length);
        muster_inert_printf(out, "%.*s", (int)length, word);
        word += length;
    }
    fputc('\n', out);
}

static void print_notes(FILE *out, const struct muster_check_list *list, const char *name)
{
    for (const struct muster_check *c = list->first; c; c = c->next)
        if (c->state == MUSTER_CHECK_NOTE && !(list->is_brief && c->is_detail))
            muster_inert_printf(out, "%s%s %s%s\n", name ? name : "", name ? ":" : " ",
                                c->is_fact ? "" : "note: ", c->reason);
}

void muster_checks_print_beside_failure(FILE *out, const struct muster_check_list *list)
{
    for (const struct muster_check *c = list->first; c; c = c->next)
        if (is_off_for(c, c->reason) && strcmp(c->name, "expect_failure") == 0)
            print_off(out, c, NULL);
    print_notes(out, list, NULL);
}

void muster_checks_print(FILE *out, const struct muster_check_list *list, const char *name)
{
    if (name)
        print_exercised(out, list, name);
    for (const struct muster_check *c = list->first; c; c = c->next) {
        const struct muster_check *same = list->first;
        if (!is_off_for(c, c->reason))
            continue;
        while (!is_off_for(same, c->reason))
            same = same->next;
        if (same == c)
            print_off(out, c, name);
    }
    print_notes(out, list, name);
}

void muster_checks_write(json_t *object, const struct muster_check_list *list)
{
    json_t *exercised = muster_json_put(object, "exercised", json_object());
    for (const struct muster_check *c = list->first; c; c = c->next)
        if (c->is_counted)
            muster_json_put_integer(exercised, c->name, c->runs);
    muster_checks_write_off(object, list);
}

static const char *const *texts_of(const struct muster_check_list *list,
                                   enum muster_check_state state, struct muster_memory *m)
{
    size_t count = 0;
    for (const struct muster_check *c = list->first; c; c = c->next)
        count += c->state == state;
    const char **texts = muster_memory_take(m, (count + 1) * sizeof *texts), **next = texts;
    for (const struct muster_check *c = list->first; c; c = c->next) {
        const char *text = state == MUSTER_CHECK_NOTE ? c->reason : c->name;
        if (c->state == state)
            *next++ = muster_memory_copy(m, text, strlen(text));
    }
    return texts;
}

const char *const *muster_checks_off(const struct muster_check_list *list, struct muster_memory *m)
{
    return texts_of(list, MUSTER_CHECK_OFF, m);
}

const char *const *muster_checks_notes(const struct muster_check_list *list,
                                       struct muster_memory *m)
{
    return texts_of(list, MUSTER_CHECK_NOTE, m);
}

void muster_checks_write_off(json_t *object, const struct muster_check_list *list)
{
    struct muster_memory m = {0};
    muster_json_put(object, "dropped", muster_json_strings(muster_checks_off(list, &m)));
    muster_json_put(object, "notes", muster_json_strings(muster_checks_notes(list, &m)));
    muster_memory_free(&m);
}

void muster_checks_free(struct muster_check_list *list)
{
    muster_memory_free(&list->memory);
    *list = (struct muster_check_list){0};
}
