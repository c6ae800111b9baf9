/* See roll_draft.h. */
#include "governance/poll/roll_draft.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/group/group.h"
#include "governance/member/member_table.h"
#include "governance/poll/roll_groups.h"
#include "governance/poll/roll_open.h"
#include "governance/poll/roll_share.h"
#include "governance/state/labels.h"

#define MASK_BYTES_MAX (LIMIT_QUESTIONS / 8u)
#define KNOWN_RIGHTS   256u
#define DRAFT_BYTES    ((size_t)LIMIT_MEMBERS * (ROLL_VOTER_BYTES + 2u * MASK_BYTES_MAX))

void roll_draft_open(struct roll_draft *draft)
{
    *draft = (struct roll_draft){0};
    buffer_init(&draft->voters, DRAFT_BYTES);
    buffer_init(&draft->groups, KV_VALUE_BYTES);
}

void roll_draft_close(struct roll_draft *draft)
{
    buffer_close(&draft->voters);
    buffer_close(&draft->groups);
}

/* Returns whether one of the roles is "expert:<domain>". */
static bool is_expert(const struct labels *roles, struct slice domain)
{
    size_t prefix = sizeof LABEL_EXPERT_PREFIX - 1;
    for (uint32_t i = 0; i < roles->count; i++) {
        struct slice role = roles->items[i];
        if (role.size == prefix + domain.size &&
            memcmp(role.data, LABEL_EXPERT_PREFIX, prefix) == 0 &&
            memcmp(role.data + prefix, domain.data, domain.size) == 0) {
            return true;
        }
    }
    return false;
}

static struct roll_rights rights_of(const struct poll *poll, const struct labels *classes,
                                    const struct labels *roles)
{
    struct roll_rights rights = {.elector = poll->electorate.count == 0 ||
                                            labels_have_any(classes, &poll->electorate)};
    for (uint32_t i = 0; rights.elector && i < poll->veto_class_count; i++) {
        if (labels_have(classes, poll->veto_classes[i])) {
            rights.veto_mask |= UINT64_C(1) << i;
        }
    }
    for (uint32_t i = 0; i < poll->domain_count; i++) {
        if (is_expert(roles, poll->domains[i])) {
            rights.expert_mask |= UINT64_C(1) << i;
        }
    }
    return rights;
}

static void encode_mask(struct buffer *buffer, uint64_t mask, uint32_t count)
{
    for (uint32_t i = count; i > 0; i--) {
        encode_u8(buffer, (uint8_t)(mask >> (8 * (i - 1))));
    }
}

static void add_voter(struct roll_draft *draft, const struct roll_voter *voter)
{
    encode_u32(&draft->voters, voter->member);
    encode_u32(&draft->voters, voter->weight);
    encode_u32(&draft->voters, voter->class_set);
    encode_u8(&draft->voters, voter->elector ? 1 : 0);
    encode_mask(&draft->voters, voter->veto_mask, draft->veto_bytes);
    encode_mask(&draft->voters, voter->expert_mask, draft->expert_bytes);
}

enum conclave_code roll_draft_visit(struct kv_transaction *transaction, const struct poll *poll,
                                    const struct roll_draft *draft, roll_visit *visit,
                                    void *context)
{
    if (poll->roll != 0) {
        return roll_visit_all(transaction, poll->roll, visit, context);
    }
    const size_t size = ROLL_VOTER_BYTES + draft->veto_bytes + draft->expert_bytes;
    for (size_t at = 0; at + size <= draft->voters.size; at += size) {
        const uint8_t *bytes = draft->voters.data + at;
        const struct roll_voter voter = {.member = load_be32(bytes),
                                         .weight = load_be32(bytes + 4),
                                         .class_set = load_be32(bytes + 8),
                                         .elector = bytes[12] != 0};
        visit(context, &voter);
    }
    return CONCLAVE_OK;
}

static void raise_heads(uint64_t *heads, uint64_t mask)
{
    for (; mask != 0; mask &= mask - 1) {
        heads[__builtin_ctzll(mask)]++;
    }
}

/* Adds a member to the roll and its sums, if the member may vote or review. */
static void enrol(struct poll *poll, struct roll_draft *draft, const struct member_row *row,
                  const struct roll_rights *rights)
{
    bool active = row->active || (draft->any_status && rights->elector && row->weight > 0);
    if ((!MUTANT(suspended_on_roll) && !active) || (!rights->elector && rights->expert_mask == 0)) {
        return;
    }
    add_voter(draft, &(struct roll_voter){.member = row->member,
                                          .weight = row->weight,
                                          .class_set = row->class_set,
                                          .elector = rights->elector,
                                          .veto_mask = rights->veto_mask,
                                          .expert_mask = rights->expert_mask});
    raise_heads(poll->veto_heads, rights->veto_mask);
    raise_heads(poll->expert_heads, rights->expert_mask);
    if (rights->elector) {
        poll->roll_heads++;
        poll->roll_weight += row->weight;
    }
}

/* Drafts the roll from the members' records, because there is no table of members before
 * STATE_VERSION_4. */
static enum conclave_code enrol_records(struct machine_context *context, struct poll *poll,
                                        struct roll_draft *draft)
{
    struct key prefix;
    key_begin(&prefix, KEY_MEMBER);
    struct scan scan;
    scan_begin(&scan, &prefix);
    struct slice value;
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, NULL, &value)) == CONCLAVE_OK) {
        struct member member;
        TRY(member_decode(value, &member));
        const struct member_row row = {.member = member.number,
                                       .weight = member.weight,
                                       .class_set = member.class_set,
                                       .active = member.status == MEMBER_ACTIVE};
        const struct roll_rights rights = rights_of(poll, &member.classes, &member.roles);
        enrol(poll, draft, &row, &rights);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* A cache entry: the rights that follow from one combination of classes and roles. Many members
 * have the same combination. */
struct known_rights {
    uint32_t class_set, role_set; /* 0: this entry is unused */
    struct roll_rights rights;
};

static enum conclave_code find_rights(struct kv_transaction *transaction, const struct poll *poll,
                                      const struct member_row *row, struct known_rights *known)
{
    if (known->class_set == row->class_set && known->role_set == row->role_set) {
        return CONCLAVE_OK;
    }
    struct labels classes;
    struct labels roles;
    TRY(class_set_load(transaction, row->class_set, &classes));
    TRY(class_set_load(transaction, row->role_set, &roles));
    *known = (struct known_rights){.class_set = row->class_set,
                                   .role_set = row->role_set,
                                   .rights = rights_of(poll, &classes, &roles)};
    return CONCLAVE_OK;
}

static enum conclave_code enrol_table(struct machine_context *context, struct poll *poll,
                                      struct roll_draft *draft)
{
    struct known_rights known[KNOWN_RIGHTS] = {0};
    struct member_rows rows;
    enum conclave_code code;
    for (uint32_t place = 0;
         (code = member_table_read(context->transaction, place, &rows)) == CONCLAVE_OK; place++) {
        for (uint32_t i = 0; i < rows.count; i++) {
            const struct member_row *row = &rows.rows[i];
            uint32_t at = (row->class_set * 31u + row->role_set) % KNOWN_RIGHTS;
            code = find_rights(context->transaction, poll, row, &known[at]);
            if (code != CONCLAVE_OK) {
                return code;
            }
            enrol(poll, draft, row, &known[at].rights);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Under a constitution --- */

/* The names of the groups of experts, which must outlive a struct roll_groups. */
struct expert_groups {
    uint8_t names[LIMIT_QUESTIONS][EXPERT_GROUP_BYTES];
};

static enum conclave_code grant_rights(const struct poll *poll, const struct roll_voting *voting,
                                       struct expert_groups *experts, struct roll_groups *groups)
{
    for (uint32_t i = 0; i < poll->electorate.count; i++) {
        TRY(roll_groups_grant(groups, poll->electorate.items[i],
                              &(struct roll_rights){.elector = true}));
    }
    for (uint32_t i = 0; i < poll->veto_class_count; i++) {
        const struct roll_rights rights = {.veto_mask = voting->veto_mask & UINT64_C(1) << i};
        TRY(roll_groups_grant(groups, poll->veto_classes[i], &rights));
    }
    for (uint32_t i = 0; i < poll->domain_count; i++) {
        const struct roll_rights rights = {.expert_mask = voting->expert_mask & UINT64_C(1) << i};
        TRY(roll_groups_grant(groups, roll_expert_group(poll->domains[i], experts->names[i]),
                              &rights));
    }
    return CONCLAVE_OK;
}

/* Returns the rights that every active member has. */
static struct roll_rights rights_of_all(const struct poll *poll)
{
    struct roll_rights rights = {.elector = poll->electorate.count == 0};
    for (uint32_t i = 0; i < poll->veto_class_count; i++) {
        rights.veto_mask |= (uint64_t)slice_is_text(poll->veto_classes[i], GROUP_MEMBERS) << i;
    }
    return rights;
}

static enum conclave_code enrol_holders(struct kv_transaction *transaction, struct poll *poll,
                                        struct roll_draft *draft, struct roll_groups *groups)
{
    const struct roll_rights of_all = rights_of_all(poll);
    struct member_rows rows;
    enum conclave_code code;
    for (uint32_t place = 0; (code = member_table_read(transaction, place, &rows)) == CONCLAVE_OK;
         place++) {
        for (uint32_t i = 0; i < rows.count; i++) {
            const struct member_row *row = &rows.rows[i];
            struct roll_rights rights = of_all;
            if (!row->active || row->member == poll->recused) {
                continue;
            }
            code = roll_groups_enrol(groups, row, &rights);
            if (code != CONCLAVE_OK) {
                return code;
            }
            rights.veto_mask = rights.elector ? rights.veto_mask : 0;
            enrol(poll, draft, row, &rights);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code enrol_groups(struct machine_context *context, struct poll *poll,
                                       struct roll_draft *draft)
{
    struct expert_groups experts;
    struct roll_groups *groups = roll_groups_new(context->transaction);
    if (groups == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    context->timer_built_roll = context->timer_built_roll || context->in_timer;
    enum conclave_code code = grant_rights(poll, &draft->voting, &experts, groups);
    if (code == CONCLAVE_OK) {
        code = enrol_holders(context->transaction, poll, draft, groups);
    }
    roll_groups_pack(groups, &draft->groups);
    roll_groups_free(groups);
    return code == CONCLAVE_OK ? draft->groups.status : code;
}

/* --- Drafting and writing --- */

enum conclave_code roll_draft_make(struct machine_context *context, struct poll *poll,
                                   struct roll_draft *draft)
{
    ASSERT(poll->roll == 0 && poll->roll_heads == 0 && poll->roll_weight == 0);
    if (poll->constitution > 0) {
        TRY(roll_voting_find(context, poll, &draft->voting));
    }
    enum conclave_code code = roll_share_find(context, poll);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    draft->any_status = context->head.state_version >= STATE_VERSION_4 && roll_ignores_status(poll);
    draft->veto_bytes = (poll->veto_class_count + 7) / 8;
    draft->expert_bytes = (poll->domain_count + 7) / 8;
    TRY(poll->constitution > 0                          ? enrol_groups(context, poll, draft)
        : context->head.state_version < STATE_VERSION_4 ? enrol_records(context, poll, draft)
                                                        : enrol_table(context, poll, draft));
    return draft->voters.status;
}

static enum conclave_code write_voters(struct machine_context *context, uint32_t roll,
                                       const struct roll_draft *draft)
{
    size_t voter_bytes = ROLL_VOTER_BYTES + draft->veto_bytes + draft->expert_bytes;
    size_t chunk_bytes = ROLL_CHUNK_VOTERS * voter_bytes;
    struct slice rest = buffer_slice(&draft->voters);
    while (rest.size > 0) {
        size_t size = rest.size < chunk_bytes ? rest.size : chunk_bytes;
        struct buffer *record = record_begin(context, ROLL_VERSION);
        encode_u8(record, (uint8_t)draft->veto_bytes);
        encode_u8(record, (uint8_t)draft->expert_bytes);
        encode_bytes(record, rest.data, size);
        struct key key;
        key_of_u32_u32(&key, KEY_ROLL, roll, load_be32(rest.data));
        TRY(store_put(context->transaction, &key, record));
        rest = slice_of(rest.data + size, rest.size - size);
    }
    return CONCLAVE_OK;
}

enum conclave_code roll_draft_write(struct machine_context *context, const struct poll *poll,
                                    const struct roll_draft *draft)
{
    if (poll->roll == poll->number) {
        TRY(write_voters(context, poll->roll, draft));
        TRY(roll_share_put(context, poll));
        if (poll->constitution > 0) {
            struct key key;
            key_of_u32(&key, KEY_ROLL_GROUPS, poll->roll);
            TRY(store_put(context->transaction, &key, &draft->groups));
        }
    }
    return roll_open_add(context, poll->roll);
}
