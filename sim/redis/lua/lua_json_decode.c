/* SPDX-License-Identifier: Apache-2.0 */
/* cjson.decode: JSON as a Lua value, with the errors of the cjson in Redis. */
#include "sim/redis/call.h"
#include "sim/redis/lua/lua_json.h"

#include <string.h>
#include <strings.h>

/* Kinds of a token beside the signs { } [ ] , : that stand for themselves. */
enum {
    STRING = 's',
    NUMBER = 'n',
    TRUE = 't',
    FALSE = 'f',
    NOTHING = '0',
    END = '\0',
    WRONG = 'w'
};

struct decoder {
    lua_State *l;
    const struct muster_json_settings *settings;
    const char *text, *at; /* text ends with a zero */
    char *string;          /* room for the longest string */
    size_t string_size;    /* of the token */
    double number;         /* the token's */
    const char *wrong;     /* what is wrong with it */
    size_t began;          /* where it stands */
    int depth;
};

static int fail(struct decoder *d, const char *reason)
{
    d->wrong = reason;
    d->began = (size_t)(d->at - d->text);
    return WRONG;
}

/* Four hexadecimal digits at `at`, or -1. */
static int32_t code_unit(const char *at)
{
    int32_t v = 0;
    for (int i = 0; i < 4; i++) {
        const char *digits = "0123456789abcdef";
        const char *digit = at[i] ? strchr(digits, at[i] | 0x20) : NULL;
        if (!digit)
            return -1;
        v = v * 16 + (int32_t)(digit - digits);
    }
    return v;
}

static char *put_utf8(char *to, int32_t code)
{
    static const unsigned char marks[] = {0, 0, 0xc0, 0xe0, 0xf0};
    int size = code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
    for (int i = size - 1; i > 0; i--, code >>= 6)
        to[i] = (char)(0x80 | (code & 0x3f));
    to[0] = (char)(marks[size] | code);
    return to + size;
}

/* An escape \uXXXX, or two that make one sign; false when it is none. */
static bool read_unicode(struct decoder *d, char **to)
{
    int32_t code = code_unit(d->at + 2);
    size_t size = 6;
    if (code < 0)
        return false;
    if ((code & 0xf800) == 0xd800) {
        bool follows = (code & 0x400) == 0 && d->at[6] == '\\' && d->at[7] == 'u';
        int32_t low = follows ? code_unit(d->at + 8) : -1;
        if (low < 0 || (low & 0xfc00) != 0xdc00)
            return false;
        code = ((code & 0x3ff) << 10 | (low & 0x3ff)) + 0x10000;
        size = 12;
    }
    *to = put_utf8(*to, code);
    d->at += size;
    return true;
}

static int read_string(struct decoder *d)
{
    static const char escapes[] = "\"\"\\\\//b\bt\tn\nf\fr\r";
    char *to = d->string;
    for (d->at++; *d->at != '"';) {
        if (!*d->at)
            return fail(d, "unexpected end of string");
        if (*d->at != '\\') {
            *to++ = *d->at++;
            continue;
        }
        if (d->at[1] == 'u') {
            if (!read_unicode(d, &to))
                return fail(d, "invalid unicode escape code");
            continue;
        }
        size_t i = 0;
        while (escapes[i] && escapes[i] != d->at[1])
            i += 2;
        if (!escapes[i])
            return fail(d, "invalid escape code");
        *to++ = escapes[i + 1];
        d->at += 2;
    }
    d->at++;
    d->string_size = (size_t)(to - d->string);
    return STRING;
}

/* Numbers that strtod knows and JSON does not. */
static bool is_invalid(const char *at)
{
    if (*at == '+')
        return true;
    at += *at == '-';
    if (*at == '0')
        return (at[1] | 0x20) == 'x' || (at[1] >= '0' && at[1] <= '9');
    return *at > '9' && (strncasecmp(at, "inf", 3) == 0 || strncasecmp(at, "nan", 3) == 0);
}

static int read_number(struct decoder *d)
{
    char *end;
    d->number = muster_text_begins_with(d->at, &end);
    if (end == d->at)
        return fail(d, "invalid number");
    d->at = end;
    return NUMBER;
}

static bool read_word(struct decoder *d, const char *word)
{
    size_t size = strlen(word);
    bool found = strncmp(d->at, word, size) == 0;
    d->at += found ? size : 0;
    return found;
}

static int next(struct decoder *d)
{
    d->at += strspn(d->at, " \t\n\r");
    d->began = (size_t)(d->at - d->text);
    char c = *d->at;
    if (c == '\0')
        return END;
    if (strchr("{}[],:", c)) {
        d->at++;
        return c;
    }
    if (c == '"')
        return read_string(d);
    if (c == '-' || (c >= '0' && c <= '9')) {
        if (!d->settings->decode_invalid && is_invalid(d->at))
            return fail(d, "invalid number");
        return read_number(d);
    }
    if (read_word(d, "true"))
        return TRUE;
    if (read_word(d, "false"))
        return FALSE;
    if (read_word(d, "null"))
        return NOTHING;
    if (strchr("iInN+", c) && d->settings->decode_invalid && is_invalid(d->at))
        return read_number(d);
    return fail(d, "invalid token");
}

static void expected(struct decoder *d, const char *what, int found)
{
    static const struct {
        int kind;
        const char *name;
    } names[] = {{'{', "T_OBJ_BEGIN"}, {'}', "T_OBJ_END"},   {'[', "T_ARR_BEGIN"},
                 {']', "T_ARR_END"},   {STRING, "T_STRING"}, {NUMBER, "T_NUMBER"},
                 {TRUE, "T_BOOLEAN"},  {FALSE, "T_BOOLEAN"}, {NOTHING, "T_NULL"},
                 {':', "T_COLON"},     {',', "T_COMMA"},     {END, "T_END"}};
    const char *name = d->wrong;
    for (size_t i = 0; found != WRONG && i < sizeof(names) / sizeof(names[0]); i++)
        if (names[i].kind == found)
            name = names[i].name;
    (void)luaL_error(d->l, "Expected %s but found %s at character %d", what, name,
                     (int)d->began + 1);
}

static void push_value(struct decoder *d, int token);

static void descend(struct decoder *d, int slots)
{
    d->depth++;
    if (d->depth > d->settings->decode_depth || !lua_checkstack(d->l, slots))
        (void)luaL_error(d->l, "Found too many nested data structures (%d) at character %d",
                         d->depth, (int)(d->at - d->text));
    lua_newtable(d->l);
}

static void push_object(struct decoder *d)
{
    descend(d, 3);
    int token = next(d);
    while (token != '}') {
        if (token != STRING)
            expected(d, "object key string", token);
        lua_pushlstring(d->l, d->string, d->string_size);
        token = next(d);
        if (token != ':')
            expected(d, "colon", token);
        push_value(d, next(d));
        lua_rawset(d->l, -3);
        token = next(d);
        if (token == '}')
            break;
        if (token != ',')
            expected(d, "comma or object end", token);
        token = next(d);
        if (token == '}')
            expected(d, "object key string", token);
    }
    d->depth--;
}

static void push_array(struct decoder *d)
{
    descend(d, 2);
    int token = next(d);
    for (int i = 1; token != ']' || i > 1; i++) {
        push_value(d, token);
        lua_rawseti(d->l, -2, i);
        token = next(d);
        if (token == ']')
            break;
        if (token != ',')
            expected(d, "comma or array end", token);
        token = next(d);
    }
    d->depth--;
}

static void push_value(struct decoder *d, int token)
{
    switch (token) {
    case STRING:
        lua_pushlstring(d->l, d->string, d->string_size);
        return;
    case NUMBER:
        lua_pushnumber(d->l, d->number);
        return;
    case TRUE:
    case FALSE:
        lua_pushboolean(d->l, token == TRUE);
        return;
    case '{':
        push_object(d);
        return;
    case '[':
        push_array(d);
        return;
    case NOTHING: /* nil would take a field out of its table */
        lua_pushlightuserdata(d->l, NULL);
        return;
    default:
        expected(d, "value", token);
    }
}

int muster_json_decode(lua_State *l)
{
    struct decoder d = {.l = l, .settings = lua_touserdata(l, lua_upvalueindex(1))};
    size_t size;
    luaL_argcheck(l, lua_gettop(l) == 1, 1, "expected 1 argument");
    d.text = d.at = luaL_checklstring(l, 1, &size);
    if (size >= 2 && (!d.text[0] || !d.text[1]))
        return luaL_error(l, "JSON parser does not support UTF-16 or UTF-32");
    d.string = lua_newuserdata(l, size + 1);
    push_value(&d, next(&d));
    int token = next(&d);
    if (token != END)
        expected(&d, "the end", token);
    return 1;
}
