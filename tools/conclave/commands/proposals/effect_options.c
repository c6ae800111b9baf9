/* See effect_options.h. */
#include "commands/proposals/effect_options.h"

#include <string.h>

#include "client/words/effect.h"
#include "common/base/commas.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"
#include "shared/constitutions/rules_file.h"
#include "shared/session/member_id.h"

const char *effect_options_given(const struct cli *cli)
{
    static const char *const names[] = {"remove",  "add",        "revoke",
                                        "effects", "no-effects", "member"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (args_given(&cli->args, names[i])) {
            return names[i];
        }
    }
    return NULL;
}

/* Appends the ids in "ada,bob" as the cluster spells them. Returns 0 or the exit status. */
static int read_members(struct cli *cli, const char *text, struct answer members)
{
    int status = 0;
    for (struct slice name; status == 0 && commas_next(&text, &name);) {
        const char *id = scope_safe(&cli->scope, scope_copy(&cli->scope, name));
        status = member_id_resolve_to_sign(cli, &id);
        words_add(members, id);
    }
    return status;
}

/* Appends the effect of one --add or --remove. Returns 0 or the exit status. */
static int add_group_effect(struct cli *cli, const char *option, const char *text,
                            struct answer effects)
{
    struct scope *scope = &cli->scope;
    size_t size = strcspn(text, "=");
    const char *group = scope_copy(scope, slice_of(text, size));
    if (size == 0 || text[size] == '\0' || text[size + 1] == '\0' ||
        strcmp(words_label(group), group) != 0) {
        return cli_usage(cli, "--%s %s: write GROUP=MEMBER, such as leader=ada", option, text);
    }
    bool is_all = strcmp(option, "remove") == 0 && strcmp(text + size + 1, "all") == 0;
    struct answer members = words_list(scope);
    int status = is_all ? 0 : read_members(cli, text + size + 1, members);
    json_t *effect = json_pack("{s:{s:s, s:O}}", scope_format(scope, "group.%s", option), "group",
                               group, is_all ? "all" : "members",
                               is_all ? json_true() : members.json);
    return json_array_append_new(effects.json, effect) != 0 && status == 0 ? cli_no_memory(cli)
                                                                           : status;
}

static int add_group_effects(struct cli *cli, const char *option, struct answer effects)
{
    for (size_t i = 0; i < args_count(&cli->args, option); i++) {
        TRY(add_group_effect(cli, option, args_nth(&cli->args, option, i), effects));
    }
    return 0;
}

static int add_revocations(struct cli *cli, struct answer effects)
{
    for (size_t i = 0; i < args_count(&cli->args, "revoke"); i++) {
        const char *id = args_nth(&cli->args, "revoke", i);
        TRY(member_id_resolve_to_sign(cli, &id));
        json_t *effect = json_pack("{s:{s:s}}", "member.revoke", "id", scope_safe(&cli->scope, id));
        if (json_array_append_new(effects.json, effect) != 0) {
            return cli_no_memory(cli);
        }
    }
    return 0;
}

/* Writes the effects of options, and then those of `file`, which may be empty. */
static int write_effects(struct cli *cli, struct answer effects, const struct rules_file *file,
                         struct body *body)
{
    size_t count = answer_count(file->file, "");
    if (words_amendment(file->file).json != NULL) {
        return cli_usage(cli, "propose a new constitution with `conclave constitution propose`");
    }
    if (count + answer_count(effects, "") > LIMIT_EFFECTS) {
        return cli_usage(cli, "a proposal has at most %u effects", LIMIT_EFFECTS);
    }
    body_key(body, "effects");
    codec_write_array(&body->pairs, (uint32_t)(answer_count(effects, "") + count));
    answer_foreach (effect, effects, "") {
        if (!convert_to_msgpack(&body->pairs, effect.json, &body->problem)) {
            UNREACHABLE("options give no real numbers");
        }
    }
    if (count > 0) {
        size_t head_bytes = count < 16 ? 1 : 3; /* of a fixarray, or an array 16 */
        codec_write_raw(&body->pairs,
                        slice_of(file->packed.data + head_bytes, file->packed.size - head_bytes));
    }
    return 0;
}

int effect_options_write(struct cli *cli, struct body *body)
{
    const char *path = args_text(&cli->args, "effects");
    const char *member = args_text(&cli->args, "member");
    bool removes_all = args_given(&cli->args, "no-effects");
    struct answer effects = words_list(&cli->scope);
    if (effects.json == NULL) {
        return cli_no_memory(cli);
    }
    TRY(add_revocations(cli, effects));
    TRY(add_group_effects(cli, "remove", effects));
    TRY(add_group_effects(cli, "add", effects));
    if (member != NULL) {
        TRY(member_id_resolve_to_sign(cli, &member));
    }
    bool has_effects = path != NULL || answer_count(effects, "") > 0;
    if (removes_all && has_effects) {
        return cli_usage(cli, "--no-effects excludes --add, --remove, --revoke and --effects");
    }
    body_text(body, "member", member);
    if (!has_effects && !removes_all) {
        return 0;
    }
    struct rules_file file;
    rules_file_init(&file, path);
    file.form = &form_of_effects;
    int status = path == NULL ? 0 : rules_file_read(cli, &file);
    status = status == 0 ? write_effects(cli, effects, &file, body) : status;
    rules_file_close(&file);
    return status;
}
