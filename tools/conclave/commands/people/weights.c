/* See weights.h. */
#include "commands/people/weights.h"

#include "common/json/convert.h"
#include "shared/session/submit_many.h"
#include "shell/frame/warnings.h"

void weights_add(struct answer changes, struct answer member, uint32_t weight, json_t **warnings)
{
    if (weight == 0 || weight == answer_u64(member, "weight")) {
        return;
    }
    warnings_add(
        warnings, "%s to %u",
        answer_format(member, "the list changes the weight of {name} ({id}) from {weight}"),
        weight);
    if (json_array_append_new(changes.json, json_pack("{s:s, s:I}", "id", answer_text(member, "id"),
                                                      "weight", (json_int_t)weight)) != 0) {
        scope_fail(changes.scope);
    }
}

static const char *name_change(const void *changes, size_t i)
{
    return convert_text(json_array_get(changes, i), "id");
}

static void write_change(const void *changes, size_t i, struct body *body)
{
    body_text(body, "id", name_change(changes, i));
    body_u64(body, "weight",
             (uint64_t)json_integer_value(json_object_get(json_array_get(changes, i), "weight")));
}

int weights_check(struct cli *cli, struct answer changes)
{
    if (answer_count(changes, "") == 0) {
        return 0;
    }
    struct answer author = cli_ask(cli, "member.get", PARAMS(param_text("id", cli->author)));
    if (author.json == nullptr) {
        return cli->status;
    }
    bool may = answer_has(author, "powers") ? answer_contains(author, "powers", "membership")
                                            : answer_contains(author, "roles", "chair");
    return may ? 0
               : cli_error(cli, CONCLAVE_UNAUTHORISED,
                           "propose that, or ignore the weights with --columns N=none",
                           "the list changes the weight of %s, which you may not do",
                           name_change(changes.json, 0));
}

int weights_change(struct cli *cli, struct answer changes)
{
    const struct submit_many commands = {.kind = "member.update",
                                         .count = json_array_size(changes.json),
                                         .context = changes.json,
                                         .write = write_change,
                                         .name = name_change};
    size_t accepted;
    TRY(commands.count == 0 ? 0 : submit_many(cli, &commands, &accepted));
    (void)json_array_clear(changes.json);
    return 0;
}
