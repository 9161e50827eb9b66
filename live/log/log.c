/* SPDX-License-Identifier: Apache-2.0 */
/* The daemon's log. */
#include "live/log/log.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/utf8.h"
#include "core/base/text.h"
#include "core/coordinator/reply_errors.h"
#include "live/forks.h"
#include "live/log/log_words.h"
#include "trace/line.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define FILE_MODE 0640
#define TEXT_MAX  2560 /* bytes before escaping: room for the tail of a command's output */
#define LINE_MAX_ (MUSTER_LINE_ESCAPED * TEXT_MAX + 2048)

static const char *const levels[] = {"debug", "info", "warning", "error"};

static char *put_key(char *at, const char *key)
{
    *at++ = ',';
    *at++ = '"';
    at = muster_line_put(at, key);
    *at++ = '"';
    *at++ = ':';
    return at;
}

/* Write the first character of a text, and return its length in the text. Unlike in a trace, an
 * escape stands for a character, not a byte. A byte that is not UTF-8 becomes U+FFFD. */
static size_t put_character(char **at, const char *text, size_t size)
{
    char bytes[5] = "";
    uint32_t character = 0;
    memcpy(bytes, text, muster_utf8_length(text, size));
    const size_t length = muster_utf8_decode(bytes, &character);
    if (*text == '"' || *text == '\\')
        *(*at)++ = '\\';
    if (length > 0 && muster_inert_length(bytes, length) > 0)
        *at = muster_line_put(*at, bytes);
    else
        *at += snprintf(*at, sizeof "\\uffff", "\\u%04x", length > 0 ? character & 0xffff : 0xfffd);
    return length > 0 ? length : 1;
}

static char *put_text(char *at, const char *key, const void *text, size_t size)
{
    const size_t most = size < TEXT_MAX ? size : TEXT_MAX;
    size_t done = 0;
    at = muster_line_put(put_key(at, key), "\"");
    while (done < most)
        done += put_character(&at, (const char *)text + done, size - done);
    return muster_line_put(at, done < size ? " [truncated]\"" : "\"");
}

static char *put_word(char *at, const char *key, const char *word)
{
    return put_text(at, key, word, strlen(word));
}

static char *begin_line(const struct muster_live_log *log, char *at, enum muster_live_level level,
                        const char *event)
{
    char time[MUSTER_LIVE_WALL_ROOM];
    muster_live_wall_text(muster_live_wall(), time);
    at = muster_line_put(at, "{\"time\":\"");
    at = muster_line_put(at, time);
    *at++ = '"';
    at = put_word(at, "level", levels[level]);
    at = put_word(at, "node", log->node);
    return put_word(at, "event", event);
}

/* A descriptor on which a write never blocks. For a pipe or terminal this is a new one; else, or if
 * that fails, fd itself. */
static int without_blocking(int fd)
{
    char path[32];
    snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    struct stat st;
    bool waits = fstat(fd, &st) == 0 && (S_ISCHR(st.st_mode) || S_ISFIFO(st.st_mode));
    int own = waits ? open(path, O_WRONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC) : -1;
    return own >= 0 ? live_own(own) : fd;
}

bool muster_live_is_journal(int fd)
{
    char own[48];
    struct stat st;
    const char *stream = getenv("JOURNAL_STREAM");
    if (!stream || fstat(fd, &st) != 0)
        return false;
    snprintf(own, sizeof own, "%ju:%ju", (uintmax_t)st.st_dev, (uintmax_t)st.st_ino);
    return strcmp(own, stream) == 0;
}

/* A line that was held is only a string, so read the level back from it. */
static const char *priority_of(const char *fields)
{
    static const char *const priorities[] = {"<7>", "<6>", "<4>", "<3>"};
    static const char key[] = "\"level\":\"";
    const char *level = strstr(fields, key);
    for (size_t i = 0; level && i < sizeof levels / sizeof *levels; i++)
        if (strncmp(level + strlen(key), levels[i], strlen(levels[i])) == 0)
            return priorities[i];
    return "";
}

void muster_live_log_init(struct muster_live_log *log, int fd, enum muster_live_level level,
                          const struct muster_place *place)
{
    *log = (struct muster_live_log){.level = level,
                                    .node = place->names[place->index],
                                    .words = {.members = place->names,
                                              .member_count = place->count,
                                              .actions = log->actions}};
    log->fd = log->standard = without_blocking(fd);
    log->owns_standard = log->standard != fd;
    log->is_journal = muster_live_is_journal(fd);
}

static void close_file(int fd)
{
    live_disown(fd);
    close(fd);
}

void muster_live_log_close(struct muster_live_log *log)
{
    muster_live_log_use_file(log, -1);
    if (log->owns_standard)
        close_file(log->standard);
    log->fd = log->standard = -1;
}

void muster_live_log_name_things(struct muster_live_log *log, const struct muster_config *config)
{
    log->config = config;
    log->words.action_count = config->recovery.action_count;
    for (uint32_t i = 0; i < config->recovery.action_count; i++)
        log->actions[i] = config->recovery.action[i].name;
}

int muster_live_log_open_file(const char *path, char *why, size_t size)
{
    const int flags = O_WRONLY | O_APPEND | O_CREAT | O_NONBLOCK | O_NOCTTY | O_CLOEXEC;
    const int fd = open(path, flags, FILE_MODE);
    if (fd < 0)
        snprintf(why, size, "cannot open the log file '%s': %s", path, strerror(errno));
    return fd;
}

void muster_live_log_use_file(struct muster_live_log *log, int fd)
{
    if (log->fd != log->standard)
        close_file(log->fd);
    log->fd = fd >= 0 ? live_own(fd) : log->standard;
}

/* Write as much as fits without blocking. Returns the number of bytes, or -1. If the pipe has room
 * at all, a write of PIPE_BUF bytes does not block. */
static ssize_t write_some(int fd, const char *at, size_t size)
{
    ssize_t n = send(fd, at, size, MSG_DONTWAIT | MSG_NOSIGNAL);
    if (n >= 0 || errno != ENOTSOCK)
        return n;
    struct pollfd room = {.fd = fd, .events = POLLOUT};
    return poll(&room, 1, 0) == 1 ? write(fd, at, size < PIPE_BUF ? size : PIPE_BUF) : -1;
}

/* End a line and write it. If nobody reads the pipe or terminal, the line is lost: a log that
 * cannot be written is no reason to stop leading. repeated: 0 for a line that was not held. */
static void write_line(void *cookie, const char *fields, uint64_t repeated)
{
    struct muster_live_log *log = cookie;
    char line[LINE_MAX_ + 64];
    const char *priority = log->is_journal && log->fd == log->standard ? priority_of(fields) : "";
    char *at = muster_line_put(muster_line_put(line, priority), fields);
    if (repeated > 0)
        at = muster_line_number(put_key(at, "repeated"), repeated);
    *at++ = '}';
    *at++ = '\n';
    if (log->cut && write_some(log->fd, "\n", 1) != 1)
        return;
    log->cut = false;
    for (const char *from = line; from < at;) {
        ssize_t n = write_some(log->fd, from, (size_t)(at - from));
        log->cut = n <= 0 && from > line;
        if (n <= 0)
            return;
        from += n;
    }
}

static void set_timer(struct muster_live_log *log);

static void on_timer(uv_timer_t *timer)
{
    struct muster_live_log *log = timer->data;
    muster_log_repeats_flush(&log->repeats, muster_live_clock());
    set_timer(log);
}

static void set_timer(struct muster_live_log *log)
{
    const muster_time due = muster_log_repeats_deadline(&log->repeats);
    const muster_dur left = muster_time_since(due, muster_live_clock());
    if (due != MUSTER_NEVER)
        uv_timer_start(&log->timer, on_timer, left / MUSTER_MILLISECOND + 1, 0);
}

void muster_live_log_limit_repeats(struct muster_live_log *log, uv_loop_t *loop)
{
    log->repeats = (struct muster_log_repeats){.write = write_line, .cookie = log};
    uv_timer_init(loop, &log->timer);
    log->timer.data = log;
    log->limits = true;
}

void muster_live_log_stop_limiting(struct muster_live_log *log)
{
    muster_log_repeats_flush(&log->repeats, MUSTER_NEVER);
    uv_close((uv_handle_t *)&log->timer, NULL);
    log->limits = false;
}

/* Write the line that reaches up to `at`, unless it repeats a trouble. At debug none is held. */
static void end_line(struct muster_live_log *log, const char *line, char *at, const char *event,
                     struct muster_bytes text)
{
    *at = '\0';
    if (!log->limits || log->level == MUSTER_LIVE_DEBUG) {
        write_line(log, line, 0);
        return;
    }
    muster_log_repeats_add(&log->repeats, muster_live_clock(), event, text, line);
    set_timer(log);
}

void muster_live_log_say(struct muster_live_log *log, enum muster_live_level level,
                         const char *event, const char *text)
{
    muster_live_log_fields(log, level, event, text, (const char *const[]){NULL});
}

void muster_live_log_fields(struct muster_live_log *log, enum muster_live_level level,
                            const char *event, const char *text, const char *const *fields)
{
    char line[LINE_MAX_];
    if (level < log->level)
        return;
    char *at = begin_line(log, line, level, event);
    for (; fields[0]; fields += 2)
        at = put_word(at, fields[0], fields[1]);
    if (text[0])
        at = put_word(at, "text", text);
    end_line(log, line, at, event, muster_text_bytes(text));
}

bool muster_live_log_set_level(struct muster_live_log *log, const char *name)
{
    for (size_t i = 0; i < sizeof levels / sizeof *levels; i++) {
        if (strcmp(name, levels[i]) != 0)
            continue;
        log->level = MUSTER_LIVE_INFO;
        muster_live_log_say(log, MUSTER_LIVE_INFO, "log_level", name);
        log->level = (enum muster_live_level)i;
        return true;
    }
    return false;
}

const char *muster_live_log_level(const struct muster_live_log *log)
{
    return levels[log->level];
}

/* Write a time in seconds with its exact fraction: "12.345s". */
static char *put_time(char *at, const char *key, uint64_t ns)
{
    char text[40];
    if (ns == MUSTER_NEVER)
        return put_word(at, key, "never");
    int n = snprintf(text, sizeof text, "%llu.%09llu", (unsigned long long)(ns / MUSTER_SECOND),
                     (unsigned long long)(ns % MUSTER_SECOND));
    while (n > 2 && text[n - 1] == '0' && text[n - 2] != '.')
        n--;
    text[n++] = 's';
    return put_text(at, key, text, (size_t)n);
}

static char *put_argument(const struct muster_live_log *log, char *at,
                          const struct muster_record *r, const struct muster_event_type *type,
                          uint32_t i)
{
    char name[32];
    muster_line_argument(type, i, name, sizeof name);
    const char *word = muster_log_word_of(r, name, r->arg[i], &log->words);
    bool hex = strchr(type->arg[i], ':') != NULL;
    if (word)
        return put_word(at, name, word);
    if (muster_word_is_time(name)) {
        at = put_time(at, name, r->arg[i]);
        bool ahead = strcmp(name, "until") == 0 && r->arg[i] > r->time && r->arg[i] < MUSTER_NEVER;
        return ahead ? put_time(at, "until_in", r->arg[i] - r->time) : at;
    }
    if (hex) {
        char text[24];
        snprintf(text, sizeof text, "0x%llx", (unsigned long long)r->arg[i]);
        return put_word(at, name, text);
    }
    at = muster_line_number(put_key(at, name), r->arg[i]);
    word = muster_log_name_of(r, name, r->arg[i], &log->words, log->config);
    char key[sizeof name + sizeof "_name"];
    snprintf(key, sizeof key, "%s_name", name);
    return word ? put_word(at, key, word) : at;
}

void muster_live_log_record(struct muster_live_log *log, const struct muster_record *r)
{
    char line[LINE_MAX_];
    const struct muster_event_type *type = muster_event_type(r->kind);
    bool note = r->kind >= MUSTER_EVENT_NOTE;
    uint16_t which = note ? (uint16_t)(r->kind - MUSTER_EVENT_NOTE) : 0;
    enum muster_live_level level = muster_log_level_of(r);
    if (level < log->level)
        return;
    char *at = begin_line(log, line, level, type->name);
    for (uint32_t i = 0; i < 4; i++)
        if (type->arg[i][0])
            at = put_argument(log, at, r, type, i);
    if (note && r->data.size > 0)
        at = put_text(at, "text", r->data.at, r->data.size);
    if (note && which == MUSTER_NOTE_STORE_ERROR && muster_reply_error_advice(r->data)[0])
        at = put_word(at, "advice", muster_reply_error_advice(r->data));
    if (note && which == MUSTER_NOTE_FOREIGN_CLUSTER)
        at = put_word(at, "advice",
                      "the named member belongs to another cluster with this name in this Redis: "
                      "correct 'store', or give each cluster its own 'cluster' name, and restart "
                      "the members that refuse (muster docs deployment)");
    end_line(log, line, at, type->name, r->data);
}
