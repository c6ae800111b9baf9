/* See notices.h. */
#include "proof/audit/constitution/notices.h"

#include <string.h>

#include "common/base/memory.h"

void audit_notices_close(struct audit_notices *notices)
{
    memory_free(notices->all);
    *notices = (struct audit_notices){0};
}

enum conclave_code audit_notices_expect(struct audit_notices *notices, struct audit_notice notice)
{
    if (notices->count == notices->capacity) {
        size_t capacity = notices->capacity == 0 ? 16 : 2 * notices->capacity;
        struct audit_notice *all = memory_resize(notices->all, capacity * sizeof *all);
        if (all == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        notices->all = all;
        notices->capacity = capacity;
    }
    notices->all[notices->count++] = notice;
    return CONCLAVE_OK;
}

static bool fits(const struct audit_notice *notice, const struct audit_event *event)
{
    return !notice->sent && strcmp(notice->kind, event->word) == 0 &&
           (notice->by == NULL || strcmp(notice->by, event->member) == 0) &&
           (notice->proposal == NULL || strcmp(notice->proposal, event->subject) == 0) &&
           (notice->command.size == 0 || slice_is_text(notice->command, event->name));
}

bool audit_notices_match(struct audit_notices *notices, const struct audit_event *event)
{
    size_t at = notices->sent;
    while (at < notices->count && !fits(&notices->all[at], event)) {
        at++;
    }
    if (at == notices->count) {
        return false;
    }
    notices->all[at].sent = true;
    while (notices->sent < notices->count && notices->all[notices->sent].sent) {
        notices->sent++;
    }
    return true;
}

const struct audit_notice *audit_notices_finish(struct audit_notices *notices)
{
    if (notices->sent < notices->count) {
        return &notices->all[notices->sent];
    }
    notices->count = 0;
    notices->sent = 0;
    return NULL;
}
