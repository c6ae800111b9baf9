/* Adds the joins that wait for confirmation to the to-do lists of the officers who can give it. */
#include "governance/group/power.h"
#include "governance/member/invitation.h"
#include "governance/query/todo/todo.h"

/* `decides`: the officer has `membership`, and not only `register`. Counts the item in `added`. */
static enum conclave_code add_join(const struct todo *todo, uint32_t number, bool decides,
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
    bool may = decides ? member_contributes(&member) : member.status == MEMBER_APPLICANT;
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
    bool decides = false;
    bool registers = false;
    key_begin(&prefix, KEY_JOIN_WAITING);
    scan_begin(&scan, &prefix);
    enum conclave_code code = scan_next(transaction, &scan, &number, NULL);
    if (code == CONCLAVE_OK) {
        code =
            power_holds(transaction, todo->member, POWER_MEMBERSHIP, all, todo->now_ms, &decides);
    }
    if (code == CONCLAVE_OK) {
        code =
            power_holds(transaction, todo->member, POWER_REGISTER, all, todo->now_ms, &registers);
    }
    /* One more than fits into an answer, so that the answer can say that there are more. */
    uint32_t added = 0;
    while (code == CONCLAVE_OK && (decides || registers) && added <= LIMIT_PAGE_ITEMS) {
        code = number.size == sizeof(uint32_t)
                   ? add_join(todo, load_be32(number.data), decides, &added)
                   : CONCLAVE_CORRUPT;
        code = code == CONCLAVE_OK ? scan_next(transaction, &scan, &number, NULL) : code;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
