/* See member_id.h. */
#include "frame/member_id.h"

#include <string.h>
#include <strings.h>

#include "common/codec/envelope.h"
#include "frame/pages.h"
#include "frame/session.h"
#include "common/json/convert.h"

#define LIST_BYTES 640u

/* The members who have an id in another letter case. */
struct spellings {
    size_t count;
    char list[LIST_BYTES]; /* their ids: "Pell or pell" */
};

/* Finds other spellings of `id`, unless a member has exactly this id. Finds none if the user may
 * not read members, so that the cluster decides about the command itself. */
static int find_spellings(struct cli *cli, const char *id, struct spellings *found)
{
    struct body params;
    struct pages pages;
    enum conclave_code code;
    *found = (struct spellings){.count = 0};
    if (id == NULL || !envelope_id_valid(slice_of_text(id))) {
        return 0;
    }
    int status = session_connect(cli);
    if (status != 0) {
        return status;
    }
    body_init(&params);
    body_text(&params, "id", id);
    /* A member's id never changes, so even a node that is catching up may confirm it. */
    json_decref(session_try_since(cli, "member.get", &params, 1, &code));
    if (code == CONCLAVE_OK || code == CONCLAVE_UNAUTHORISED) {
        return 0;
    }
    if (code != CONCLAVE_UNKNOWN_MEMBER) {
        return code == conclave_last_failure(cli->client)->code
                   ? cli_failure(cli, NULL)
                   : cli_error(cli, code, "", "the node's answer to member.get is not valid");
    }
    body_init(&params);
    body_text(&params, "spelled", id); /* older nodes ignore this, and list all members */
    pages_open(&pages, cli, "member.list", "id", &params);
    while (pages_next(&pages)) {
        for (size_t i = 0; i < json_array_size(pages.items); i++) {
            const char *other = convert_text(json_array_get(pages.items, i), "id");
            size_t used = strlen(found->list);
            if (strcasecmp(other, id) == 0) {
                (void)snprintf(found->list + used, sizeof found->list - used, "%s%s",
                               found->count++ == 0 ? "" : " or ", other);
            }
        }
    }
    return pages_close(&pages);
}

int member_id_resolve(struct cli *cli, const char **id)
{
    ASSERT(cli != NULL && id != NULL);
    struct spellings found;
    int status = find_spellings(cli, *id, &found);
    if (status != 0 || found.count == 0) {
        return status;
    }
    if (found.count > 1) {
        return cli_error(cli, CONCLAVE_UNKNOWN_MEMBER, "",
                         "\"%s\" is ambiguous, because several members have this id in another "
                         "letter case: write %s",
                         *id, found.list);
    }
    cli->member_ids = cli->member_ids == NULL ? json_object() : cli->member_ids;
    if (json_object_get(cli->member_ids, found.list) == NULL &&
        json_object_set_new(cli->member_ids, found.list, json_string(found.list)) != 0) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "out of memory");
    }
    *id = convert_text(cli->member_ids, found.list);
    return 0;
}

int member_id_resolve_to_sign(struct cli *cli, const char **id)
{
    int status = session_load_key(cli);
    return status != 0 ? status : member_id_resolve(cli, id);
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
    int status = session_load_key(cli);
    status = status == 0 ? find_spellings(cli, id, &found) : status;
    if (status != 0 || found.count == 0) {
        return status;
    }
    return cli_error(cli, CONCLAVE_DUPLICATE_ID,
                     "ids that differ only in letter case are one person: give somebody else "
                     "another id",
                     "\"%s\" is already a member, as %s", id, found.list);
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
               strcmp(source, "proposal.transfer") == 0;
    }
    return strcmp(field, "id") == 0 && strncmp(source, "member.", strlen("member.")) == 0 &&
           strcmp(source, "member.admit") != 0;
}
