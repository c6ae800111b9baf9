/* Adds the joins that wait for confirmation to the to-do lists of the officers who can give it. */
#include "governance/group/power.h"
#include "governance/member/invitation.h"
#include "governance/membership/member_power.h"
#include "governance/query/todo/todo.h"
#include "governance/state/head.h"

/* Whether the member has `membership`, `register` and `recover`. */
struct officer {
    bool decides, registers, recovers;
};

/* Counts the item in `added`. */
static enum conclave_code add_join(const struct todo *todo, uint32_t number, struct officer officer,
                                   uint32_t *added)
{
    struct kv_transaction *transaction = todo->query->transaction;
    struct invitation invitation;
    struct access_key device;
    struct member member;
    enum conclave_code code = invitation_load(transaction, number, &invitation);
    code = code == CONCLAVE_OK ? access_key_load(transaction, invitation.device, &device) : code;
    code = code == CONCLAVE_OK ? member_load(transaction, number, &member) : code;
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    struct machine_head head;
    bool by_recover;
    TRY(head_load(transaction, &head));
    TRY(invitation_left_to_recover(transaction, head.state_version, &member, &by_recover));
    bool may = by_recover        ? officer.recovers
               : officer.decides ? member_contributes(&member)
                                 : officer.registers && member.status == MEMBER_APPLICANT;
    if (!may || invitation.inviter == todo->member->number) {
        return CONCLAVE_OK;
    }
    const struct todo_waiting item = {.kind = "join",
                                      .id = member.id,
                                      .title = member.name,
                                      .from = invitation.inviter,
                                      .since_ms = device.from_ms};
    (*added)++;
    return todo_add(todo, &item);
}

enum conclave_code todo_joins(const struct todo *todo)
{
    struct kv_transaction *transaction = todo->query->transaction;
    const struct slice all = slice_of("", 0);
    struct key prefix;
    struct scan scan;
    struct slice number;
    struct officer officer = {0};
    key_begin(&prefix, KEY_JOIN_WAITING);
    scan_begin(&scan, &prefix);
    enum conclave_code code = scan_next(transaction, &scan, &number, NULL);
    if (code == CONCLAVE_OK) {
        TRY(power_holds(transaction, todo->member, POWER_MEMBERSHIP, all, todo->now_ms,
                        &officer.decides));
        TRY(power_holds(transaction, todo->member, POWER_REGISTER, all, todo->now_ms,
                        &officer.registers));
        TRY(power_holds(transaction, todo->member, POWER_RECOVER, all, todo->now_ms,
                        &officer.recovers));
    }
    /* One more than fits into an answer, so that the answer can say that there are more. */
    uint32_t added = 0;
    while (code == CONCLAVE_OK && (officer.decides || officer.registers || officer.recovers) &&
           added <= LIMIT_PAGE_ITEMS) {
        code = number.size == sizeof(uint32_t)
                   ? add_join(todo, load_be32(number.data), officer, &added)
                   : CONCLAVE_CORRUPT;
        code = code == CONCLAVE_OK ? scan_next(transaction, &scan, &number, NULL) : code;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
