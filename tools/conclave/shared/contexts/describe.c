/* See describe.h. */
#include "shared/contexts/describe.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/answer/builder.h"
#include "shell/frame/warnings.h"

const char *describe_member(struct scope *scope, const struct saved_context *context)
{
    struct key_file file = {.locked = false};
    const char *member = context->key != NULL && key_file_read(context->key, &file) == CONCLAVE_OK
                             ? scope_copy(scope, slice_of_text(file.member_id))
                             : context->member;
    key_file_wipe(&file);
    return member;
}

static const char *cluster_of(struct scope *scope, const struct saved_context *context)
{
    return scope_hex(scope, slice_of(context->cluster, sizeof context->cluster));
}

/* Returns a path as JSON, or NULL. A path that is not UTF-8 is escaped as on a terminal. */
static json_t *path_json(struct scope *scope, const char *path)
{
    json_t *json = path == NULL ? NULL : json_string(path);
    return path == NULL || json != NULL ? json : json_string(scope_safe(scope, path));
}

json_t *describe_json(struct cli *cli, const struct saved_context *context, bool is_current)
{
    struct scope *scope = &cli->scope;
    if (context->problem != NULL) {
        return json_pack("{s:s, s:b, s:s}", "name", context->name, "current", is_current, "problem",
                         scope_safe(scope, context->problem));
    }
    return json_pack("{s:s, s:b, s:s?, s:s?, s:o, s:s, s:o?, s:o?}", "name", context->name,
                     "current", is_current, "assembly", context->assembly, "member",
                     describe_member(scope, context), "endpoints",
                     contexts_endpoints_json(context->address), "cluster",
                     cluster_of(scope, context), "key", path_json(scope, context->key), "ca",
                     path_json(scope, context->ca));
}

void describe_print(struct cli *cli, const struct saved_context *context, bool is_current)
{
    struct scope *scope = &cli->scope;
    const struct output *output = &cli->output;
    const char *member = describe_member(scope, context);
    output_field(output, "context",
                 scope_join(scope, " ", context->name, is_current ? "(current)" : ""));
    output_field(output, "assembly", context->assembly == NULL ? "" : context->assembly);
    output_field(output, "address", context->address);
    output_field(output, "cluster", cluster_of(scope, context));
    output_field(output, "member", member == NULL ? "" : member);
    output_field(output, "key file", access(context->key, F_OK) == 0 ? context->key : "none");
    output_field(output, "trusts", context->ca == NULL ? "" : context->ca);
    output_field(output, "certificate", context->certificate == NULL ? "" : context->certificate);
}

void describe_warn_of_variables(struct cli *cli, const char *current)
{
    static const char *const names[] = {"CONCLAVE_CONTEXT", "CONCLAVE_ENDPOINTS", "CONCLAVE_KEY",
                                        "CONCLAVE_CA"};
    struct builder set = builder_begin(&cli->scope);
    for (size_t i = 0; current != NULL && i < sizeof names / sizeof names[0]; i++) {
        const char *value = getenv(names[i]);
        if (value != NULL && value[0] != '\0' && (i > 0 || strcmp(value, current) != 0)) {
            builder_add_item(&set, " ", names[i]);
        }
    }
    if (set.size > 0) {
        warnings_now(
            cli,
            "the environment overrules the context %s: run `unset %s`, or add --context %s "
            "to each command",
            current, set.text, current);
    }
}
