/* See member_search.h. */
#include "commands/people/member_search.h"

#include <string.h>
#include <strings.h>

/* Searches one member's labels. Returns whether the label was found, in this member or an earlier
 * one. */
static bool search_member(struct scope *scope, struct member_search *search, struct answer member)
{
    answer_foreach (item, member, search->is_role ? "roles" : "classes") {
        const char *label = answer_text(item, "");
        if (strcmp(label, search->label) == 0) {
            search->found = true;
        } else if (strcasecmp(label, search->label) == 0 &&
                   (search->near == NULL || strcmp(label, search->near) != 0)) {
            search->near = scope_copy(scope, slice_of_text(label));
        }
    }
    return search->found;
}

int member_search(struct cli *cli, struct member_search *searches, size_t count)
{
    ASSERT(cli != NULL && (searches != NULL || count == 0));
    struct pager members = pager_open(cli_source(cli), "id", "member.list");
    struct answer member;
    for (size_t found = 0; found < count && pager_next_item(&members, &member);) {
        found = 0;
        for (size_t i = 0; i < count && answer_is(member, "status", "active"); i++) {
            found += search_member(&cli->scope, &searches[i], member);
        }
    }
    return members.code == CONCLAVE_OK ? 0 : cli->status;
}
