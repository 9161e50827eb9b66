/* SPDX-License-Identifier: Apache-2.0 */
/* Groups for the databases that a program tries to reach. They accept any password. Unless a
 * Procfile declares them, they sync every commit, so that a finding is the program's. */
#include "tools/muster/new/program_draft.h"

#include <assert.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct {
    const char *group, *title, *server;
    uint16_t port;
} kinds[DRAFT_DATABASES] = {
    [DRAFT_POSTGRES] = {"postgres", "PostgreSQL", "postgres", POSTGRES_PORT},
    [DRAFT_MYSQL] = {"mysql", "MySQL", "mariadbd", MYSQL_PORT},
    [DRAFT_REDIS] = {"redis", "Redis", "redis-server", REDIS_PORT},
};

const char *draft_find_program(struct program_draft *d, const char *name)
{
    const char *path = getenv("PATH"), *found = NULL;
    char *rest = TEXT(d, "%s:/usr/sbin", path ? path : "/usr/bin");
    for (const char *directory; (directory = strsep(&rest, ":"));)
        if (access(TEXT(d, "%s/%s", directory, name), X_OK) == 0)
            return rest ? name : TEXT(d, "%s/%s", directory, name);
    glob_t versions = {0}; /* Debian keeps these off the PATH */
    if (glob(TEXT(d, "/usr/lib/postgresql/[1-9][0-9]/bin/%s", name), 0, NULL, &versions) == 0)
        found = TEXT(d, "%s", versions.gl_pathv[versions.gl_pathc - 1]);
    globfree(&versions);
    return found;
}

bool draft_add_database(struct program_draft *d, const char *host, uint16_t port)
{
    for (size_t i = 0; i < DRAFT_DATABASES; i++) {
        if (kinds[i].port != port || d->database[i].host)
            continue;
        d->database[i].host = TEXT(d, "%s", host);
        d->database[i].server = draft_find_program(d, kinds[i].server);
        return d->database[i].server;
    }
    return false;
}

uint16_t draft_database_port(const struct program_draft *d, enum draft_database which)
{
    return d->database[which].port ? d->database[which].port : kinds[which].port;
}

bool draft_has_database(const struct program_draft *d, const char *host, uint16_t port)
{
    for (enum draft_database i = DRAFT_POSTGRES; i < DRAFT_DATABASES; i++)
        if (draft_database_port(d, i) == port && d->database[i].host)
            return strcmp(d->database[i].host, host) == 0;
    return false;
}

bool draft_learn_logins(struct program_draft *d, const struct trial *t)
{
    struct draft_group *postgres = &d->database[DRAFT_POSTGRES], *mysql = &d->database[DRAFT_MYSQL];
    if (postgres->server && !postgres->user && t->postgres_user[0] && t->postgres_database[0]) {
        postgres->user = TEXT(d, "%s", t->postgres_user);
        postgres->database = TEXT(d, "%s", t->postgres_database);
        return true;
    }
    if (!mysql->server || mysql->database || !t->mysql_database[0])
        return false;
    mysql->database = TEXT(d, "%s", t->mysql_database);
    return true;
}

const char *draft_database_list(struct program_draft *d)
{
    const char *list = "";
    for (size_t i = 0; i < DRAFT_DATABASES; i++)
        if (d->database[i].server)
            list = TEXT(d, "%s, %s", list, kinds[i].group);
    return list;
}

const char *draft_describe_database(struct program_draft *d, enum draft_database which)
{
    const struct draft_group *g = &d->database[which];
    if (!g->host)
        return NULL;
    const char *need = TEXT(d, "app needs %s at %s:%u", kinds[which].title, g->host,
                            draft_database_port(d, which));
    if (!g->server)
        return TEXT(d, "%s. Install %s, uncomment the group '%s', and list it under app's `after`",
                    need, kinds[which].server, kinds[which].group);
    return TEXT(d, "%s, which the group '%s' provides%s", need, kinds[which].group,
                which == DRAFT_REDIS || d->release
                    ? ""
                    : ". It starts empty; app's `setup` can create tables");
}

/* ---- writing ---- */

static const char *postgres_keys(struct program_draft *d, const struct draft_group *g,
                                 const char *server)
{
    const int directory = (int)(strlen(server) - strlen("postgres"));
    const bool creates = g->database && strcmp(g->database, "postgres") != 0;
    return TEXT(d,
                "  env: {PGDATA: $(MUSTER_STATE)/data, TZ: UTC%s}\n"
                "  setup:\n"
                "    - sh\n"
                "    - -ec\n"
                "    - |\n"
                "      initdb -U %s -A trust -E UTF8 --no-locale --no-sync\n"
                "      echo 'host all all all trust' >$PGDATA/pg_hba.conf\n"
                "%s"
                "      # From version 14 on, a restart need not sync each file.\n"
                "      sed -i -E 's/^#(recovery_init_sync_method).*/\\1 = syncfs/' "
                "$PGDATA/postgresql.conf\n"
                "  # A power failure can leave an empty lock file, which would prevent a start.\n"
                "  run: [sh, -c, 'rm -f $PGDATA/postmaster.pid; exec postgres -h \"*\" -k \"\"\n"
                "        --shared_buffers=16MB --dynamic_shared_memory_type=mmap "
                "--max_files_per_process=64%s']\n"
                "  stop_signal: SIGINT\n"
                "  ready: {output: ready to accept connections}\n",
                directory > 0 ? TEXT(d, ", PATH: '%.*s:$(PATH)'", directory - 1, server) : "",
                g->user ? g->user : "postgres",
                creates ? TEXT(d, "      echo 'create database \"%s\"' | postgres --single -F "
                                  "postgres\n", g->database)
                        : "",
                g->options && g->options[0] ? TEXT(d, "\n       %s", g->options) : "");
}

static const char *group_keys(struct program_draft *d, enum draft_database which)
{
    const struct draft_group *g = &d->database[which];
    const char *server = g->server ? g->server : kinds[which].server;
    if (which == DRAFT_POSTGRES)
        return postgres_keys(d, g, server);
    if (which == DRAFT_REDIS)
        return TEXT(d,
                    "  # Redis does not start if a power failure has left zeros in its log.\n"
                    "  run: [sh, -c, 'cd $MUSTER_STATE; for f in *.aof */*.manifest; do\n"
                    "        [ -f $f ] && echo y | redis-check-aof --fix $f; done; exec %s\n"
                    "        --protected-mode no%s']\n"
                    "  ready: {output: Ready to accept connections}\n",
                    server, g->options ? g->options : " --appendonly yes --appendfsync always");
    const char *options = "";
    char *rest = TEXT(d, "%s", g->options ? g->options : "");
    for (const char *word; (word = strsep(&rest, " "));)
        options = word[0] ? TEXT(d, "%s,\n        %s", options, word) : options;
    return TEXT(d,
                "  run: [%s, --no-defaults, --datadir=$(MUSTER_STATE), --skip-grant-tables,\n"
                "        --socket=/tmp/mysql.sock, --init-file=/etc/init.sql,\n"
                "        --innodb-log-file-size=8M, --innodb-buffer-pool-size=16M%s]\n"
                "  files: {/etc/init.sql: {text: 'create database if not exists `%s`;'}}\n"
                "  ready: {output: ready for connections}\n",
                server, options, g->database ? g->database : "test");
}

/* The key that makes a database reachable by the name that the program uses. At localhost, too,
 * it keeps a machine of its own, so that network faults apply. */
static const char *address_key(struct program_draft *d, enum draft_database which)
{
    const struct draft_group *g = &d->database[which];
    const char *owner = NULL;
    assert(which < DRAFT_DATABASES && g->host && kinds[which].group);
    if (strcmp(g->host, "localhost") == 0)
        return TEXT(d, "  aliases: ['localhost:%u']\n", draft_database_port(d, which));
    for (size_t i = 0; i < DRAFT_DATABASES && !owner; i++)
        if (d->database[i].server && strcasecmp(kinds[i].group, g->host) == 0)
            owner = kinds[i].group;
    for (size_t i = 0; i < which && !owner; i++)
        if (d->database[i].server && d->database[i].host &&
            strcasecmp(d->database[i].host, g->host) == 0)
            owner = kinds[i].group;
    if (strcasecmp(owner ? owner : g->host, kinds[which].group) == 0)
        return "";
    return owner ? TEXT(d, "  network: %s  # shares its address and localhost\n", owner)
                 : TEXT(d, "  aliases: [%s]\n", g->host);
}

void draft_write_databases(FILE *out, struct program_draft *d)
{
    for (enum draft_database i = DRAFT_POSTGRES; i < DRAFT_DATABASES; i++) {
        if (!d->database[i].host)
            continue;
        char *rest = TEXT(d, "%s:\n%s%s", kinds[i].group, address_key(d, i), group_keys(d, i));
        for (const char *line; (line = strsep(&rest, "\n")) && line[0];)
            fprintf(out, "    %s%s\n", d->database[i].server ? "" : "# ", line);
    }
}
