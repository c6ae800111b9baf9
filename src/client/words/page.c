/* See page.h. Ids need no percent-encoding in a path. */
#include "client/words/page.h"

#include <string.h>

#include "client/answer/builder.h"

const char *page_site(struct scope *scope, const char *typed)
{
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                  ".-_~:/[]";
    size_t size = strlen(typed);
    size_t host = strncmp(typed, "https://", 8) == 0  ? 8
                  : strncmp(typed, "http://", 7) == 0 ? 7
                                                      : 0;
    if (host == 0 || size == host || typed[host] == '/' || size >= PAGE_SITE_BYTES ||
        strspn(typed, allowed) != size) {
        return NULL;
    }
    return scope_copy(scope, slice_of(typed, typed[size - 1] == '/' ? size - 1 : size));
}

const char *page_parameter(struct scope *scope, const char *text)
{
    struct builder encoded = builder_begin(scope);
    for (; *text != '\0'; text++) {
        builder_add_slice(&encoded, *text == '+' ? slice_of_text("%2B") : slice_of(text, 1));
    }
    return encoded.text;
}

const char *page_of_subject(struct scope *scope, const char *subject)
{
    size_t size = strcspn(subject, "/");
    return size == 0 ? "/" : scope_format(scope, "/%.*ss%s", (int)size, subject, subject + size);
}

const char *page_of_todo(struct answer item)
{
    /* The other kinds are settled on the page of their subject, or on Home. */
    static const struct {
        const char *kind, *page;
    } pages[] = {
        {"vote", "/polls/{id}"},       {"quorum", "/polls/{id}"},
        {"review", "/proposals/{id}"}, {"plan", "/proposals/{id}"},
        {"report", "/proposals/{id}"}, {"stuck", "/proposals/{id}"},
        {"repeat", "/proposals/{id}"}, {"discuss", "/proposals/{id}"},
        {"revise", "/proposals/{id}"}, {"notices", "/notices"},
        {"apply", "/submit"},          {"applicant", "/members/{id}"},
        {"join", "/members/{id}"},     {"asks", "/people"},
        {"reconsider", "/polls/{id}"}, {"recovery", "/people"},
        {"recover", "/people"},        {"restored", "/notices"},
        {"restorer", "/account"},      {"departure", "/members/{id}"},
        {"depart", "/members/{id}"},
    };
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        if (answer_is(item, "kind", pages[i].kind)) {
            return answer_format(item, pages[i].page);
        }
    }
    return page_of_subject(item.scope, answer_text(item, "on"));
}
