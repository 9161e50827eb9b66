/* SPDX-License-Identifier: Apache-2.0 */
/* See credentials.h. */
#include "sim/scenario/stored/credentials.h"

#include "config/yaml/fields.h"
#include "sim/history/http_request.h"
#include "sim/secrets/escapes.h"
#include "sim/secrets/logins.h"

#include <string.h>

#define LOWER      "abcdefghijklmnopqrstuvwxyz"
#define UPPER      "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS     "0123456789"
#define NAME       LOWER UPPER DIGITS "_-."
#define BLANKS     " \t"
#define SEPARATORS " \t\"'=:@,;&<>"
#define WORDS_SIZE 128
#define WORD_MIN   6 /* a shorter word or number is in any log */
#define PHRASE_MIN 16 /* bytes of a value without digits that may be a passphrase */
#define DEPTH_MAX  2

static bool is_one_of(char c, const char *set)
{
    return c && strchr(set, c);
}

static bool has_only(const char *text, const char *set)
{
    return !text[strspn(text, set)];
}

/* Whether a word is in a list such as " a b ". */
static bool is_listed(const char *word, const char *list)
{
    const size_t size = strlen(word);
    for (const char *at = list; size > 0 && (at = strstr(at + 1, word));)
        if (at[-1] == ' ' && at[size] == ' ')
            return true;
    return false;
}

/* ---- names ---- */

/* Write the words of a name in lower case, each after a space. Returns the last one. */
static const char *split_name(const char *name, char words[static WORDS_SIZE])
{
    size_t used = 0, last = 0;
    for (const char *at = name; *at && used + 3 < WORDS_SIZE; at++) {
        const bool is_upper = is_one_of(*at, UPPER);
        if (!is_upper && !is_one_of(*at, LOWER))
            continue;
        if (at == name || !is_one_of(at[-1], is_upper ? UPPER : LOWER UPPER)) {
            words[used++] = ' ';
            last = used;
        }
        words[used++] = (char)(is_upper ? *at - 'A' + 'a' : *at);
    }
    words[used] = 0;
    return words + last;
}

/* As in DBPASS. */
static bool ends_in_pass(const char *word)
{
    const size_t size = strlen(word), suffix = strlen("pass");
    return size > suffix && strcmp(word + size - suffix, "pass") == 0 &&
           !is_listed(word, " bypass compass encompass surpass trespass overpass underpass "
                            "lowpass highpass bandpass multipass onepass askpass ");
}

static bool names_credential(const char *name, bool is_lone_word_enough)
{
    static const char *const parts[] = {
        "passw",   "passphrase", "secret",     "credential",  "token",      "authorization",
        "api key", "apikey",     "access key", "private key", "requirepass", "masterauth"};
    static const char *const plain_keys[] = {" lock key",    " cache key",     " routing key",
                                             " primary key", " partition key", " public key",
                                             " sort key",    " leader key",    " idempotency key"};
    char words[WORDS_SIZE];
    const char *last = split_name(name, words);
    /* Whoever knows the address of a webhook can post to it. */
    const bool is_webhook = strstr(words, "webhook") || strstr(words, " web hook");
    if (is_webhook && is_listed(last, " url uri endpoint "))
        return true;
    if (is_listed(last, " file path dir url uri endpoint host port method mode type encryption "
                        "length size count limit ttl timeout expiry lifetime seconds ms name user "
                        "username prefix header stdin enabled required tokens tokenizer ") ||
        strstr(words, " fencing"))
        return false;
    if (is_webhook)
        return true;
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (strstr(words, parts[i]))
            return true;
    for (size_t i = 0; i < sizeof plain_keys / sizeof *plain_keys; i++)
        if (strstr(words, plain_keys[i]))
            return false;
    const bool is_lone = last == words + 1;
    return is_lone && !is_lone_word_enough
               ? false
               : is_listed(last, " pass pw pin key cookie auth salt jwt pat ") ||
                     ends_in_pass(last) ||
                     (!is_lone && strcmp(last, "pwd") == 0);
}

bool muster_names_credential(const char *name)
{
    return names_credential(name, true);
}

bool muster_names_credential_clearly(const char *name)
{
    return names_credential(name, false);
}

/* ---- values ---- */

static bool has_word(const char *text, const char *word)
{
    for (const char *at = text; (at = strstr(at, word)); at++)
        if ((at == text || !is_one_of(at[-1], LOWER UPPER)) &&
            !is_one_of(at[strlen(word)], LOWER UPPER))
            return true;
    return false;
}

/* Whether the scenario names something by this word. A URL or a list of settings is no name. */
static bool is_name(const struct muster_doc *node, const char *word)
{
    char words[WORDS_SIZE];
    const char *key = node->key ? split_name(node->key, words) : "";
    const bool has_names = is_listed(key, " groups nodes aliases tags ");
    const struct muster_doc *name = strcmp(key, "run") == 0 ? node->first : node;
    if (node->key && name && name->text && has_word(name->text, word) &&
        is_listed(key, " run image user username pguser db database pgdatabase name "))
        return !muster_names_credential(node->key) && has_only(name->text, NAME "/:") &&
               !strstr(name->text, "://");
    for (const struct muster_doc *one = node->first; one; one = one->next) {
        const char *own = one->key ? one->key : one->text;
        if ((has_names && own && strcmp(own, word) == 0) || is_name(one, word))
            return true;
    }
    return false;
}

static bool is_throwaway(const struct credential_search *x, const char *value)
{
    char words[WORDS_SIZE];
    const char *last = split_name(value, words);
    if (strlen(value) < WORD_MIN &&
        (has_only(value, LOWER UPPER) || !strpbrk(value, LOWER UPPER)))
        return true;
    if (strncmp(words, " placeholder", strlen(" placeholder")) == 0 || has_only(value, "0*") ||
        strcmp(value, "10000000") == 0) /* `muster new` writes these */
        return true;
    if (strncmp(value, "1234567890", strlen(value)) == 0)
        return true;
    if (value[0] == '/' && strchr(value, '.') && has_only(value, NAME "/")) /* as in TLS_KEY */
        return true;
    if (!has_only(value, LOWER UPPER "_-"))
        return false;
    return (last == words + 1 &&
            is_listed(last, " password secret changeme changeit example default testing postgres "
                            "postgresql mariadb mongodb rabbitmq minioadmin elastic cassandra "
                            "enabled disabled required optional ")) ||
           (x->root && is_name(x->root, value));
}

static void add(const struct credential_search *x, const char *value)
{
    if (!is_throwaway(x, value))
        muster_redaction_add(x->found, value, strlen(value), x->memory);
}

static const char *copy(const struct credential_search *x, const char *at, size_t size)
{
    return muster_memory_copy(x->memory, at, size);
}

static void add_variable(struct credential_search *x, const struct muster_doc *node,
                         const char *name, bool is_its_value)
{
    if (is_its_value && node->text)
        credentials_add_value(x, node->text);
    const bool is_env = node->key && strcmp(node->key, "env") == 0;
    for (const struct muster_doc *one = node->first; one; one = one->next)
        add_variable(x, one, name,
                     is_its_value || (is_env && one->key && strcmp(one->key, name) == 0));
}

/* The size of $(NAME), ${NAME…} or a word $NAME at `at` in a line; or 0. */
static size_t follow_reference(struct credential_search *x, const char *line, const char *at)
{
    const char *closing = at[1] == '(' ? strchr(at, ')') : at[1] == '{' ? strchr(at, '}') : NULL;
    const char *name = at + 1 + (closing != NULL);
    const size_t size = strspn(name, UPPER DIGITS "_");
    if (!closing && (!is_one_of(*name, UPPER) || (name[size] && !strchr(SEPARATORS, name[size])) ||
                     (at > line && !strchr(SEPARATORS, at[-1]))))
        return 0;
    if (x->root && x->depth < DEPTH_MAX) {
        x->depth++;
        add_variable(x, x->root, copy(x, name, size), false);
        x->depth--;
    }
    return closing ? (size_t)(closing + 1 - at) : 1 + size;
}

/* A program parses words out of values such as "user:password" and "a=1; session=…". */
static void add_part(const struct credential_search *x, const char *at, size_t size, bool is_whole)
{
    while (size > 0 && is_one_of(at[size - 1], BLANKS))
        size--;
    const char *part = copy(x, at, size);
    if (is_whole || (size >= WORD_MIN && !is_one_of(part[size - 1], SEPARATORS)))
        add(x, part);
    /* A request to such a URL has only its path. */
    const char *url = strstr(part, "://"), *path = url ? strchr(url + strlen("://"), '/') : NULL;
    if (path && strlen(path) >= PHRASE_MIN)
        add(x, path);
    for (at = part; *(at += strspn(at, SEPARATORS));) {
        const char *word = copy(x, at, strcspn(at, SEPARATORS));
        const bool is_mixed = strpbrk(word, DIGITS) && !has_only(word, DIGITS "./");
        if (strlen(word) >= WORD_MIN && (is_mixed || (at > part && at[-1] == ':' && *at != '/')))
            add(x, word);
        at += strlen(word);
    }
}

void credentials_add_value(struct credential_search *x, const char *value)
{
    /* Output comes in lines. */
    for (const char *next = value; *(next += strspn(next, " \t\r\n"));) {
        const char *line = copy(x, next, strcspn(next, "\r\n"));
        next += strlen(line);
        line += muster_login_scheme(line, strlen(line));
        const char *rest = line;
        for (const char *at = line; (at = strchr(at, '$'));) {
            const size_t size = follow_reference(x, line, at);
            if (size > 0) {
                add_part(x, rest, (size_t)(at - rest), false);
                rest = at + size;
            }
            at += size > 0 ? size : 1;
        }
        add_part(x, rest, strlen(rest), rest == line);
    }
}

void credentials_add_variable(struct credential_search *x, const char *name, const char *value)
{
    if (muster_names_credential(name))
        credentials_add_value(x, value);
    credentials_add_from(x, value, false);
}

void credentials_add_unnamed(struct credential_search *x, const char *text)
{
    if (strlen(text) >= PHRASE_MIN && !strpbrk(text, "/.:,\r\n"))
        add(x, text);
    for (const char *at = text; *(at += strspn(at, SEPARATORS "\r\n"));) {
        const char *word = copy(x, at, strcspn(at, SEPARATORS "\r\n"));
        const size_t size = strlen(word);
        for (size_t i = 0; i < size; i += 1 + strspn(word + i, LOWER UPPER DIGITS)) {
            const char *part = copy(x, word + i, strspn(word + i, LOWER UPPER DIGITS));
            /* A program may print the host or the path of a URL on its own. */
            if (strlen(part) >= WORD_MIN && strpbrk(part, DIGITS) && !has_only(part, DIGITS))
                add(x, word[0] == '/' ? part : word);
        }
        at += size;
    }
}

void credentials_add_stated(struct credential_search *x, const char *value)
{
    if (!strchr(value, '\n'))
        muster_redaction_add(x->found, value, strlen(value), x->memory);
    credentials_add_value(x, value);
}

/* ---- texts ---- */

static void add_encoded(struct credential_search *x, const char *value)
{
    credentials_add_value(x, strchr(value, '%') ? muster_percent_decode(value, x->memory) : value);
    if (strchr(value, '%'))
        credentials_add_value(x, value);
}

static void add_logins(struct credential_search *x, const char *text)
{
    const size_t size = strlen(text);
    for (struct muster_login one = {0}; (one = muster_login_find(text, size, one.end)).kind;) {
        const char *value = copy(x, text + one.begin, one.end - one.begin);
        const char *user = text + one.begin - 1 - (one.begin > strlen(value) ? strlen(value) : 0);
        /* A password that equals its user, as in "://shop:shop@", is a throwaway one. */
        if (one.kind != MUSTER_LOGIN_PASSWORD || strpbrk(value, DIGITS) || user == text ||
            user[-1] != '/' || strncmp(user, value, strlen(value)) != 0)
            add_encoded(x, value);
    }
    for (const char *at = text; (at = strstr(at, "://"));) { /* a user name alone may be a token */
        at += strlen("://");
        const size_t length = strcspn(at, " \t\r\n\"/:@");
        const bool is_alone = at[length] == '@' || strncmp(at + length, ":@", 2) == 0;
        if (is_alone && length >= WORD_MIN && strcspn(at, DIGITS "$") < length)
            add_encoded(x, copy(x, at, length));
    }
    const char *end = strstr(text, "@tcp("), *at = end; /* as for Go's MySQL driver */
    while (end && at > text && !is_one_of(at[-1], " \t\n\"':"))
        at--;
    if (end && at > text && at[-1] == ':')
        credentials_add_value(x, copy(x, at, (size_t)(end - at)));
}

static void add_private_keys(struct credential_search *x, const char *text)
{
    static const char opening[] = "PRIVATE KEY-----";
    for (const char *at = text, *end; (at = strstr(at, opening));) {
        at += strlen(opening);
        if (!(end = strstr(at, "-----END")))
            return;
        credentials_add_value(x, copy(x, at, (size_t)(end - at)));
        at = end + strcspn(end, "\n");
    }
}

/* The text of an XML element whose name ends at `at`, or null. */
static const char *element_text(const struct credential_search *x, const char *name, const char *at)
{
    static const char cdata[] = "<![CDATA[";
    const bool is_attribute = is_one_of(*at, "\"'"); /* as in <entry key="password">x</entry> */
    if (!is_one_of(at[is_attribute], " >") || *(at += strcspn(at, "<>\n")) != '>')
        return NULL;
    const char *end = at + strcspn(at, "<"), *closing;
    if (strncmp(end, cdata, strlen(cdata)) == 0 && (closing = strstr(end, "]]>")))
        return copy(x, end + strlen(cdata), (size_t)(closing - end) - strlen(cdata));
    if (strncmp(end, "</", 2) != 0 ||
        (!is_attribute && !memmem(end, strcspn(end, ">"), name, strlen(name))))
        return NULL;
    char *value = muster_memory_take(x->memory, (size_t)(end - at)), *to = value;
    for (at++; at < end;) {
        struct muster_escape e = muster_escape_read(at, (size_t)(end - at));
        if (*at != '&' || e.size == 0)
            e = (struct muster_escape){1, 1, {*at}};
        memcpy(to, e.bytes, e.length);
        to += e.length;
        at += e.size;
    }
    return value;
}

/* The lines of a YAML block whose `|` or `>` is at `at`, in a line that begins at `line`. */
static const char *block_text(const struct credential_search *x, const char *line, const char *at)
{
    const size_t indent = strspn(line, " -");
    const char *begin = at + strcspn(at, "\n"), *end = begin;
    while (*end && (strspn(end + 1, " ") > indent || end[1 + strspn(end + 1, " \r")] == '\n'))
        end += 1 + strcspn(end + 1, "\n");
    return copy(x, begin, (size_t)(end - begin));
}

/* The value that follows a name, or null. A line's first name takes the rest of it. */
static const char *value_after(const struct credential_search *x, const char *name, const char *at,
                               bool is_file, const char *line)
{
    const bool begins_line = is_file && line + strspn(line, BLANKS) + strlen(name) == at;
    const char *pair = at + strspn(at, " \t\r\n,\"'"); /* as in name="password" value="x" */
    if (pair > at && strncmp(pair, "value", strlen("value")) == 0 &&
        is_one_of(pair[strlen("value")], "=:\"'"))
        return value_after(x, name, pair + strlen("value"), true, line);
    const char *element = element_text(x, name, at);
    if (element)
        return element;
    const bool takes_word = name[0] == '-' || is_listed(name, " requirepass masterauth ");
    const bool is_quoted_name = is_one_of(*at, "\"'");
    /* An option, a header such as X-Api-Key, or a part of a query is no code. */
    const bool is_data = strchr(name, '-') || memchr(line, '?', (size_t)(at - line));
    is_file |= strchr(name + 1, '-') && *at == ':';
    const char *separator = at + is_quoted_name + (is_file ? strspn(at + is_quoted_name, " ") : 0);
    if (is_one_of(*separator, is_file || is_quoted_name ? "=:" : "="))
        at = separator + 1 + (is_file || is_quoted_name ? strspn(separator + 1, BLANKS) : 0);
    else if (takes_word && *at == ' ')
        at += strspn(at, BLANKS);
    else
        return NULL;
    if (is_file && *separator == ':' && is_one_of(*at, "|>"))
        return block_text(x, line, at);
    if (is_one_of(*at, "\"'"))
        return copy(x, at + 1, strcspn(at + 1, *at == '"' ? "\"\n" : "'\n"));
    const char *value = copy(x, at, strcspn(at, begins_line ? "\r\n" : " \t\r\n,;&}\"'"));
    if (strstr(value, " #"))
        value = copy(x, value, (size_t)(strstr(value, " #") - value));
    /* Code and patterns have such names, too. */
    const bool is_password = is_data || strcasestr(name, "pass") || strcasestr(name, "secret");
    const bool is_code = is_one_of(*value, "-=[{(<|>\\") || (*value != '$' && strchr(value, '('));
    return is_code || (!is_password && (has_only(value, LOWER "_. ") || has_only(value, DIGITS)))
               ? NULL
               : value;
}

static void add_settings(struct credential_search *x, const char *text, bool is_file)
{
    for (const char *at = text, *line = text; *at;) {
        const size_t size = strspn(at, NAME);
        char name[WORDS_SIZE] = "";
        if (size >= strlen("token") && size < sizeof name && is_one_of(at[size], "=:> \"'\r\n"))
            memcpy(name, at, size);
        const char *value = name[0] && muster_names_credential_clearly(name)
                                ? value_after(x, name, at + size, is_file, line)
                                : NULL;
        if (value)
            add_encoded(x, value);
        if (*at == '\n')
            line = at + 1;
        at += size > 0 ? size : 1;
    }
}

void credentials_add_from(struct credential_search *x, const char *text, bool is_file)
{
    add_logins(x, text);
    add_private_keys(x, text);
    add_settings(x, text, is_file);
}
