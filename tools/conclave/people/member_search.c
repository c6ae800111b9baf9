/* See member_search.h. */
#include "people/member_search.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "common/json/convert.h"

#define PAGE_MEMBERS 1000u

/* Searches one member's labels. Returns whether the label was found, in this member or an earlier
 * one. */
static bool look_at(struct member_search *search, const json_t *member)
{
    const json_t *labels = json_object_get(member, search->role ? "roles" : "classes");
    for (size_t i = 0; i < json_array_size(labels) && !search->found; i++) {
        const char *label = convert_item_text(labels, i);
        search->found = strcmp(label, search->label) == 0;
        if (strcasecmp(label, search->label) == 0) {
            (void)snprintf(search->near, sizeof search->near, "%s", label);
        }
    }
    return search->found;
}

int member_search(struct cli *cli, struct member_search *searches, size_t count)
{
    ASSERT(cli != NULL && (searches != NULL || count == 0));
    char after[LIMIT_ID_BYTES + 1] = "";
    int status = 0;
    for (bool more = count > 0; more && status == 0;) {
        struct body params;
        body_init(&params);
        body_text(&params, "after", after[0] == '\0' ? NULL : after);
        body_u64(&params, "limit", PAGE_MEMBERS);
        json_t *page = session_query(cli, "member.list", &params, &status);
        size_t i;
        const json_t *member;
        size_t found = 0;
        json_array_foreach(json_object_get(page, "items"), i, member)
        {
            found = 0;
            for (size_t j = 0; j < count && strcmp(convert_text(member, "status"), "active") == 0;
                 j++) {
                found += look_at(&searches[j], member);
            }
            (void)snprintf(after, sizeof after, "%s", convert_text(member, "id"));
            if (found == count) {
                break;
            }
        }
        more = found < count && convert_bool(page, "more") && i > 0;
        json_decref(page);
    }
    return status;
}
