/* SPDX-License-Identifier: Apache-2.0 */
/* Gets a named image from docker, podman or skopeo, which handle registries and credentials. */
#include "sim/hosts/images/image_import.h"

#include "config/yaml/inert_text.h"

#define RUN(x, ...) muster_tool_run((const char *const[]){__VA_ARGS__, NULL}, &(x)->memory)

static bool report(struct image_import *x, const char *command, struct muster_tool_result result)
{
    const char *line = strrchr(result.errors, '\n');
    return FAIL(x, "build or pull it first; `%s` failed: %s", command,
                line ? line + 1 : result.errors);
}

static struct muster_tool_result inspect(struct image_import *x, const char *engine)
{
    return RUN(x, engine, "image", "inspect", "--format", "{{.Id}}", x->reference);
}

bool image_engine_find(struct image_import *x, bool pulls, struct image_origin *origin)
{
    static const char *const engines[] = {"docker", "podman", NULL};
    for (const char *const *engine = engines; *engine; engine++) {
        struct muster_tool_result result = inspect(x, *engine);
        if (pulls && result.is_installed && !result.has_succeeded) {
            muster_inert_printf(stderr, "pulling %s with %s\n", x->reference, *engine);
            result = RUN(x, *engine, "pull", "--platform", (IMAGE_PLATFORM), x->reference);
            if (result.has_succeeded)
                result = inspect(x, *engine);
            else
                report(x, TEXT(x, "%s pull", *engine), result);
        }
        if (result.has_succeeded && result.output[0]) {
            *origin = (struct image_origin){.tool = *engine, .version = result.output};
            x->error = NULL;
            return true;
        }
    }
    return false;
}

/* skopeo rejects NAME:TAG@DIGEST, in which the tag means nothing. */
static const char *registry_source(struct image_import *x)
{
    const char *last = muster_path_name(x->reference), *digest = strchr(last, '@');
    const size_t size = (size_t)(last - x->reference) + strcspn(last, digest ? ":@" : "");
    return TEXT(x, "docker://%.*s%s", (int)size, x->reference, digest ? digest : "");
}

bool image_engine_export(struct image_import *x, const struct image_origin *origin)
{
    const bool is_skopeo = strcmp(origin->tool, "skopeo") == 0;
    if (is_skopeo && !RUN(x, "skopeo", "--version").is_installed)
        return FAIL(x, "install docker, podman or skopeo to get it, or give the path of an "
                       "archive, such as ./image.tar");
    muster_inert_printf(stderr, "copying %s with %s\n", x->reference, origin->tool);
    /* A conversion to OCI would drop the health check. The id cannot move, unlike the name. */
    const struct muster_tool_result result =
        is_skopeo ? RUN(x, "skopeo", "copy", registry_source(x),
                        TEXT(x, "docker-archive:%s", origin->path))
                  : RUN(x, origin->tool, "save", "-o", origin->path, origin->version);
    if (!result.has_succeeded)
        return report(x, is_skopeo ? "skopeo copy" : TEXT(x, "%s save", origin->tool), result);
    x->error = NULL; /* of an engine that could not pull it */
    return true;
}
