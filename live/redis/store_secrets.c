/* SPDX-License-Identifier: Apache-2.0 */
/* The files that a store logs in with: see store_secrets.h. */
#include "live/redis/store_secrets.h"

#include "live/redis/store_tls.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static_assert(STORE_TLS_WHY_MAX <= TEXT_MAX, "a reason of TLS fits into one of the store");

/* Read a file's one line. Returns null, or what is wrong; `line` is undefined then. */
static const char *read_line(int fd, char *line, size_t room)
{
    struct stat st;
    if (fstat(fd, &st) == 0 && !S_ISREG(st.st_mode))
        return "not a regular file";
    ssize_t size = read(fd, line, room - 1);
    if (size < 0)
        return strerror(errno);
    size -= size > 0 && line[size - 1] == '\n';
    size -= size > 0 && line[size - 1] == '\r';
    line[size] = '\0';
    if (size == 0)
        return "it is empty";
    if (size > MUSTER_STORE_PASSWORD_MAX)
        return "the password is longer than 8192 bytes";
    return strcspn(line, "\n") < (size_t)size ? "it must be one line of text" : NULL;
}

/* False: `password` is as it was. */
static bool read_password(const char *path, char password[MUSTER_STORE_PASSWORD_MAX + 1],
                          char why[TEXT_MAX])
{
    char line[MUSTER_STORE_PASSWORD_MAX + sizeof "\r\n" + 1]; /* a byte more shows a longer one */
    const int fd = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    const char *wrong = fd < 0 ? strerror(errno) : read_line(fd, line, sizeof line);
    if (wrong)
        (void)snprintf(why, TEXT_MAX, "cannot use the password_file '%.150s': %s", path, wrong);
    else
        memcpy(password, line, strlen(line) + 1);
    explicit_bzero(line, sizeof line);
    if (fd >= 0)
        close(fd);
    return !wrong;
}

static void say_old_one_serves(struct muster_live_store *s, const char *why)
{
    char text[TEXT_MAX + 48];
    (void)snprintf(text, sizeof text, "%s; what was read before is used", why);
    s->sink.say(s->sink.host, MUSTER_LIVE_WARNING, "store_secret_unusable", text);
}

static bool refresh_password(struct muster_live_store *s, char why[TEXT_MAX])
{
    struct muster_live_store_config *f = &s->config;
    if (!f->password_file[0] || read_password(f->password_file, f->password, why))
        return true;
    if (f->password[0])
        say_old_one_serves(s, why);
    return f->password[0] != '\0';
}

static bool refresh_tls(struct muster_live_store *s, char why[TEXT_MAX])
{
    if (!s->config.tls.on || (s->tls && !store_tls_context_is_stale(s->tls, &s->config.tls)))
        return true;
    struct store_tls_context *newer = store_tls_context_new(&s->config.tls, why);
    if (newer) {
        store_tls_context_free(s->tls);
        s->tls = newer;
    } else if (s->tls) {
        say_old_one_serves(s, why);
    }
    return s->tls != NULL;
}

bool store_secrets_refresh(struct muster_live_store *s, char why[TEXT_MAX])
{
    return refresh_password(s, why) && refresh_tls(s, why);
}

static bool can_use(const char *password_file, const struct muster_store_tls_config *tls,
                    char why[TEXT_MAX])
{
    char password[MUSTER_STORE_PASSWORD_MAX + 1];
    const bool has_password = !password_file[0] || read_password(password_file, password, why);
    explicit_bzero(password, sizeof password);
    return has_password && (!tls->on || store_tls_check_files(tls, why));
}

bool muster_live_store_check_files(const struct muster_live_store_config *config, char *why,
                                   size_t size)
{
    char reason[TEXT_MAX] = "";
    const bool is_usable = can_use(config->password_file, &config->tls, reason) &&
                           can_use(config->sentinel.password_file, &config->sentinel.tls, reason);
    (void)snprintf(why, size, "%s", reason);
    return is_usable;
}
