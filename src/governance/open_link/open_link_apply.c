/* The commands link.open, link.close, member.ask and member.answer. See open_link.h. */
#include "common/base/mutant.h"
#include "common/schema/open_link.h"
#include "governance/group/power.h"
#include "governance/member/member_key.h"
#include "governance/membership/member_key_apply.h"
#include "governance/open_link/open_link.h"
#include "governance/roster/member_change.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/state/events.h"
#include "governance/state/query.h"

static const struct slice ALL = {(const uint8_t *)"", 0};

/* Requires `register` or `membership`. Sets `registers` if the author has only the former. Neither
 * causes a notice here, because no vote comes of it. */
static enum conclave_code require_officer(struct machine_context *context,
                                          const struct command *command, bool *registers)
{
    bool admits = false;
    enum conclave_code code = power_allows(context, command, POWER_MEMBERSHIP, ALL, &admits);
    *registers = !admits;
    return code == CONCLAVE_OK && !admits ? power_require(context, command, POWER_REGISTER, ALL)
                                          : code;
}

/* Refuses the key of a request. member_check_key_free knows the keys of open links. */
static enum conclave_code check_not_asked(struct machine_context *context, struct slice key)
{
    struct ask ask;
    enum conclave_code code = ask_find(context->transaction, key.data, &ask);
    if (code == CONCLAVE_OK) {
        return refuse(context, REFUSAL_LINK_KEY_TAKEN);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code find_link(struct machine_context *context, struct slice key,
                                    struct open_link *link)
{
    enum conclave_code code = open_link_find(context->transaction, key.data, link);
    return code == CONCLAVE_NOT_FOUND ? refuse(context, REFUSAL_LINK_UNKNOWN) : code;
}

static enum conclave_code emit_link(struct machine_context *context, const struct command *command,
                                    const struct open_link *link, const char *change)
{
    const struct link_changed_event event = {
        .link = link->number, .change = slice_of_text(change), .by = command->envelope->author};
    return event_emit(context, "link.changed", &event);
}

static enum conclave_code emit_ask(struct machine_context *context, const struct ask *ask,
                                   struct slice state, struct slice by)
{
    const struct ask_changed_event event = {.ask = ask_id(ask), .state = state, .by = by};
    return event_emit(context, "ask.changed", &event);
}

/* --- link.open and link.close --- */

enum conclave_code link_apply_open(struct machine_context *context, const struct command *command)
{
    const uint64_t now_ms = context->head.time_ms;
    struct link_open_body body = {0};
    bool registers;
    TRY(require_officer(context, command, &registers));
    TRY(body_decode(context, command, &body));
    if (body.until <= now_ms || body.until - now_ms > LIMIT_LINK_MS) {
        return refuse(context, REFUSAL_LINK_UNTIL, .time = body.until, .now = now_ms);
    }
    TRY(member_check_key_free(context, body.key.data));
    TRY(check_not_asked(context, body.key));
    TRY(daily_take(context, command, DAILY_LINKS, 1));
    struct open_link link = {.officer = command->author,
                             .time_ms = now_ms,
                             .until_ms = body.until,
                             .most = (uint32_t)body.most,
                             .name_size = (uint8_t)body.name.size};
    memcpy(link.key, body.key.data, sizeof link.key);
    if (body.name.size > 0) {
        memcpy(link.name, body.name.data, body.name.size);
    }
    TRY(open_link_insert(context, &link));
    /* The key may then name itself as the signer of this author's commands (command.c). */
    TRY(member_save_key(context, command->author, link.key));
    context_set_result(context, "link", link.number);
    return emit_link(context, command, &link, "opened");
}

static enum conclave_code refuse_all(struct machine_context *context, const struct open_link *link)
{
    for (uint32_t place = 0; place < link->asked; place++) {
        struct ask ask;
        TRY(ask_load_of(context->transaction, link, place, &ask));
        if (ask_waits(&ask, context->head.time_ms)) {
            TRY(ask_settle(context, &ask));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code link_apply_close(struct machine_context *context, const struct command *command)
{
    struct link_close_body body = {0};
    struct open_link link = {0};
    bool registers;
    TRY(require_officer(context, command, &registers));
    TRY(body_decode(context, command, &body));
    TRY(find_link(context, body.key, &link));
    /* A closed link can be closed once more, to refuse its requests. That reads all of them, so a
     * third time would only be a way to keep the nodes busy. */
    const uint8_t closed = body.refuse ? OPEN_LINK_EMPTIED : OPEN_LINK_SHUT;
    if (link.closed >= closed) {
        return refuse(context, REFUSAL_LINK_ENDED, .state = slice_of_text("closed"));
    }
    link.closed = closed;
    TRY(open_link_save(context, &link));
    if (body.refuse) {
        TRY(refuse_all(context, &link));
    }
    return emit_link(context, command, &link, "closed");
}

/* --- member.ask --- */

/* A stranger's id has a fixed form, so that it can neither imitate a member's nor be a message. */
static enum conclave_code check_ask_id(struct machine_context *context, struct slice id)
{
    struct key key;
    struct ask ask;
    bool fits = id.size == ASK_ID_BYTES && memcmp(id.data, "m-", 2) == 0;
    for (size_t i = 2; fits && i < id.size; i++) {
        fits = (id.data[i] >= '0' && id.data[i] <= '9') || (id.data[i] >= 'a' && id.data[i] <= 'z');
    }
    if (!fits) {
        return refuse(context, REFUSAL_ASK_ID, .value = id);
    }
    bool is_member = false;
    key_of_id(&key, KEY_MEMBER_ID, id);
    enum conclave_code code = store_has(context->transaction, &key, &is_member);
    code = code == CONCLAVE_OK && !is_member ? ask_load(context->transaction, id, &ask) : code;
    if (code == CONCLAVE_OK) {
        return refuse(context, REFUSAL_ASK_ID_TAKEN, .member = id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code check_link(struct machine_context *context, const struct command *command,
                                     struct slice key, struct open_link *link)
{
    enum open_link_state state = OPEN_LINK_OPEN;
    TRY(find_link(context, key, link));
    if (link->officer != command->author) {
        return refuse(context, REFUSAL_LINK_UNKNOWN);
    }
    TRY(open_link_state(context->transaction, link, context->head.time_ms, &state));
    return state != OPEN_LINK_OPEN && !MUTANT(ended_link_asks)
               ? refuse(context, REFUSAL_LINK_ENDED,
                        .state = slice_of_text(open_link_state_name(state)))
               : CONCLAVE_OK;
}

enum conclave_code member_apply_ask(struct machine_context *context, const struct command *command)
{
    struct member_ask_body body = {0};
    struct open_link link = {0};
    TRY(body_decode(context, command, &body));
    TRY(check_link(context, command, body.by, &link));
    TRY(check_ask_id(context, body.id));
    TRY(check_not_asked(context, body.key));
    TRY(member_key_check_proof(context, body.id, body.key, body.proof));
    struct ask ask = {.link = link.number,
                      .time_ms = context->head.time_ms,
                      .name_size = (uint8_t)body.name.size};
    memcpy(ask.id, body.id.data, sizeof ask.id);
    memcpy(ask.key, body.key.data, sizeof ask.key);
    memcpy(ask.name, body.name.data, body.name.size);
    TRY(ask_insert(context, &link, &ask));
    return emit_ask(context, &ask, slice_of_text("waiting"), ALL);
}

/* --- member.answer --- */

static enum conclave_code admit(struct machine_context *context, const struct command *command,
                                const struct ask *ask, enum member_status status, bool registers)
{
    struct key key;
    bool taken = false;
    struct member member = {.id = ask_id(ask),
                            .name = slice_of(ask->name, ask->name_size),
                            .kind = MEMBER_PERSON,
                            .status = status,
                            .weight = 1};
    memcpy(member.public_key, ask->key, sizeof member.public_key);
    key_of_id(&key, KEY_MEMBER_ID, member.id);
    TRY(store_has(context->transaction, &key, &taken));
    if (taken) {
        return refuse(context, REFUSAL_MEMBER_EXISTS, .member = member.id);
    }
    TRY(member_check_key_free(context, ask->key));
    if (registers) {
        TRY(daily_check(context, command, DAILY_APPLICANTS, 1));
    }
    TRY(member_insert(context, &member));
    return registers ? daily_count(context, command, DAILY_APPLICANTS, 1) : CONCLAVE_OK;
}

enum conclave_code member_apply_answer(struct machine_context *context,
                                       const struct command *command)
{
    struct member_answer_body body = {0};
    struct ask ask = {0};
    bool registers = false;
    TRY(body_decode(context, command, &body));
    const bool is_active = slice_is_text(body.status, "active");
    const bool admits = is_active || slice_is_text(body.status, "applicant");
    enum conclave_code code = is_active && !MUTANT(registrar_admits)
                                  ? power_require(context, command, POWER_MEMBERSHIP, ALL)
                                  : require_officer(context, command, &registers);
    if (code == CONCLAVE_OK && !admits && !slice_is_text(body.status, "refused")) {
        return refuse(context, REFUSAL_ASK_ANSWER, .value = body.status);
    }
    code = code == CONCLAVE_OK ? ask_load(context->transaction, body.id, &ask) : code;
    if (code == CONCLAVE_NOT_FOUND ||
        (code == CONCLAVE_OK && !ask_waits(&ask, context->head.time_ms))) {
        return refuse(context, REFUSAL_ASK_UNKNOWN, .member = body.id);
    }
    TRY(code);
    if (admits) {
        TRY(admit(context, command, &ask, is_active ? MEMBER_ACTIVE : MEMBER_APPLICANT, registers));
    }
    TRY(ask_settle(context, &ask));
    return emit_ask(context, &ask, body.status, command->envelope->author);
}
