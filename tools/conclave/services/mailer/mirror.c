/* See mirror.h. */
#include "services/mailer/mirror.h"

#include <string.h>

#include "services/mailer/allowance.h"
#include "services/mailer/setup.h"
#include "services/mailer/mailbox.h"

void mirror_list(const struct mailer *mailer, struct answer names)
{
    mailer_set(names, MIRROR_LOGIN, json_true());
    mailer_set(names, MIRROR_OFFSITE, json_true());
    mailer_set(names, MIRROR_LIMITS, json_true());
    for (size_t i = 0; i < mailer->count; i++) {
        mailer_set(names, mailer->mailboxes[i]->recipient.member, json_true());
    }
}

struct answer mirror_export(struct mailer *mailer, struct scope *scope, const char *name)
{
    if (setup_given(mailer, name) != NULL) {
        return answer_borrow(scope, setup_given(mailer, name));
    }
    if (strcmp(name, MIRROR_LIMITS) == 0) {
        return answer_borrow(scope, mailer->limits);
    }
    struct mailbox *box = mailbox_find(mailer, name);
    ASSERT(box != NULL);       /* a deleted mailbox stays as a tombstone */
    mailbox_save(mailer, box); /* which stamps its changes */
    struct answer copy = answer_own(scope, json_deep_copy(box->json));
    (void)json_object_del(answer_at(copy, "link").json, "secret");
    return copy;
}

bool mirror_import(struct mailer *mailer, const char *name, struct answer record)
{
    if (mailer->status != 0 || !json_is_object(record.json)) {
        return false;
    }
    if (setup_given(mailer, name) != NULL) {
        return setup_import_given(mailer, name, record);
    }
    if (strcmp(name, MIRROR_LIMITS) == 0) {
        return allowance_merge(mailer, record);
    }
    return mailbox_name_is_valid(name) && mailbox_merge(mailer, name, record);
}

struct answer mirror_place(struct mailer *mailer, struct scope *scope)
{
    struct answer place = answer_borrow(scope, NULL);
    if (mailer->status == 0) {
        mailer->status = state_read(mailer->cli, mailer->state, "", "place", &place);
    }
    return place;
}

void mirror_import_place(struct mailer *mailer, struct answer place)
{
    const char *cluster = answer_text(answer_borrow(place.scope, mailer->assembly), "cluster");
    if (mailer->role == MAILER_ACTIVE || !answer_is(place, "cluster", cluster)) {
        return;
    }
    struct answer own = mirror_place(mailer, place.scope);
    const struct conclave_place next = {.index = answer_u64(place, "index"),
                                        .position = answer_u64(place, "position")};
    if (mailer->status == 0 &&
        (!answer_is(own, "cluster", cluster) || next.index > answer_u64(own, "index"))) {
        mailer->status = state_write_place(mailer->cli, mailer->state, cluster, &next);
    }
}
