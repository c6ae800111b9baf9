/* See member_id.h. */
#include "shared/session/member_id.h"

#include <string.h>
#include <strings.h>

#include "common/codec/envelope.h"
#include "shared/session/session.h"

/* The members who have an id in another letter case. */
struct spellings {
    size_t count;
    struct builder list; /* their ids: "Pell or pell" */
};

/* Finds other spellings of `id`, unless a member has exactly this id. Finds none if the user may
 * not read members. The id is then sent as typed, and the cluster accepts or refuses it. */
static int find_spellings(struct cli *cli, const char *id, struct spellings *found)
{
    *found = (struct spellings){.list = builder_begin(&cli->scope)};
    if (id == NULL || !envelope_id_valid(slice_of_text(id))) {
        return 0;
    }
    TRY(session_connect(cli));
    /* A member's id never changes, so even a node that is catching up may confirm it. */
    struct source *source = cli_source(cli);
    struct scope scope = {.parent = &cli->scope};
    (void)!source_ask(source, "member.get", PARAMS(param_text("id", id)), .scope = &scope,
                      .since_index = 1, .is_quiet = true)
        .json;
    enum conclave_code code = source->code;
    int status = 0;
    if (code == CONCLAVE_UNKNOWN_MEMBER) {
        struct pager members = pager_open(source, "id", "member.list",
                                          PARAMS(param_text("spelled", id)), .scope = &scope);
        pager_foreach (member, &members) {
            builder_add_item(&found->list, " or ", answer_text(member, "id"));
            found->count++;
        }
        status = members.code == CONCLAVE_OK ? 0 : cli->status;
    } else if (code != CONCLAVE_OK && code != CONCLAVE_UNAUTHORISED &&
               code != CONCLAVE_PROOF_NEEDED) {
        status = code == conclave_last_failure(cli->client)->code
                     ? cli_failure(cli, NULL)
                     : cli_error(cli, code, "", "the node's answer to member.get is not valid");
    }
    scope_clear(&scope);
    return status == 0 && found->count > 0 && found->list.size == 0 ? cli_no_memory(cli) : status;
}

int member_id_resolve(struct cli *cli, const char **id)
{
    ASSERT(cli != NULL && id != NULL);
    struct spellings found;
    TRY(find_spellings(cli, *id, &found));
    if (found.count == 0) {
        return 0;
    }
    if (found.count > 1) {
        return cli_error(cli, CONCLAVE_UNKNOWN_MEMBER, "",
                         "\"%s\" is ambiguous, because several members have this id in another "
                         "letter case: write %s",
                         *id, found.list.text);
    }
    *id = found.list.text;
    return 0;
}

int member_id_resolve_to_sign(struct cli *cli, const char **id)
{
    TRY(session_load_key(cli));
    return member_id_resolve(cli, id);
}

int member_id_word(struct cli *cli, size_t i)
{
    return i < cli->args.word_count ? member_id_resolve(cli, &cli->args.words[i]) : 0;
}

int member_id_option(struct cli *cli, const char *name)
{
    for (size_t i = 0; i < cli->args.value_count; i++) {
        if (strcmp(cli->args.values[i].option->name, name) == 0) {
            return member_id_resolve(cli, &cli->args.values[i].value);
        }
    }
    return 0;
}

int member_id_check_new(struct cli *cli, const char *id)
{
    struct spellings found = {.count = 0};
    TRY(session_load_key(cli));
    TRY(find_spellings(cli, id, &found));
    if (found.count == 0) {
        return 0;
    }
    return cli_error(cli, CONCLAVE_DUPLICATE_ID,
                     "ids that differ only in letter case are one person: give somebody else "
                     "another id",
                     "\"%s\" is already a member, as %s", id, found.list.text);
}

bool member_id_is_field(const char *source, const char *field)
{
    static const char *const always[] = {"member", "owner", "voter"};
    for (size_t i = 0; i < sizeof always / sizeof always[0]; i++) {
        if (strcmp(field, always[i]) == 0) {
            return true;
        }
    }
    if (strcmp(field, "to") == 0) {
        return strncmp(source, "delegation.", strlen("delegation.")) == 0 ||
               strcmp(source, "proposal.transfer") == 0 || strcmp(source, "proposal.share") == 0;
    }
    return strcmp(field, "id") == 0 &&
           (strncmp(source, "member.", strlen("member.")) == 0 ||
            strncmp(source, "departure.", strlen("departure.")) == 0) &&
           strcmp(source, "member.admit") != 0;
}
