/* The actions that count whom a mail about a poll would reach, and that remind those people. */
#include <string.h>

#include "common/codec/envelope.h"
#include "services/mailer/letters.h"
#include "services/mailer/request.h"

struct reach {
    bool is_straw; /* of the poll */
    uint64_t emailed, no_address, turned_off, reminded;
    uint64_t expired; /* of `no_address`: invitees whose address has lapsed with their link */
};

/* Counts the member with this id. Returns the mailbox if the member would get a mail of this topic.
 */
static struct mailbox *count(const struct request *request, struct answer member, const char *topic,
                             struct reach *reach)
{
    struct mailbox *box = mailbox_find(request->mailer, answer_text(member, ""));
    struct answer fields = answer_borrow(member.scope, box == NULL ? NULL : box->json);
    if (!mailbox_is_reachable(fields, request->now_ms) || answer_has(fields, "refused")) {
        reach->no_address++;
        if (answer_has(fields, "address") && !answer_has(fields, "refused")) {
            reach->expired++;
        }
    } else if (strcmp(mailbox_choice(request->mailer, fields, topic), "off") == 0) {
        reach->turned_off++;
    } else if (strcmp(topic, "reminders") == 0 &&
               letters_have_reminded(fields, reach->is_straw, request->now_ms)) {
        reach->reminded++;
    } else {
        reach->emailed++;
        return box;
    }
    return NULL;
}

static void check_list(struct request *request, const struct pager *list)
{
    if (list->code != CONCLAVE_OK) {
        (void)request_checked(request, answer_borrow(request->scope, NULL));
    }
}

/* Counts the people who would be on the roll of a poll among all members. */
static void count_members(struct request *request, struct reach *reach)
{
    struct pager members = pager_open(cli_source(request->mailer->cli), "id", "member.list", NULL,
                                      .scope = request->scope, .is_quiet = true);
    pager_foreach (member, &members) {
        const char *id = answer_text(member, "id");
        const struct mailbox *box = mailbox_find(request->mailer, id);
        if (answer_is(member, "status", "active") && !answer_is(member, "kind", "service") &&
            (answer_is(member, "kind", "person") || (box != NULL && box->is_served))) {
            (void)count(request, answer_at(member, "id"), "votes", reach);
        }
    }
    check_list(request, &members);
}

static void count_roll(struct request *request, const char *poll, bool reminds, struct reach *reach)
{
    struct pager roll = pager_open(cli_source(request->mailer->cli), "member", "poll.roll",
                                   PARAMS(param_text("id", poll)), .scope = request->scope,
                                   .is_quiet = true);
    pager_foreach (voter, &roll) {
        struct mailbox *box = answer_has(voter, "voted")
                                  ? NULL
                                  : count(request, answer_at(voter, "member"), "reminders", reach);
        if (box != NULL && reminds) {
            letters_remind(request->mailer, voter.scope, box, poll, reach->is_straw);
        }
    }
    check_list(request, &roll);
}

/* Returns whether the author opened the poll, wrote one of its proposals, or is an officer. */
static bool may_remind(struct request *request, struct answer poll)
{
    const char *id = answer_text(request->author, "id");
    if (!answer_is(request->author, "status", "active")) {
        return false;
    }
    if (answer_is(poll, "author", id) || request_has_power(request, "membership") ||
        request_has_power(request, "register") || request_has_power(request, "moderate")) {
        return true;
    }
    const char *proposal = answer_text(poll, "questions.0.proposal");
    return proposal[0] != '\0' &&
           answer_is(request_ask(request, "proposal.get", PARAMS(param_text("id", proposal))),
                     "author", id);
}

static void answer_reach(struct request *request, bool reminds)
{
    const char *id = answer_text(request->body, "poll");
    struct reach reach = {0};
    bool is_allowed = false;
    if (id[0] == '\0' && !reminds) {
        if (answer_is(request->author, "status", "active")) {
            count_members(request, &reach);
        }
    } else if (!envelope_id_valid(slice_of_text(id))) {
        request_refuse(request, CONCLAVE_BAD_VALUE, "poll must be an id");
    } else {
        struct answer poll = request_ask(request, "poll.get", PARAMS(param_text("id", id)));
        is_allowed = may_remind(request, poll);
        reach.is_straw = answer_has(poll, "straw");
        if (!answer_is(poll, "state", "open")) {
            request_refuse(request,
                           poll.json == NULL ? CONCLAVE_UNKNOWN_POLL : CONCLAVE_POLL_CLOSED,
                           "there is no such open poll");
        } else if (is_allowed) {
            count_roll(request, id, reminds, &reach);
        } else if (reminds) {
            request_refuse(request, CONCLAVE_UNAUTHORISED,
                           "only the poll's author and officers may remind");
        }
    }
    mailer_set_number(request->reply, "emailed", reach.emailed);
    mailer_set_number(request->reply, "no_address", reach.no_address);
    if (reach.expired > 0) {
        mailer_set_number(request->reply, "expired", reach.expired);
    }
    mailer_set_number(request->reply, "turned_off", reach.turned_off);
    mailer_set_number(request->reply, "reminded", reach.reminded);
    mailer_set(request->reply, "may_remind", json_boolean(is_allowed));
}

void request_reach(struct request *request)
{
    answer_reach(request, false);
}

void request_remind(struct request *request)
{
    answer_reach(request, true);
}
