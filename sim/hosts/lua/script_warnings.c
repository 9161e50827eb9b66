/* SPDX-License-Identifier: Apache-2.0 */
/* Warnings about the config of a script. The script alone knows what its values mean, so muster
 * refuses none; but a key that it never reads, and a time without its unit, are typing mistakes. */
#include "sim/hosts/lua/script.h"
#include "sim/scenario/load/scenario_inside.h"

#include <ctype.h>
#include <string.h>

#define WARN(d, mark, ...) muster_complain(d, MUSTER_SEVERITY_WARNING, mark, __VA_ARGS__)
#define KEYS_MAX           32 /* that a script reads, as suggestions */

/* ---- keys ---- */

static bool is_letter(char c)
{
    return isalnum((unsigned char)c) || c == '_';
}

/* The next place where a word stands by itself; null: there is none. */
static const char *find_word(const char *text, const char *word)
{
    const size_t size = strlen(word);
    for (const char *at = strstr(text, word); at; at = strstr(at + 1, word))
        if ((at == text || !is_letter(at[-1])) && !is_letter(at[size]))
            return at;
    return NULL;
}

/* Whether a script hands its whole config to a function, such as pairs(config). */
static bool reads_all(const char *script)
{
    for (const char *at = find_word(script, "config"); at; at = find_word(at + 1, "config")) {
        const char *next = at + sizeof "config" - 1;
        next += strspn(next, " ");
        if (*next == ')' || *next == ',')
            return true;
    }
    return false;
}

/* The keys that stand as config.KEY in a script; the list ends with null. */
static void find_keys(const char *script, char room[KEYS_MAX][MUSTER_NAME_MAX + 1],
                      const char *keys[KEYS_MAX + 1])
{
    uint32_t count = 0;
    for (const char *at = find_word(script, "config"); at && count < KEYS_MAX;
         at = find_word(at + 1, "config")) {
        const char *key = at + sizeof "config";
        size_t size = 0;
        while (key[-1] == '.' && is_letter(key[size]))
            size++;
        if (size == 0 || size > MUSTER_NAME_MAX)
            continue;
        memcpy(room[count], key, size);
        room[count][size] = 0;
        uint32_t same = 0;
        while (same < count && strcmp(room[same], room[count]) != 0)
            same++;
        if (same == count)
            keys[count] = room[count], count++;
    }
    keys[count] = NULL;
}

static bool comes_from(const struct muster_doc *node, const char *option)
{
    const struct muster_source *source = node->key_mark.source;
    return source && strncmp(source->path, option, strlen(option)) == 0;
}

static void check_key(const char *script, const struct muster_doc *modules,
                      const struct muster_doc *node, struct muster_diagnostics *d)
{
    char room[KEYS_MAX][MUSTER_NAME_MAX + 1];
    const char *keys[KEYS_MAX + 1];
    bool own = strcmp(node->key, "request_timeout") == 0 || strcmp(node->key, "memory_kib") == 0 ||
               strcmp(node->key, "lua_steps") == 0;
    if (own || find_word(script, node->key) || reads_all(script))
        return;
    for (const struct muster_doc *m = modules ? modules->first : NULL; m; m = m->next)
        if (m->text && (find_word(m->text, node->key) || reads_all(m->text)))
            return;
    find_keys(script, room, keys);
    muster_complain_of_word(d, MUSTER_SEVERITY_WARNING, node->key_mark, node->key, keys,
                            "the script never reads '%.60s'", node->key);
}

/* ---- units ---- */

/* Whether a text is a number and a word behind it, such as 5x, 5 sec or 1.5min. */
static bool looks_like_time(const char *text)
{
    size_t digits = strspn(text, "0123456789.");
    const char *unit = text + digits + strspn(text + digits, " ");
    size_t letters = 0;
    while (isalpha((unsigned char)unit[letters]))
        letters++;
    return digits > 0 && text[0] != '.' && letters > 0 && !unit[letters];
}

static bool is_length(const struct muster_doc *node)
{
    struct muster_diagnostics unheard = {0};
    muster_dur length;
    return node && node->kind == MUSTER_NODE_SCALAR && !node->quoted &&
           muster_doc_duration(node, 0, MUSTER_NEVER / 4, false, &length, &unheard) == 0;
}

static void check_unit(const struct muster_doc *node, struct muster_diagnostics *d)
{
    if (node->kind == MUSTER_NODE_SCALAR && !node->quoted && looks_like_time(node->text) &&
        !is_length(node))
        WARN(d, node->mark,
             "'%.40s' is a text to the script, not a time: the units are ns, us, ms, s, m, h, d; "
             "put it in quotes if a text is meant",
             node->text);
}

void warn_of_lost_unit(const struct muster_doc *before, const struct muster_doc *node,
                       struct muster_diagnostics *d)
{
    bool number = node->kind == MUSTER_NODE_SCALAR && !node->quoted && node->text[0] &&
                  strspn(node->text, "0123456789.") == strlen(node->text);
    if (number && strspn(node->text, "0.") < strlen(node->text) && is_length(before))
        WARN(d, node->mark,
             "'%.40s' has no unit, so the script takes it as %.40sms; here stood %.40s before, so "
             "perhaps %.40ss is meant",
             node->text, node->text, before->text, node->text);
}

/* ---- the door ---- */

void lint_script(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    const struct muster_doc *cluster = muster_doc_get(s->root, "cluster");
    const struct muster_doc *config = muster_doc_get(cluster, "config"),
                            *others = muster_doc_get(cluster, "configs"),
                            *script = muster_doc_get(cluster, "script");
    /* The script of `--process` need not know the scenario's keys. */
    const bool replaced = process_is_replaced(&s->sources);
    rule_names_lint(s, d);
    if (!script || script->kind != MUSTER_NODE_SCALAR)
        return;
    for (const struct muster_doc *one = config ? config->first : NULL; one; one = one->next) {
        if (!replaced || comes_from(one, MUSTER_SOURCE_WITH))
            check_key(script->text, muster_doc_get(cluster, "modules"), one, d);
        check_unit(one, d);
    }
    for (const struct muster_doc *other = others ? others->first : NULL; other;
         other = other->next) {
        for (const struct muster_doc *one = other->first; one; one = one->next) {
            if (!replaced)
                check_key(script->text, muster_doc_get(cluster, "modules"), one, d);
            check_unit(one, d);
            warn_of_lost_unit(muster_doc_get(config, one->key), one, d);
        }
    }
}
