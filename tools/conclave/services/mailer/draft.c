/* See draft.h. */
#include "services/mailer/draft.h"

#include <string.h>

#include "client/report/layout/formatted.h"
#include "common/base/memory.h"
#include "common/codec/text.h"

/* A digest can be about a hundred proposals. Beyond this size it only has their links. */
#define QUOTED_BYTES_MAX (256u * 1024u)

bool draft_may_quote(const struct draft *draft)
{
    bool may_read = answer_is(draft->member, "status", "active") ||
                    answer_is(draft->member, "status", "applicant");
    return draft->has_texts && may_read && !answer_has(draft->fields, "inviter") &&
           draft->quoted_bytes < QUOTED_BYTES_MAX;
}

void draft_quote(struct draft *draft, struct builder *paragraph, const char *text)
{
    ASSERT(draft_may_quote(draft));
    const char *safe_text =
        scope_own(draft->scope, text_safe_copy(slice_of_text(text), TEXT_LINES), memory_free);
    size_t before = paragraph->size;
    for (const char *at = safe_text; at != NULL && *at != '\0';) {
        size_t size = strcspn(at, "\t\n");
        builder_add(paragraph, at == safe_text || at[-1] == '\n' ? "\n> " : "");
        builder_add_slice(paragraph, slice_of(at, size));
        builder_add(paragraph, at[size] == '\t' ? FORMATTED_TAB : "");
        at += size + (at[size] != '\0');
    }
    draft->quoted_bytes += paragraph->size - before;
}
