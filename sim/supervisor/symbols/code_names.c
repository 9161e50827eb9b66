/* SPDX-License-Identifier: Apache-2.0 */
/* See code_names.h. */
#include "sim/supervisor/symbols/code_names.h"

#include <ctype.h>
#include <fnmatch.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RUST_HASH_BYTES 17

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Leaves out the characters that separate the parts of a stack, or need quoting in a pattern. */
static void append(char name[SV_NAME_BYTES], const char *text, size_t size)
{
    size_t used = strlen(name);
    for (size_t i = 0; i < size && used + 1 < SV_NAME_BYTES; i++)
        if ((unsigned char)text[i] > ' ' && !strchr("<>()[]*?\"\\", text[i]))
            name[used++] = text[i];
    name[used] = 0;
}

void sv_name_of_go(const char *symbol, char name[SV_NAME_BYTES])
{
    const char *end = strchrnul(symbol, '['), *rest = strrchr(end, ']');
    const char *slash = memrchr(symbol, '/', end - symbol), *start = slash ? slash + 1 : symbol;
    const size_t digits = start[0] == 'v' ? strspn(start + 1, "0123456789") : 0;
    name[0] = 0;
    if (slash && digits && start[1 + digits] == '.') { /* raft/v3.Step */
        const char *before = memrchr(symbol, '/', slash - symbol);
        const char *package = before ? before + 1 : symbol;
        append(name, package, slash - package);
        start += 1 + digits;
    }
    append(name, start, end - start);
    if (rest)
        append(name, rest, strlen(rest));
}

void sv_name_append(char name[SV_NAME_BYTES], const char *part, size_t size)
{
    const char *arguments = memchr(part, '<', size);
    if (size == 0 || arguments == part || starts_with(part, "{impl#"))
        return;
    if (name[0])
        append(name, "::", 2);
    append(name, part, arguments ? (size_t)(arguments - part) : size);
}

/* ---- Mangled names. libstdc++'s demangler would make names depend on its version. ---- */

/* Rust writes `<a::B<T> as c::D>` as "_$LT$a..B$LT$T$GT$$u20$as$u20$c..D$GT$". Keep a::B. */
static void append_identifier(char name[SV_NAME_BYTES], const char *at, const char *end)
{
    if ((end - at == RUST_HASH_BYTES && *at == 'h' &&
         strspn(at + 1, "0123456789abcdef") >= RUST_HASH_BYTES - 1) ||
        starts_with(at, "_GLOBAL__N"))
        return;
    if (starts_with(at, "_$u7b$$u7b$"))
        at += strlen("_$u7b$$u7b$");
    else if (starts_with(at, "_$LT$"))
        at += strlen("_$LT$");
    while (at < end && *at != '$') {
        const size_t size = strnlen(at, end - at), word = strcspn(at, ".$");
        sv_name_append(name, at, word < size ? word : size);
        at += word + strspn(at + word, ".");
    }
}

/* Read a length and an identifier, and append that unless `name` is null. Returns the rest. */
static const char *read_identifier(const char *at, char *name, bool has_separator)
{
    char *start;
    const size_t size = strtoul(at, &start, 10);
    start += has_separator && *start == '_';
    const char *end = start + strnlen(start, size < SV_NAME_BYTES * 16UL ? size : 0);
    if (name)
        append_identifier(name, start, end);
    return end;
}

static const char *behind(const char *at, char last)
{
    at = strchrnul(at, last);
    return at + (*at != 0);
}

static const char *skip_template_arguments(const char *at)
{
    for (int depth = 1; depth > 0 && *at;) {
        if (isdigit((unsigned char)*at)) {
            at = read_identifier(at, NULL, false);
        } else if (*at == 'L') { /* a literal */
            at = behind(at, 'E');
        } else if (strchr("STA", *at) && !islower((unsigned char)at[1])) { /* a numbered item */
            at = behind(at, '_');
        } else {
            depth += strchr("INXJFZ", *at) ? 1 : *at == 'E' ? -1 : 0;
            at++;
        }
    }
    return at;
}

/* The Itanium ABI's encoding, which Rust has also used. */
static void demangle_itanium(const char *at, char name[SV_NAME_BYTES])
{
    const char *last = NULL;
    at += strspn(at, "ZL");
    const bool is_nested = *at == 'N';
    for (at += is_nested ? strspn(at, "NrVKRO") : 0; at[0] && at[1] && (is_nested || !last);) {
        if (isdigit((unsigned char)*at)) {
            last = at;
            at = read_identifier(at, name, false);
        } else if (*at == 'S') {
            sv_name_append(name, "std", strlen("std"));
            at += 2;
        } else if (*at == 'I') {
            at = skip_template_arguments(at + 1);
        } else if (*at == 'B') { /* an ABI tag */
            at = read_identifier(at + 1, NULL, false);
        } else if (*at == 'L') {
            at++;
        } else if (last && (*at == 'C' || *at == 'D')) {
            char own[SV_NAME_BYTES + 1] = "~";
            (void)read_identifier(last, own + 1, false);
            sv_name_append(name, own + (*at == 'C'), strlen(own + (*at == 'C')));
            return;
        } else {
            if (islower((unsigned char)*at))
                sv_name_append(name, "operator", strlen("operator"));
            return;
        }
    }
}

/* Rust's v0 encoding. It has an identifier for each "N" and for the crate. */
static void demangle_rust(const char *at, char name[SV_NAME_BYTES])
{
    for (int missing = 1; *at && missing > 0;) {
        if (isdigit((unsigned char)*at)) {
            at = *at == '0' ? at + 1 : read_identifier(at, name, true);
            missing--;
        } else if (*at == 's' || *at == 'B') { /* a disambiguator, or a back reference */
            at = behind(at, '_');
        } else if (*at == 'N' && at[1]) {
            missing++;
            at += 2;
        } else {
            missing += *at++ == 'C' && name[0];
        }
    }
}

void sv_name_of_symbol(const char *symbol, char name[SV_NAME_BYTES])
{
    name[0] = 0;
    if (starts_with(symbol, "_Z"))
        demangle_itanium(symbol + 2, name);
    else if (starts_with(symbol, "_RN") || starts_with(symbol, "_RI"))
        demangle_rust(symbol + 2, name);
    if (!name[0])
        append(name, symbol, strcspn(symbol, ".@"));
}

/* ---- Runtimes ---- */

static bool matches_any(const char *text, const char *const *globs)
{
    while (*globs && ((**globs != '*' && **globs != *text) || fnmatch(*globs, text, 0) != 0))
        globs++;
    return *globs != NULL;
}

bool sv_is_runtime_binary(const char *name)
{
    static const char *const globs[] = {
        "ld-*", "lib[cm][.-]*", "libpthread[.-]*", "libdl[.-]*", "librt[.-]*", "libresolv[.-]*",
        "libutil.so.1", "libutil-2.*", "libanl[.-]*", "libnsl[.-]*", "libmvec[.-]*",
        "libBrokenLocale[.-]*", "libthread_db[.-]*", "libc_malloc_debug.*",
        "libnss_*", "libgcc_s.*", "libstdc++.*", "libc++*", "libunwind.*", "libatomic.*",
        "libgomp.*", "lib[almt]san.*", "libubsan.*", "libclang_rt.*", "libstd-*",
        "python2*", "libpython*", "java", "libjvm.so", "libjava.so", "libjli.so",
        "libnio.so", "perl", "perl5*", "libperl.*", "ruby", "ruby[23]*", "libruby*", "sh",
        "bash", "dash", "busybox", NULL};
    return matches_any(name, globs);
}

bool sv_is_part_of_python(const char *path)
{
    static const char *const globs[] = {
        "libbz2.*", "liblzma.*", "libz.*", "libzstd.*", "libffi.*", "libexpat.*", "libuuid.*",
        "libmpdec.*", "libssl.*", "libcrypto.*", "libsqlite3.*", "libreadline.*", "libtinfo*",
        "libncurses*", NULL};
    const char *slash = strrchr(path, '/');
    char pattern[PATH_MAX];
    glob_t found = {0};
    if (!slash || !matches_any(slash + 1, globs))
        return strstr(path, "/lib-dynload/") != NULL;
    (void)snprintf(pattern, sizeof pattern, "%.*s/python3*/lib-dynload", (int)(slash - path), path);
    const bool is_beside = glob(pattern, 0, NULL, &found) == 0;
    globfree(&found);
    return is_beside;
}

bool sv_is_runtime_function(const char *name)
{
    static const char *const globs[] = {"_*", "pthread_*", "std::*", "core::*", "alloc::*", NULL};
    return matches_any(name, globs);
}

bool sv_is_runtime_source(const char *path)
{
    static const char *const globs[] = {
        "", "*<*", "*.[sS]", "*/include/c++/*", "*/include/*bits/*", "*/lib/gcc/*", "*/lib/clang/*",
        "*/libgcc/*", "*/libstdc++-v3/*", "*/libsanitizer/*", "*/compiler-rt/*", "*/sysdeps/*",
        "/usr/include/std*.h", "/rustc/*", "/rust/deps/*", "/cargo/registry/*", "*/rustlib/src/*",
        "*/runtime/cgo/*", "/_/GOROOT/*", "*cgo-*-prolog*", "*_cgo_*", "*_testmain.go",
        "*crt1.c", "*/musl-[0-9]*", NULL};
    return matches_any(path, globs);
}

bool sv_is_dependency_source(const char *path)
{
    static const char *const globs[] = {
        "*@v[0-9]*", "*vendor/*", "*/registry/src/*", "*/git/checkouts/*", "*third_party/*",
        "*/_deps/*", "/usr/*include/*", "/usr/share/*", NULL};
    return matches_any(path, globs);
}

bool sv_is_go_runtime_source(const char *path, const char *root, size_t root_size)
{
    static const char packages[] =
        " archive bufio bytes cmp compress container context crypto database debug embed encoding"
        " errors expvar flag fmt go hash html image index internal io iter log maps math mime net"
        " os path plugin reflect regexp runtime slices sort strconv strings sync syscall testing"
        " text time unicode unique vendor weak ";
    const size_t size = strcspn(path, "/");
    if (root_size)
        return strncmp(path, root, root_size) == 0;
    for (const char *at = packages + 1; *at; at = behind(at, ' '))
        if (strncmp(at, path, size) == 0 && at[size] == ' ')
            return true;
    return false;
}

bool sv_is_private_helper(const char *name)
{
    static const char *const shared[] = {"chan*", "select*", "closechan", "newproc", "map*", NULL};
    if (starts_with(name, "runtime."))
        return !matches_any(name + strlen("runtime."), shared);
    return starts_with(name, "core::panicking::") || starts_with(name, "gcWriteBarrier");
}
