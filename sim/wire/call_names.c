/* SPDX-License-Identifier: Apache-2.0 */
/* See call_names.h. */
#include "sim/wire/call_names.h"

#include "core/base/crc32c.h"
#include "sim/coverage/word_class.h"
#include "sim/redis/call.h"

#include <ctype.h>

#define KEYWORD_MAX   20 /* bytes */
#define DIGEST_SHOWN  6  /* hexadecimal digits */
#define PATH_WORD_MAX 15 /* letters; a longer word may be a token */
#define ACRONYM_MAX   4
#define LONG_NAME     512 /* bytes that count towards the digest of a name that does not fit */
#define HEAD_SHOWN    24  /* bytes of such a name before its digest */

/* ---- words ---- */

static bool is_letter(uint8_t c)
{
    return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
}

static bool is_word_byte(uint8_t c)
{
    return is_letter(c) || (c >= '0' && c <= '9') || c == '_';
}

void call_add_word(struct muster_text *name, struct muster_bytes word)
{
    if (word.size == 0 || name->length + 1 + word.size > CALL_NAME_MAX)
        return;
    muster_text_add(name, name->length > 0 ? " " : "");
    muster_text_add_bytes(name, word);
}

/* Add it in upper case. False if it does not look like a keyword. */
static bool add_keyword(struct muster_text *name, struct muster_bytes word)
{
    uint8_t upper[KEYWORD_MAX];
    if (word.size == 0 || word.size > sizeof upper)
        return false;
    for (size_t i = 0; i < word.size; i++) {
        if (!is_letter(word.at[i]) && (i == 0 || !memchr("._-", word.at[i], 3)))
            return false;
        upper[i] = is_letter(word.at[i]) ? word.at[i] & ~0x20 : word.at[i];
    }
    call_add_word(name, (struct muster_bytes){upper, word.size});
    return true;
}

static size_t count_while(struct muster_bytes text, int (*is)(int))
{
    size_t size = 0;
    while (size < text.size && is(text.at[size]))
        size++;
    return size;
}

static bool is_fixed_word(struct muster_bytes word, bool in_path)
{
    const struct muster_word found = muster_word_at(word.at, word.size, in_path);
    return found.class == MUSTER_WORD_FIXED && found.size == word.size &&
           (!in_path || word.size <= PATH_WORD_MAX);
}

/* Such as "v2" or "v1beta1". */
static bool is_version(struct muster_bytes word)
{
    if (!call_begins_with(call_take(&word, 1), "v"))
        return false;
    const size_t digits = call_take(&word, count_while(word, isdigit)).size;
    const struct muster_bytes stage = call_take(&word, count_while(word, islower));
    return digits >= 1 && digits <= 2 && word.size <= 1 &&
           word.size == count_while(word, isdigit) && word_listed(stage, " ALPHA BETA ");
}

/* Its parts are words with a vowel, and at most one acronym, which random letters seldom are. */
static bool is_camel_case(struct muster_bytes text)
{
    size_t acronyms = 0, letters = 0, words = 0;
    while (text.size > 0) {
        const size_t capitals = count_while(text, isupper);
        if (capitals > 1 || (capitals == 1 && text.size == 1)) {
            const struct muster_bytes rest = {text.at + capitals, text.size - capitals};
            const size_t lower = count_while(rest, islower);
            const bool is_plural = lower == 1 && rest.at[0] == 's';
            const size_t size = is_plural ? capitals + 1 : capitals - (lower > 0);
            if (++acronyms > 1 || call_take(&text, size).size > ACRONYM_MAX)
                return false;
            continue;
        }
        struct muster_bytes rest = {text.at + capitals, text.size - capitals};
        const struct muster_bytes word = call_take(&text, capitals + count_while(rest, islower));
        size_t vowels = 0;
        for (size_t i = 0; i < word.size; i++)
            vowels += strchr("aeiouy", word.at[i] | 0x20) != NULL;
        if (word.size < 2 || word.size > PATH_WORD_MAX || vowels == 0)
            return false;
        letters += word.size;
        words++;
    }
    return words > 0 && 2 * letters >= 5 * words;
}

/* Takes the text up to the next '_', '-' or '.', which stays. */
static struct muster_bytes take_part(struct muster_bytes *text)
{
    size_t size = 0;
    while (size < text->size && !memchr("_-.", text->at[size], 3))
        size++;
    return call_take(text, size);
}

/* Whether it consists of words that are no data, joined by '_', '-' or '.'. */
static bool is_fixed_segment(struct muster_bytes text)
{
    for (; text.size > 0; call_take(&text, 1)) {
        const struct muster_bytes part = take_part(&text);
        const bool is_mixed = count_while(part, islower) < part.size;
        if (part.size > 0 && !is_fixed_word(part, true) && !is_version(part) &&
            !(is_mixed && is_camel_case(part)))
            return false;
    }
    return true;
}

/* A table or a function. Its parts may end in a version; a date or an id becomes "N". */
static void add_identifier(struct muster_text *name, struct muster_bytes text)
{
    char shown[MUSTER_CALL_SIZE];
    struct muster_text t = muster_text_in(shown, sizeof shown);
    bool has_word = false;
    while (text.size > 0) {
        const struct muster_bytes part = take_part(&text);
        struct muster_bytes rest = part;
        const struct muster_bytes letters = call_take(&rest, count_while(rest, isalpha));
        const bool is_shown = letters.size > 0 && is_fixed_word(letters, false) && rest.size <= 2 &&
                              count_while(rest, isdigit) == rest.size;
        has_word |= is_shown;
        muster_text_add_bytes(&t, is_shown || part.size == 0 ? part : muster_text_bytes("N"));
        muster_text_add_bytes(&t, call_take(&text, 1));
    }
    if (has_word)
        call_add_word(name, muster_text_bytes(shown));
}

/* Wildcards and the like are shown, but not '*', which is a wildcard of `calls`. */
static bool is_fixed_token(struct muster_bytes token)
{
    if (token.size == 1 && memchr("+#>", token.at[0], 3))
        return true;
    call_take(&token, call_begins_with(token, "$"));
    return is_fixed_segment(token);
}

void call_add_subject(struct muster_text *name, struct muster_bytes subject)
{
    char shown[MUSTER_CALL_SIZE];
    struct muster_text t = muster_text_in(shown, sizeof shown);
    while (call_begins_with(subject, "/")) /* which would look like HTTP */
        call_take(&subject, 1);
    for (bool is_data = false; subject.size > 0;) {
        size_t size = 0;
        while (size < subject.size && !memchr("./:", subject.at[size], 3))
            size++;
        const struct muster_bytes token = call_take(&subject, size);
        const bool is_shown = !is_data && is_fixed_token(token);
        if (name->length + t.length + 2 + (is_shown ? size : 1) > CALL_NAME_MAX)
            break;
        muster_text_add_bytes(&t, is_shown ? token : muster_text_bytes("N"));
        muster_text_add_bytes(&t, call_take(&subject, 1));
        is_data |= call_segment_precedes_data(token);
    }
    call_add_word(name, muster_text_bytes(shown));
}

/* ---- Redis ---- */

/* Take a line such as "$3". */
static bool take_length(struct muster_bytes *rest, char type, uint64_t *ret)
{
    struct muster_bytes digits;
    return rest->size > 0 && *call_take(rest, 1).at == (uint8_t)type &&
           muster_text_split(rest, '\r', &digits) && muster_text_parse_u64(digits, ret) == 0 &&
           call_take(rest, 1).size == 1;
}

/* Empty if it is cut off. */
static struct muster_bytes take_argument(struct muster_bytes *rest)
{
    uint64_t size;
    if (!take_length(rest, '$', &size) || size > rest->size)
        return call_take(rest, 0);
    const struct muster_bytes argument = call_take(rest, size);
    call_take(rest, 2);
    return argument;
}

static void add_digest(struct muster_text *name, struct muster_bytes digest)
{
    uint64_t value;
    if (muster_text_parse_hex(call_take(&digest, DIGEST_SHOWN), &value) != 0)
        return;
    muster_text_add(name, " ");
    muster_text_add_hex(name, value, DIGEST_SHOWN);
}

bool call_name_redis_command(struct muster_text *name, struct muster_bytes data)
{
    uint64_t count;
    char digest[40];
    if (!take_length(&data, '*', &count))
        return false;
    const bool is_first = name->length == 0;
    const struct muster_bytes command = take_argument(&data);
    if (!add_keyword(name, command))
        return false;
    if (is_first && word_listed(command, "MULTI "))
        (void)call_name_redis_command(name, data);
    if (count < 2 || name->length + 1 + DIGEST_SHOWN > CALL_NAME_MAX)
        return true;
    const struct muster_bytes second = take_argument(&data);
    if (word_listed(command, "EVALSHA EVALSHA_RO ")) {
        add_digest(name, second);
    } else if (word_listed(command, "EVAL EVAL_RO ") && second.size > 0) {
        muster_sha1_hex(second, digest);
        add_digest(name, (struct muster_bytes){(const uint8_t *)digest, sizeof digest});
    } else if (word_listed(command, "FCALL FCALL_RO ")) {
        add_identifier(name, second);
    } else if (word_listed(command, "ACL CLIENT CLUSTER COMMAND CONFIG FUNCTION MEMORY OBJECT "
                                    "PUBSUB SCRIPT SENTINEL XGROUP XINFO ")) {
        (void)add_keyword(name, second);
    }
    return true;
}

/* ---- HTTP ---- */

/* These name the operation even where a key or a secret could stand. */
static bool is_operation(struct muster_bytes segment)
{
    return word_listed(segment, "PUT RANGE DELETERANGE TXN COMPACTION CREATE RENEW DESTROY GET SET "
                              "DELETE LIST INFO REVOKE REFRESH LOOKUP ROTATE ");
}

bool call_is_symbol(struct muster_bytes text)
{
    for (size_t i = 0; i < text.size; i++)
        if (!is_word_byte(text.at[i]) && text.at[i] != '.')
            return false;
    return text.size > 0;
}

static void add_path(struct muster_text *name, struct muster_bytes path, bool is_grpc)
{
    bool is_data = false;
    for (bool goes_on = true; goes_on;) {
        struct muster_bytes segment, verb;
        goes_on = muster_text_split(&path, '/', &verb) && path.size > 0;
        (void)muster_text_split(&verb, ':', &segment); /* as in "/jobs/17:cancel" */
        const bool is_shown = is_grpc   ? call_is_symbol(segment)
                              : is_data ? is_operation(segment)
                                        : is_fixed_segment(segment);
        muster_text_add(name, "/");
        muster_text_add_bytes(name, is_shown && verb.size == 0 ? segment : muster_text_bytes("*"));
        if (!goes_on && !is_data && verb.size > 0 && is_fixed_segment(verb) &&
            call_is_symbol(verb)) {
            muster_text_add(name, " ");
            muster_text_add_bytes(name, verb);
        }
        is_data |= call_segment_precedes_data(segment);
    }
}

/* What follows the last separator of a value such as "DynamoDB_20120810.PutItem". */
static struct muster_bytes last_symbol(struct muster_bytes value)
{
    while (value.size > 0 && !is_word_byte(value.at[value.size - 1]))
        value.size--;
    size_t size = 0;
    while (size < value.size && is_word_byte(value.at[value.size - 1 - size]))
        size++;
    call_take(&value, value.size - size);
    return value;
}

void call_http_take_field(struct call_http_request *r, struct muster_bytes name,
                          struct muster_bytes value)
{
    if (muster_text_equal(name, ":method"))
        r->method = value;
    else if (muster_text_equal(name, ":path"))
        r->target = value;
    else if (word_listed(name, "CONTENT-TYPE "))
        r->is_grpc = memmem(value.at, value.size, "application/grpc", strlen("application/grpc"));
    else if (word_listed(name, "X-AMZ-TARGET SOAPACTION X-HTTP-METHOD-OVERRIDE "
                             "X-APOLLO-OPERATION-NAME "))
        r->operation = last_symbol(value);
}

/* Its start and its end say most, and a digest keeps it apart from others. */
static void add_shortened(struct muster_text *name, const struct muster_text *whole)
{
    struct muster_bytes rest = {(const uint8_t *)whole->at, strlen(whole->at)};
    if (rest.size > CALL_NAME_MAX) {
        muster_text_add_bytes(name, (struct muster_bytes){rest.at, HEAD_SHOWN});
        muster_text_add(name, "~");
        muster_text_add_hex(name, muster_crc32c(0, rest.at, rest.size) >> 8, DIGEST_SHOWN);
        muster_text_add(name, "~");
        call_take(&rest, rest.size - (CALL_NAME_MAX - name->length));
        call_take(&rest, rest.at[0] == '*');
    }
    muster_text_add_bytes(name, rest);
}

bool call_name_http(struct muster_text *name, const struct call_http_request *r)
{
    char text[LONG_NAME];
    struct muster_text whole = muster_text_in(text, sizeof text);
    struct muster_bytes query = r->target, path, before, operation = r->operation;
    if (!add_keyword(&whole, r->method))
        return false;
    (void)muster_text_split(&query, '?', &path);
    while (query.size > 0) {
        (void)muster_text_split(&query, '&', &before);
        operation = call_begins_with(before, "Action=") ? last_symbol(before) : operation;
    }
    const bool is_absolute =
        call_begins_with(path, "http://") || call_begins_with(path, "https://");
    for (int i = 0; is_absolute && i < 3; i++) /* the host may have a login */
        (void)muster_text_split(&path, '/', &before);
    if (is_absolute || call_begins_with(call_take(&path, 1), "/")) {
        muster_text_add(&whole, " ");
        add_path(&whole, path, r->is_grpc);
        muster_text_add(&whole, operation.size > 0 ? " " : "");
        muster_text_add_bytes(&whole, operation);
    }
    add_shortened(name, &whole);
    return true;
}

bool call_name_http_request(struct muster_text *name, struct muster_bytes data)
{
    struct call_http_request r = {0};
    struct muster_bytes line, field;
    const bool is_whole = muster_text_split(&data, '\n', &line);
    (void)muster_text_split(&line, ' ', &r.method);
    (void)muster_text_split(&line, ' ', &r.target);
    if (is_whole ? !call_begins_with(line, "HTTP/1.") : !call_begins_with(r.target, "/"))
        return false;
    while (muster_text_split(&data, '\n', &line) && muster_text_split(&line, ':', &field))
        call_http_take_field(&r, field, line);
    return call_name_http(name, &r);
}

/* ---- SQL ---- */

static struct muster_bytes take_through(struct muster_bytes *rest, const char *end)
{
    const uint8_t *found = memmem(rest->at, rest->size, end, strlen(end));
    const size_t size = found ? (size_t)(found - rest->at) : rest->size;
    const struct muster_bytes before = call_take(rest, size);
    call_take(rest, strlen(end));
    return before;
}

static struct muster_bytes take_word(struct muster_bytes *rest)
{
    size_t size = 0;
    while (size < rest->size && is_word_byte(rest->at[size]))
        size++;
    return call_take(rest, size);
}

/* The next word outside of comments and quotes; empty if there is none. Dialects differ in where
 * some of those end, and it gives up at these. *levels gets a low bit of 0 at each opening
 * parenthesis, and loses one at each closing one. */
static struct muster_bytes next_word(struct muster_bytes *sql, uint64_t *levels)
{
    while (sql->size > 0 && !is_word_byte(sql->at[0])) {
        const char first[2] = {(char)sql->at[0]};
        const struct muster_bytes all = *sql;
        struct muster_bytes skipped = call_take(sql, 1);
        if (*first == '(' || (*first == ')' && *levels > 1))
            *levels = *first == '(' ? *levels << 1 : *levels >> 1;
        if (call_begins_with(all, "--"))
            (void)take_through(sql, "\n");
        else if (call_begins_with(all, "/*"))
            skipped = take_through(sql, "*/");
        else if (*first && strchr("'\"`", *first))
            skipped = take_through(sql, first);
        if (memchr(skipped.at, '\\', skipped.size) || memmem(skipped.at, skipped.size, "/*", 2) ||
            !*first || *first == '#' || (*first == '$' && sql->size > 0 && !isdigit(sql->at[0])))
            call_take(sql, SIZE_MAX);
    }
    return take_word(sql);
}

static void skip_any(struct muster_bytes *rest, const char *set)
{
    while (rest->size > 0 && rest->at[0] && strchr(set, rest->at[0]))
        call_take(rest, 1);
}

/* The table or function that comes next, without its schema; empty if something else does. */
static struct muster_bytes take_object(struct muster_bytes *sql)
{
    for (;;) {
        skip_any(sql, " \t\r\n\"`");
        const struct muster_bytes word = take_word(sql);
        skip_any(sql, "\"`");
        if (!call_begins_with(*sql, ".") &&
            !word_listed(word, "ONLY RECURSIVE IGNORE LOW_PRIORITY "))
            return word;
        skip_any(sql, ".");
    }
}

/* Add a keyword such as FROM, and the table after it. False if the statement lacks the keyword.
 * is_exact: it counts neither in the arguments of a function, nor in IS DISTINCT FROM. */
static bool add_clause(struct muster_text *name, struct muster_bytes sql, const char *keywords,
                       bool is_exact)
{
    uint64_t queries = 1; /* a bit for each level of parentheses that has one */
    bool follows_is = false, follows_distinct = false;
    for (struct muster_bytes word; (word = next_word(&sql, &queries)).size > 0;) {
        queries |= word_listed(word, "SELECT ");
        const bool is_clause = !is_exact || ((queries & 1) && !follows_distinct);
        follows_distinct = follows_is && word_listed(word, "DISTINCT ");
        follows_is = word_listed(word, "IS NOT ");
        if (!is_clause || !word_listed(word, keywords))
            continue;
        const struct muster_bytes table = take_object(&sql);
        if (table.size == 0) /* a subquery */
            continue;
        (void)add_keyword(name, word);
        add_identifier(name, table);
        return true;
    }
    return false;
}

static void add_function(struct muster_text *name, struct muster_bytes sql)
{
    const struct muster_bytes function = take_object(&sql);
    if (call_begins_with(sql, "("))
        add_identifier(name, function);
}

static void name_statement(struct muster_text *name, struct muster_bytes sql, bool is_exact)
{
    const struct muster_bytes verb = next_word(&sql, &(uint64_t){0});
    if (!word_listed(verb, "SELECT INSERT UPDATE DELETE WITH BEGIN COMMIT ROLLBACK START END ABORT "
                         "SAVEPOINT RELEASE SET RESET SHOW LISTEN UNLISTEN NOTIFY LOCK UNLOCK CALL "
                         "DO MERGE REPLACE UPSERT COPY TRUNCATE CREATE ALTER DROP GRANT REVOKE "
                         "PREPARE EXECUTE DEALLOCATE DECLARE FETCH CLOSE DISCARD VACUUM ANALYZE "
                         "EXPLAIN REFRESH REINDEX USE XA VALUES CHECKPOINT ")) {
        call_add_word(name, muster_text_bytes("SQL"));
        return;
    }
    (void)add_keyword(name, verb);
    if (word_listed(verb, "SELECT DELETE ") && add_clause(name, sql, "FROM ", is_exact))
        return;
    if (word_listed(verb, "SELECT CALL ")) {
        add_function(name, sql);
    } else if (word_listed(verb, "INSERT REPLACE MERGE UPSERT ")) {
        (void)add_clause(name, sql, "INTO ", is_exact);
    } else if (word_listed(verb, "UPDATE WITH COPY ")) {
        add_identifier(name, take_object(&sql));
    } else if (word_listed(verb, "CREATE ALTER DROP COMMIT ROLLBACK PREPARE ")) {
        const struct muster_bytes what = next_word(&sql, &(uint64_t){0});
        if (word_listed(what,
                        "TABLE INDEX USER ROLE SCHEMA DATABASE TYPE PREPARED TRANSACTION TO "))
            (void)add_keyword(name, what);
    }
}

void call_name_statement(struct muster_text *name, struct muster_text *alias,
                         struct muster_bytes sql)
{
    name_statement(name, sql, true);
    name_statement(alias, sql, false);
}

/* ---- other protocols ---- */

/* Lines of many protocols begin with a verb in upper case. Any other word may be a password. */
static bool is_verb(struct muster_bytes word)
{
    size_t upper = 0;
    while (upper < word.size && word.at[upper] >= 'A' && word.at[upper] <= 'Z')
        upper++;
    if (upper == word.size && upper >= 2)
        return is_fixed_word(word, true);
    return word_listed(word, "GET GETS SET ADD REPLACE APPEND CAS INCR DECR DELETE DEL TOUCH PUT "
                           "READ WRITE RESERVE RELEASE LOCK UNLOCK WATCH PING PUB SUB STATS ");
}

void call_name_other(struct muster_text *name, struct muster_bytes data)
{
    assert(data.size > 0);
    const uint64_t least = UINT64_C(1) << (63 - __builtin_clzll(data.size));
    const struct muster_bytes word = take_word(&data);
    if (data.size > 0 && memchr(" \r\n", data.at[0], 3) && is_verb(word) && add_keyword(name, word))
        return;
    muster_text_add_u64(name, least);
    if (least > 1)
        muster_text_add_number(name, "-", 2 * least - 1);
    muster_text_add(name, least > 1 ? " bytes" : " byte");
}
