/* See member_filter.h. */
#include "governance/query/member_filter.h"

#include "common/base/memory.h"
#include "governance/member/invitation.h"

const char *invitation_state_name(enum invitation_state state)
{
    static const char *const names[] = {"none", "valid", "expired", "waiting"};
    ASSERT(state < INVITATION_STATES);
    return names[state];
}

static enum invitation_state invitation_state_from_name(struct slice name)
{
    for (enum invitation_state state = INVITATION_NONE; state < INVITATION_STATES; state++) {
        if (slice_is_text(name, invitation_state_name(state))) {
            return state;
        }
    }
    return INVITATION_STATES;
}

/* Reads a parameter that is a list of at most `most` texts, or NULL. */
static enum conclave_code read_texts(const struct query *query, const char *field,
                                     const msgpack_object *array, uint32_t most,
                                     struct slice *texts, uint32_t *count)
{
    const msgpack_object *items = NULL;
    *count = 0;
    bool valid = array == NULL || codec_get_array(array, 0, most, &items, count) == CONCLAVE_OK;
    for (uint32_t i = 0; valid && i < *count; i++) {
        valid = codec_get_string(&items[i], &texts[i]) == CONCLAVE_OK;
    }
    return valid ? CONCLAVE_OK
                 : query_refuse(query, CONCLAVE_BAD_REQUEST, "%s must be at most %u texts", field,
                                most);
}

static enum conclave_code open_names(struct member_filter *filter,
                                     const struct member_list_params *params)
{
    struct slice names[LIMIT_LISTED_IDS] = {params->named};
    uint32_t count = 1;
    filter->whole_names = params->named.data == NULL;
    const char *field = filter->whole_names ? "any_name" : "named";
    if (filter->whole_names) {
        TRY(read_texts(filter->query, field, params->any_name, LIMIT_LISTED_IDS, names, &count));
    }
    if (count == 0) {
        return CONCLAVE_OK;
    }
    filter->names = memory_allocate_zeroed(count, sizeof *filter->names);
    if (filter->names == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    for (uint32_t i = 0; i < count; i++) {
        TRY(match_open(&filter->names[filter->name_count++], filter->query, field, names[i]));
    }
    return CONCLAVE_OK;
}

enum conclave_code member_filter_open(struct member_filter *filter, const struct query *query,
                                      const struct member_list_params *params)
{
    *filter = (struct member_filter){.query = query,
                                     .status = member_status_from_name(params->status),
                                     .kind = member_kind_from_name(params->kind),
                                     .invited = params->invited,
                                     .invitation = invitation_state_from_name(params->invitation),
                                     .group = params->group};
    const char *wrong =
        params->status.data != NULL && filter->status == 0
            ? "status must be active, applicant, suspended, retired, historic or revoked"
        : params->kind.data != NULL && filter->kind == 0 ? "kind must be model, person or service"
        : params->invitation.data != NULL && filter->invitation == INVITATION_STATES
            ? "invitation must be none, valid, expired or waiting"
            : NULL;
    if (wrong != NULL) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "%s", wrong);
    }
    TRY(read_texts(query, "any_group", params->any_group, LABELS_MAX, filter->any_group.items,
                   &filter->any_group.count));
    TRY(query_now(query, &filter->now_ms));
    return open_names(filter, params);
}

void member_filter_close(struct member_filter *filter)
{
    for (uint32_t i = 0; i < filter->name_count; i++) {
        match_close(&filter->names[i]);
    }
    memory_free(filter->names);
}

bool member_filter_is_set(const struct member_filter *filter)
{
    return filter->status != 0 || filter->kind != 0 || filter->invitation != INVITATION_STATES ||
           filter->group.size > 0 || filter->any_group.count > 0 || filter->name_count > 0;
}

static bool has_fields(const struct member_filter *filter, const struct member *member)
{
    return member->status != MEMBER_TRUSTEE &&
           (filter->status == 0 || filter->status == (int)member->status) &&
           (filter->kind == 0 || filter->kind == (int)member->kind) &&
           (filter->group.size == 0 || member_has_label(member, filter->group)) &&
           (filter->any_group.count == 0 || labels_have_any(&member->classes, &filter->any_group) ||
            labels_have_any(&member->roles, &filter->any_group));
}

static bool has_name(struct member_filter *filter, const struct member *member)
{
    struct match *first = &filter->names[0];
    match_begin(first);
    if (!filter->whole_names) {
        match_add_id(first, member->id);
        (void)match_add(first, member->name, member->id);
        return match_is_complete(first);
    }
    if (!match_may_show(first, member->name, member->id)) {
        return false;
    }
    (void)match_add(first, member->name, member->id); /* folds the name once for all */
    for (uint32_t i = 0; i < filter->name_count; i++) {
        if (match_is_all_of(&filter->names[i], first)) {
            return true;
        }
    }
    return false;
}

static enum conclave_code load_state(const struct member_filter *filter,
                                     const struct member *member, enum invitation_state *state)
{
    struct invitation invitation;
    enum conclave_code code =
        member_has_joined(member)
            ? CONCLAVE_NOT_FOUND
            : invitation_load(filter->query->transaction, member->number, &invitation);
    *state = code != CONCLAVE_OK                     ? INVITATION_NONE
             : invitation.waits != 0                 ? INVITATION_WAITING
             : invitation.until_ms <= filter->now_ms ? INVITATION_EXPIRED
                                                     : INVITATION_VALID;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code member_filter_test(struct member_filter *filter, const struct member *member,
                                      bool *selected, enum invitation_state *invitation)
{
    *selected = has_fields(filter, member) && (filter->name_count == 0 || has_name(filter, member));
    if (filter->name_count > 0) {
        TRY(match_status(filter->names));
    }
    bool tests_invitation = filter->invited || filter->invitation != INVITATION_STATES;
    if (!*selected || (!tests_invitation && invitation == NULL)) {
        return CONCLAVE_OK;
    }
    enum invitation_state state;
    TRY(load_state(filter, member, &state));
    *selected = (!filter->invited || state != INVITATION_NONE) &&
                (filter->invitation == INVITATION_STATES || filter->invitation == state);
    if (invitation != NULL) {
        *invitation = state;
    }
    return CONCLAVE_OK;
}
