/* SPDX-License-Identifier: Apache-2.0 */
/* See call_patterns.h. */
#include "sim/match/call_patterns.h"

#include "trace/record.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define OUTLINE_SEGMENTS 4
#define OUTLINE_WORD_MAX 15 /* letters */

bool word_listed(struct muster_bytes word, const char *list)
{
    for (const char *end; (end = strchr(list, ' ')); list = end + 1)
        if ((size_t)(end - list) == word.size &&
            strncasecmp(list, (const char *)word.at, word.size) == 0)
            return true;
    return false;
}

bool call_segment_precedes_data(struct muster_bytes segment)
{
    static const char *const parts[] = {"token", "secret", "passw", "apikey", "api-key", "api_key",
                                        "credential"};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        for (size_t at = 0; at + strlen(parts[i]) <= segment.size; at++)
            if (strncasecmp((const char *)segment.at + at, parts[i], strlen(parts[i])) == 0)
                return true;
    return word_listed(segment, "KEY KEYS KV SESSION SESSIONS RESET VERIFY CONFIRM INVITE "
                                "HOOKS WEBHOOK WEBHOOKS ");
}

static bool matches_glob(const char *glob, const char *name)
{
    const char *star = NULL, *retry = name;
    for (const char *at = glob; *name || *at;) {
        const bool is_id = *at == '*' && at > glob && at[-1] == '/' && strchr("/ ", at[1]);
        if (*at == '*' && !is_id) {
            star = ++at;
            retry = name;
        } else if (*at == *name) {
            at++;
            name++;
        } else if (star && *retry) {
            at = star;
            name = ++retry;
        } else {
            return false;
        }
    }
    return true;
}

/* Words in one case, or a version such as "v1". */
static bool is_plain(struct muster_bytes segment)
{
    bool has_lower = false, has_upper = false;
    if (segment.size == 2 && segment.at[0] == 'v')
        return true;
    for (size_t i = 0, size = 0; i < segment.size; i++) {
        size = isalpha(segment.at[i]) ? size + 1 : 0;
        has_lower = size > 0 && (has_lower || islower(segment.at[i]));
        has_upper = size > 0 && (has_upper || isupper(segment.at[i]));
        if (isdigit(segment.at[i]) || (has_lower && has_upper) || size > OUTLINE_WORD_MAX)
            return false;
    }
    return true;
}

static void add_outline(struct muster_text *t, const char *name)
{
    const char *path = strstr(name, " /"), *last = strrchr(name, ' ');
    if (!path) { /* a table such as events_v2 */
        const bool is_subject = strncmp(name, "PUB ", 4) == 0 || strncmp(name, "SUB ", 4) == 0;
        const char *table =
            last && !is_subject && strpbrk(last, "0123456789N") && islower((uint8_t)last[1])
                ? last
                : name + strlen(name);
        muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)name, table - name});
        return;
    }
    muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)name, path + 1 - name});
    struct muster_bytes rest = {(const uint8_t *)path + 2, strcspn(path + 2, " ")}, segment;
    bool is_data = false, goes_on = true;
    for (int i = 0; goes_on && i < OUTLINE_SEGMENTS; i++) {
        goes_on = muster_text_split(&rest, '/', &segment);
        muster_text_add(t, "/");
        muster_text_add_bytes(t, !is_data && is_plain(segment) ? segment : muster_text_bytes("*"));
        is_data |= call_segment_precedes_data(segment);
    }
}

bool call_pattern_matches(const char *pattern, const char *name, uint32_t position)
{
    char text[2 * MUSTER_CALL_SIZE];
    struct muster_text t = muster_text_in(text, sizeof text);
    if (!strstr(pattern, " [")) {
        add_outline(&t, name);
        return matches_glob(pattern, name) || matches_glob(pattern, text);
    }
    muster_text_add(&t, name);
    muster_text_add_number(&t, " [", position);
    muster_text_add(&t, "]");
    return matches_glob(pattern, text);
}
