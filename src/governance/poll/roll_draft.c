/* See roll_draft.h. */
#include "governance/poll/roll_draft.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/member/member_table.h"
#include "governance/poll/roll.h"
#include "governance/poll/roll_open.h"
#include "governance/poll/roll_share.h"
#include "governance/state/labels.h"

#define MASK_BYTES_MAX  (LIMIT_QUESTIONS / 8u)
#define KNOWN_STANDINGS 256u
#define DRAFT_BYTES     ((size_t)LIMIT_MEMBERS * (ROLL_VOTER_BYTES + 2u * MASK_BYTES_MAX))

void roll_draft_open(struct roll_draft *draft)
{
    *draft = (struct roll_draft){0};
    buffer_init(&draft->voters, DRAFT_BYTES);
}

void roll_draft_close(struct roll_draft *draft)
{
    buffer_close(&draft->voters);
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

/* A member's rights in the poll, which follow from its classes and roles. */
struct standing {
    bool elector;
    uint64_t veto_mask, expert_mask; /* as in a roll_voter */
};

static struct standing standing_of(const struct poll *poll, const struct labels *classes,
                                   const struct labels *roles)
{
    struct standing standing = {.elector = poll->electorate.count == 0 ||
                                           labels_have_any(classes, &poll->electorate)};
    for (uint32_t i = 0; standing.elector && i < poll->veto_class_count; i++) {
        if (labels_have(classes, poll->veto_classes[i])) {
            standing.veto_mask |= UINT64_C(1) << i;
        }
    }
    for (uint32_t i = 0; i < poll->domain_count; i++) {
        if (is_expert(roles, poll->domains[i])) {
            standing.expert_mask |= UINT64_C(1) << i;
        }
    }
    return standing;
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

static void raise_heads(uint64_t *heads, uint64_t mask)
{
    for (; mask != 0; mask &= mask - 1) {
        heads[__builtin_ctzll(mask)]++;
    }
}

/* Adds a member to the roll and its sums, if the member may vote or review. */
static void enrol(struct poll *poll, struct roll_draft *draft, const struct member_row *row,
                  const struct standing *standing)
{
    bool active = row->active || (draft->any_status && standing->elector);
    if ((!MUTANT(suspended_on_roll) && !active) ||
        (!standing->elector && standing->expert_mask == 0)) {
        return;
    }
    add_voter(draft, &(struct roll_voter){.member = row->member,
                                          .weight = row->weight,
                                          .class_set = row->class_set,
                                          .elector = standing->elector,
                                          .veto_mask = standing->veto_mask,
                                          .expert_mask = standing->expert_mask});
    raise_heads(poll->veto_heads, standing->veto_mask);
    raise_heads(poll->expert_heads, standing->expert_mask);
    if (standing->elector) {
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
        code = member_decode(value, &member);
        if (code != CONCLAVE_OK) {
            return code;
        }
        const struct member_row row = {.member = member.number,
                                       .weight = member.weight,
                                       .class_set = member.class_set,
                                       .active = member.status == MEMBER_ACTIVE};
        const struct standing standing = standing_of(poll, &member.classes, &member.roles);
        enrol(poll, draft, &row, &standing);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* A cache entry: the rights that follow from one combination of classes and roles. Many members
 * have the same combination. */
struct known_standing {
    uint32_t class_set, role_set; /* 0: this entry is unused */
    struct standing standing;
};

static enum conclave_code find_standing(struct kv_transaction *transaction, const struct poll *poll,
                                        const struct member_row *row, struct known_standing *known)
{
    if (known->class_set == row->class_set && known->role_set == row->role_set) {
        return CONCLAVE_OK;
    }
    struct labels classes;
    struct labels roles;
    enum conclave_code code = class_set_load(transaction, row->class_set, &classes);
    if (code == CONCLAVE_OK) {
        code = class_set_load(transaction, row->role_set, &roles);
    }
    if (code == CONCLAVE_OK) {
        *known = (struct known_standing){.class_set = row->class_set,
                                         .role_set = row->role_set,
                                         .standing = standing_of(poll, &classes, &roles)};
    }
    return code;
}

static enum conclave_code enrol_table(struct machine_context *context, struct poll *poll,
                                      struct roll_draft *draft)
{
    struct known_standing known[KNOWN_STANDINGS] = {0};
    struct member_rows rows;
    enum conclave_code code;
    for (uint32_t place = 0;
         (code = member_table_read(context->transaction, place, &rows)) == CONCLAVE_OK; place++) {
        for (uint32_t i = 0; i < rows.count; i++) {
            const struct member_row *row = &rows.rows[i];
            uint32_t at = (row->class_set * 31u + row->role_set) % KNOWN_STANDINGS;
            code = find_standing(context->transaction, poll, row, &known[at]);
            if (code != CONCLAVE_OK) {
                return code;
            }
            enrol(poll, draft, row, &known[at].standing);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code roll_draft_make(struct machine_context *context, struct poll *poll,
                                   struct roll_draft *draft)
{
    ASSERT(poll->roll == 0 && poll->roll_heads == 0 && poll->roll_weight == 0);
    enum conclave_code code = roll_share_find(context, poll);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    draft->any_status = context->head.state_version >= STATE_VERSION_4 && roll_ignores_status(poll);
    draft->veto_bytes = (poll->veto_class_count + 7) / 8;
    draft->expert_bytes = (poll->domain_count + 7) / 8;
    code = context->head.state_version < STATE_VERSION_4 ? enrol_records(context, poll, draft)
                                                         : enrol_table(context, poll, draft);
    return code == CONCLAVE_OK ? draft->voters.status : code;
}

static enum conclave_code write_voters(struct machine_context *context, uint32_t roll,
                                       const struct roll_draft *draft)
{
    size_t voter_bytes = ROLL_VOTER_BYTES + draft->veto_bytes + draft->expert_bytes;
    size_t chunk_bytes = ROLL_CHUNK_VOTERS * voter_bytes;
    struct slice rest = buffer_slice(&draft->voters);
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK && rest.size > 0) {
        size_t size = rest.size < chunk_bytes ? rest.size : chunk_bytes;
        struct buffer *record = record_begin(context, ROLL_VERSION);
        encode_u8(record, (uint8_t)draft->veto_bytes);
        encode_u8(record, (uint8_t)draft->expert_bytes);
        encode_bytes(record, rest.data, size);
        struct key key;
        key_of_u32_u32(&key, KEY_ROLL, roll, load_be32(rest.data));
        code = store_put(context->transaction, &key, record);
        rest = slice_of(rest.data + size, rest.size - size);
    }
    return code;
}

enum conclave_code roll_draft_write(struct machine_context *context, const struct poll *poll,
                                    const struct roll_draft *draft)
{
    enum conclave_code code = CONCLAVE_OK;
    if (poll->roll == poll->number) {
        code = write_voters(context, poll->roll, draft);
        if (code == CONCLAVE_OK) {
            code = roll_share_put(context, poll);
        }
    }
    return code == CONCLAVE_OK ? roll_open_add(context, poll->roll) : code;
}
