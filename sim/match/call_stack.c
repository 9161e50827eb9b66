/* SPDX-License-Identifier: Apache-2.0 */
/* See call_stack.h. */
#include "sim/match/call_stack.h"

#include "sim/redis/call.h"

#include <string.h>

#define LINE_DIGITS 8

/* Split off ":LINE". */
static void read_line(struct muster_code_place *place)
{
    char *colon = strrchr(place->name, ':');
    const size_t digits = colon ? strspn(colon + 1, "0123456789") : 0;
    if (digits == 0 || digits > LINE_DIGITS || colon[1 + digits])
        return;
    for (size_t i = 1; i <= digits; i++)
        place->line = 10 * place->line + (uint32_t)(colon[i] - '0');
    if (place->line)
        *colon = 0;
}

/* Accept a name as Go prints it: "example.com/wal.(*WAL).cut". */
static void simplify_function(char *name)
{
    const char *from = strrchr(name, '/');
    for (from = from ? from + 1 : name; *from; from++) {
        if (*from != '(' && *from != ')')
            *name++ = *from;
        else if (*from == '(' && from[1] == '*')
            from++;
    }
    *name = 0;
}

const char *muster_place_read(const char *list, struct muster_code_place *place)
{
    list += strspn(list, " ");
    size_t size = strcspn(list, "<");
    const char *rest = list[size] ? list + size + 1 : NULL, *position = strstr(list, " (");
    while (size > 0 && list[size - 1] == ' ')
        size--;
    if (position && position < list + size && list[size - 1] == ')') { /* a frame of a stack */
        size -= (size_t)(position - list) + strlen(" ()");
        list = position + strlen(" (");
    }
    size = size < sizeof place->name ? size : 0;
    memcpy(place->name, list, size);
    place->name[size] = 0;
    place->line = 0;
    read_line(place);
    if (!place->line)
        simplify_function(place->name);
    return rest;
}

static bool matches_tail(const char *glob, const char *name, size_t size)
{
    const struct muster_bytes pattern = {(const uint8_t *)glob, strlen(glob)};
    for (size_t i = 0; i < size; i++)
        if ((i == 0 || name[i - 1] == '.' || name[i - 1] == ':') &&
            muster_glob(pattern, (struct muster_bytes){(const uint8_t *)name + i, size - i}))
            return true;
    return false;
}

bool muster_place_is_function(const struct muster_code_place *place, const char *name, size_t size)
{
    const size_t package = strcspn(place->name, ".") + 1;
    if (place->line)
        return false;
    if (place->name[package - 1] && package < size && memcmp(place->name, name, package) == 0)
        return matches_tail(place->name + package, name + package, size - package);
    return matches_tail(place->name, name, size);
}

/* Frames have no directories. */
static bool is_frame(const struct muster_code_place *place, const char *frame)
{
    const char *slash = strrchr(place->name, '/');
    struct muster_code_place own;
    if (!place->line)
        return muster_place_is_function(place, frame, strcspn(frame, " "));
    (void)muster_place_read(frame, &own);
    return own.line == place->line && strcmp(own.name, slash ? slash + 1 : place->name) == 0;
}

static const char *next_frame(const char *frame)
{
    const char *end = strstr(frame, " < ");
    return end ? end + strlen(" < ") : NULL;
}

bool muster_stack_matches(const char *list, const char *stack)
{
    for (struct muster_code_place place; list; stack = next_frame(stack)) {
        list = muster_place_read(list, &place);
        while (stack && !is_frame(&place, stack))
            stack = next_frame(stack);
        if (!stack)
            return false;
    }
    return true;
}

void muster_stack_pattern(const char *stack, char *list, size_t size)
{
    size_t used = 0;
    for (; stack; stack = next_frame(stack)) {
        const size_t name = strcspn(stack, " "), separator = used ? strlen(" < ") : 0;
        if (used + separator + name >= size)
            break;
        memcpy(list + used, stack - separator, separator + name);
        used += separator + name;
    }
    list[used] = 0;
}

int muster_stack_length(const char *stack, int frames, int bytes)
{
    int length = 0;
    for (const char *frame = stack; frame && frames > 0; frames--) {
        frame = next_frame(frame);
        const size_t end = frame ? (size_t)(frame - stack) - strlen(" < ") : strlen(stack);
        if (end > (size_t)bytes)
            return length ? length : bytes;
        length = (int)end;
    }
    return length;
}
