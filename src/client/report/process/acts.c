/* See acts.h. */
#include "client/report/process/acts.h"

#include <string.h>

#include "client/answer/phrase.h"
#include "client/report/compose.h"
#include "client/words/count.h"
#include "client/words/count.h"
#include "client/words/effect.h"
#include "client/words/figures.h"
#include "client/words/formula.h"
#include "client/words/name.h"
#include "client/words/notice.h"
#include "client/words/outcome.h"
#include "client/words/step.h"
#include "client/words/time.h"

/* The weights of lines. A poll that was closed early weighs more for each percent of its voters
 * who had not voted. */
#define WEIGHT_OFFICE    1u /* also of a new constitution */
#define WEIGHT_CLOSED    100u
#define WEIGHT_CANCELLED 300u

/* A command that is being described. */
struct draft {
    struct acts *acts;
    const struct act_place *place;
    struct scope *scope;
    struct act act;
    const char *phrase; /* what the sender did; NULL: the words of an effect say it */
    bool is_ordinary;   /* it needed no power, so it is left out */
    bool failed;        /* a query failed */
};

const char *acts_event_key(struct scope *scope, uint64_t index, const char *field, const char *id)
{
    return scope_join(scope, "/", scope_number(scope, index), field, id);
}

/* Removes and returns the event that the command caused. Its `field` is the body's value at
 * `path`. */
static struct answer take_event(const struct draft *draft, const char *field, const char *path)
{
    const char *key = acts_event_key(draft->scope, draft->place->index, field,
                                     answer_text(draft->act.body, path));
    return shelf_take(&draft->acts->facts->traces.events, key, draft->scope);
}

static struct answer ask(struct draft *draft, const char *method, const struct param *params)
{
    struct source *source = draft->acts->facts->source;
    struct answer answer =
        source_ask(source, method, params, .scope = draft->scope, .may_be_missing = true);
    draft->failed |= answer.json == NULL && source->code != CONCLAVE_NOT_FOUND;
    return answer;
}

static const char *quoted(const struct draft *draft, const char *text)
{
    return words_member_text(answer_borrow(draft->scope, NULL), text);
}

static const char *id_of(const struct draft *draft)
{
    return answer_text(draft->act.body, "id");
}

static const char *with_reason(const struct draft *draft, const char *phrase)
{
    const char *reason = answer_text(draft->act.body, "reason");
    return reason[0] == '\0' ? phrase
                             : words_say(draft->scope, "notices.reason", "text", phrase, "reason",
                                         quoted(draft, reason));
}

/* --- Rules --- */

static const char *policy_rule(struct draft *draft, uint64_t version)
{
    struct answer policy =
        ask(draft, "policy.get",
            PARAMS(param_text("id", id_of(draft)), param_number("version", version)));
    return policy.json == NULL ? "" : words_formula(answer_at(policy, "policy"));
}

static void describe_policy(struct draft *draft)
{
    uint64_t version = answer_u64(take_event(draft, "policy", "id"), "version");
    if (version == 0) { /* without an event, this is a copy of a command before the period */
        draft->is_ordinary = true;
        return;
    }
    const char *before = version > 1 ? policy_rule(draft, version - 1) : "";
    draft->phrase = words_say(draft->scope,
                              before[0] == '\0' ? "process.policy_new" : "process.policy_changed",
                              "id", id_of(draft), "version", phrase_number(draft->scope, version),
                              "rule", policy_rule(draft, version), "before", before);
}

static void describe_track(struct draft *draft)
{
    struct answer event = take_event(draft, "track", "id");
    struct answer steps = words_list(draft->scope);
    answer_foreach (step, draft->act.body, "track.steps") {
        words_add(steps, words_note(draft->scope, answer_text(step, "name"),
                                    words_track_step_short(step)));
    }
    draft->is_ordinary = event.json == NULL;
    draft->phrase = words_say(draft->scope, "process.track", "id", id_of(draft), "version",
                              words_number(event, "version"), "steps",
                              words_list_join(steps, words_comma()));
}

static void describe_genesis(struct draft *draft)
{
    draft->phrase = words_say(draft->scope, "process.genesis");
}

static void describe_restore(struct draft *draft)
{
    draft->is_ordinary = draft->place->is_bound; /* it has a notice */
    draft->phrase = words_say(draft->scope, "process.restore");
}

/* --- Members --- */

/* Takes the command's event, which acts_add_admissions would otherwise attribute to a vote. */
static void describe_member(struct draft *draft)
{
    (void)take_event(draft, "member", "id");
}

static void describe_key(struct draft *draft)
{
    draft->is_ordinary = id_of(draft)[0] == '\0' || strcmp(id_of(draft), draft->act.by) == 0;
}

/* Only a resignation before state machine version 6 is a group.remove without a notice. */
static void describe_resignation(struct draft *draft)
{
    draft->act.batch = NULL;
    const char *group =
        words_name(draft->scope, WORDS_GROUP, answer_text(draft->act.body, "group"));
    draft->phrase = with_reason(draft, words_say(draft->scope, "process.resign", "group", group));
}

/* --- Polls --- */

static const char *name_poll(const struct draft *draft, bool is_straw, const char *title)
{
    if (words_have_names() || words_has_random_id(id_of(draft))) {
        return quoted(draft, title);
    }
    return words_say(draft->scope, is_straw ? "process.straw_poll" : "process.poll", "id",
                     id_of(draft), "title", quoted(draft, title));
}

static void describe_opening(struct draft *draft)
{
    static const struct batch_rule imports = {"import", "id", NULL};
    bool is_import = answer_has(draft->act.body, "imported");
    draft->act.batch = is_import ? &imports : draft->act.batch;
    draft->phrase =
        words_say(draft->scope, is_import ? "process.import" : "process.open", "poll",
                  name_poll(draft, draft->place->is_bound, answer_text(draft->act.body, "title")));
}

/* Returns how a question stood when its poll was ended: "passed at 1 yes to 0 no". */
static const char *describe_standing(struct answer decision)
{
    struct answer tally = answer_at(decision, "tally");
    const char *outcome = words_outcome(decision.scope, answer_text(decision, "outcome"));
    bool is_cancelled = answer_is(decision, "outcome", "cancelled");
    /* A hidden poll may have been decided without a count, and nobody knew the count anyway. */
    return !answer_is(tally, "method", "yesno") || answer_has(decision, "hidden")
               ? outcome
               : words_say(decision.scope, is_cancelled ? "process.votes" : "process.standing",
                           "outcome", outcome, "yes",
                           words_figure(tally.scope, result_answered(tally, "yes").weight), "no",
                           words_figure(tally.scope, result_answered(tally, "no").weight));
}

static void describe_ending(struct draft *draft)
{
    static const struct batch_rule complete = {"close", "id", NULL};
    const struct facts *facts = draft->acts->facts;
    struct scope *scope = draft->scope;
    struct answer poll = facts_poll(facts, id_of(draft), scope);
    bool closes = strcmp(draft->act.command, "poll.close") == 0;
    uint64_t end_ms = answer_u64(poll, "closes_at");
    uint64_t voted = answer_u64(poll, "voted");
    uint64_t roll = answer_u64(poll, "roll.heads");
    struct answer standings = words_list(scope);
    answer_foreach (decision, shelf_all(&facts->decided, id_of(draft), scope), "") {
        words_add(standings, describe_standing(decision));
    }
    if (answer_count(standings, "") == 0) { /* its trustees have not opened it yet */
        words_add(standings, words_outcome(scope, "hidden"));
    }
    /* A second round has replaced the deadline of the first. */
    const char *early = end_ms <= draft->place->time_ms || answer_u64(poll, "hidden.round") > 1
                            ? ""
                            : words_say(scope, "process.early", "duration",
                                        words_duration(scope, end_ms - draft->place->time_ms));
    const char *ends =
        words_say(scope, closes ? "process.close" : "process.cancel", "poll",
                  name_poll(draft, answer_has(poll, "straw"), answer_text(poll, "title")), "when",
                  words_commas(scope, early, words_voted(scope, voted, roll)), "result",
                  words_and(standings));
    draft->is_ordinary = poll.json == NULL || (closes && facts_is_imported(poll));
    draft->act.batch = closes && voted >= roll ? &complete : NULL;
    draft->act.weight = !closes ? WEIGHT_CANCELLED
                                : WEIGHT_CLOSED + (voted < roll ? (roll - voted) * 100u / roll : 0);
    draft->phrase = with_reason(draft, ends);
}

/* A candidate's own withdrawal needs no power. */
static void describe_withdrawal(struct draft *draft)
{
    struct answer body = draft->act.body;
    struct answer tally = ask(draft, "tally",
                              PARAMS(param_text("poll", id_of(draft)),
                                     param_text("question", answer_text(body, "question"))));
    answer_foreach (option, tally, "questions.0.options") {
        draft->is_ordinary |= answer_is(option, "id", answer_text(body, "option")) &&
                              answer_is(option, "member", draft->act.by);
    }
}

/* --- What belongs to another member --- */

/* Returns the proposal of a subject such as "proposal/P-7" or "decision/POLL/QUESTION", or "". */
static const char *proposal_of(struct draft *draft, const char *on)
{
    static const char proposal[] = "proposal/";
    static const char decision[] = "decision/";
    if (strncmp(on, proposal, strlen(proposal)) == 0) {
        return on + strlen(proposal);
    }
    const char *poll = strncmp(on, decision, strlen(decision)) == 0 ? on + strlen(decision) : "";
    size_t size = strcspn(poll, "/");
    if (poll[size] == '\0') {
        return "";
    }
    return answer_text(
        ask(draft, "decision.get",
            PARAMS(param_text("poll", scope_copy(draft->scope, slice_of(poll, size))),
                   param_text("question", poll + size + 1))),
        "tally.proposal");
}

static struct answer find_proposal(struct draft *draft, const char *id)
{
    struct answer proposal = facts_proposal(draft->acts->facts, id, draft->scope);
    return proposal.json != NULL || id[0] == '\0'
               ? proposal
               : ask(draft, "proposal.get",
                     PARAMS(param_text("id", id), param_flag("brief", true)));
}

/* Returns whether the sender was the author of a subject's proposal. */
static bool is_author(struct draft *draft, const char *on)
{
    const struct shelf *authors = &draft->acts->authors;
    if (!shelf_has(authors, on)) {
        const char *id = proposal_of(draft, on);
        struct answer proposal = find_proposal(draft, id);
        struct answer known = compose_object(
            draft->scope,
            PARAMS(param_text("proposal", id), compose_text_at("author", proposal, "author")));
        shelf_add(authors, on, known);
    }
    struct answer known = shelf_last(authors, on, draft->scope);
    const char *key = scope_join(draft->scope, "/", answer_text(known, "proposal"), draft->act.by);
    return answer_is(known, "author", draft->act.by) ||
           answer_u64(answer_field(draft->acts->facts->traces.transfers, key), "") >=
               draft->place->index;
}

static void describe_edit(struct draft *draft)
{
    bool revises = strcmp(draft->act.command, "proposal.revise") == 0;
    draft->is_ordinary = draft->place->is_bound ||
                         is_author(draft, scope_join(draft->scope, "/", "proposal", id_of(draft)));
    draft->phrase =
        with_reason(draft, words_say(draft->scope, revises ? "process.revise" : "process.withdraw",
                                     "id", words_name(draft->scope, WORDS_PROPOSAL, id_of(draft))));
}

/* Strangers can cause any number of refusals, which change no member. */
static void describe_answer(struct draft *draft)
{
    draft->is_ordinary = answer_is(draft->act.body, "status", "refused");
}

static void describe_resolution(struct draft *draft)
{
    struct answer event = take_event(draft, "comment", "comment");
    draft->is_ordinary = event.json == NULL || answer_is(event, "author", draft->act.by);
}

static void describe_new_task(struct draft *draft)
{
    struct answer body = draft->act.body;
    draft->is_ordinary = answer_is(body, "owner", "") || answer_is(body, "owner", draft->act.by) ||
                         is_author(draft, answer_text(body, "on"));
}

static void describe_task(struct draft *draft)
{
    struct answer event = take_event(draft, "task", "task");
    bool is_own = answer_is(event, "owner", draft->act.by) && !answer_has(draft->act.body, "owner");
    draft->is_ordinary = event.json == NULL || is_own || is_author(draft, answer_text(event, "on"));
}

/* --- Commands and notices --- */

/* The first row whose prefix fits the kind of a command applies. */
static const struct kind {
    const char *prefix;
    const char *topic;
    void (*describe)(struct draft *draft);
    struct batch_rule batch;
} kinds[] = {
    {.prefix = "cluster.restore", "other", describe_restore},
    {.prefix = "cluster.set-aside", "other"},
    {.prefix = "cluster.set", "rules"},
    {.prefix = "cluster.upgrade", "rules"},
    {.prefix = "cluster.", "other"},
    {.prefix = "comment.hide", "other", NULL, {"hide", "comment", ""}},
    {.prefix = "comment.unhide", "other"},
    {.prefix = "comment.reopen", "votes", describe_resolution},
    {.prefix = "comment.resolve", "votes", describe_resolution},
    {.prefix = "decision.state", "votes"},
    {.prefix = "genesis", "rules", describe_genesis},
    {.prefix = "departure.", "members"},
    {.prefix = "group.add", "members", NULL, {"add", "members", ""}},
    {.prefix = "group.call-election", "members"},
    {.prefix = "group.elect", "members", NULL, {"elect", "members", ""}},
    {.prefix = "group.remove", "members", describe_resignation, {"remove", "members", ""}},
    {.prefix = "link.", "members"},
    {.prefix = "meeting.call", "other"},
    {.prefix = "meeting.cancel", "other"},
    {.prefix = "meeting.close", "other"},
    {.prefix = "meeting.set-occurrence", "other"},
    {.prefix = "meeting.update", "other"},
    {.prefix = "meeting.write-minutes", "other"},
    {.prefix = "member.admit",
     "members",
     describe_member,
     {"admit", "id", " key kind model name "}},
    {.prefix = "member.answer", "members", describe_answer},
    {.prefix = "member.confirm", "members"},
    {.prefix = "member.invite", "members"},
    {.prefix = "member.leave", "members"},
    {.prefix = "member.recover", "members"},
    {.prefix = "member.remove-key", "members", describe_key},
    {.prefix = "member.replace-keys", "members"},
    {.prefix = "member.revoke", "members", NULL, {"revoke", "id", ""}},
    {.prefix = "member.stop", "members"},
    {.prefix = "member.update", "members", describe_member, {"update", "id", ""}},
    {.prefix = "node.add", "other"},
    {.prefix = "node.invite", "other"},
    {.prefix = "node.lead", "other"},
    {.prefix = "node.remove", "other"},
    {.prefix = "node.uninvite", "other"},
    {.prefix = "node.update", "other"},
    {.prefix = "policy.put", "rules", describe_policy},
    {.prefix = "poll.cancel", "votes", describe_ending},
    {.prefix = "poll.close", "votes", describe_ending},
    {.prefix = "poll.extend", "votes"},
    {.prefix = "poll.withdraw", "votes", describe_withdrawal},
    {.prefix = "poll.open", "votes", describe_opening, {"open", "id", NULL}},
    {.prefix = "proposal.move", "votes"},
    {.prefix = "proposal.revise", "votes", describe_edit},
    {.prefix = "proposal.transfer", "votes"},
    {.prefix = "proposal.withdraw", "votes", describe_edit},
    {.prefix = "recovery.", "members"},
    {.prefix = "task.add", "other", describe_new_task, {"task", "owner", NULL}},
    {.prefix = "task.update", "other", describe_task, {"tasks", "task", NULL}},
    {.prefix = "text.", "other"},
    {.prefix = "track.put", "rules", describe_track},
};

static const struct kind *find_kind(const char *command)
{
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (strncmp(command, kinds[i].prefix, strlen(kinds[i].prefix)) == 0) {
            return &kinds[i];
        }
    }
    return NULL;
}

static const struct batch_rule *batch_of(const struct kind *kind)
{
    return kind == NULL || kind->batch.message == NULL ? NULL : &kind->batch;
}

/* Returns an act as an effect, without the fields that tell a reader of its line nothing. */
static struct answer short_effect(const struct act *act)
{
    struct answer body = answer_own(act->body.scope, json_copy(act->body.json));
    /* These fail harmlessly if a field is missing. */
    (void)json_object_del(body.json, "zone");
    (void)json_object_del(body.json, "local");
    if (strcmp(act->command, "meeting.write-minutes") == 0) {
        (void)json_object_del(body.json, "text");
        (void)json_object_del(body.json, "base");
    }
    if (strcmp(act->command, "member.admit") == 0) {
        (void)json_object_del(body.json, "key");
    }
    return compose_object(body.scope, PARAMS(compose_value(act->command, body)));
}

/* Changes of offices stand out among those of members. */
static uint64_t weight_of(const char *command, struct answer body)
{
    static const char group[] = "group.";
    bool has_roles = answer_has(body, "roles") || answer_has(body, "add_roles") ||
                     answer_has(body, "remove_roles");
    return has_roles || strncmp(command, group, strlen(group)) == 0 ? WEIGHT_OFFICE : 0;
}

void acts_open(struct acts *acts, const struct facts *facts)
{
    *acts = (struct acts){.facts = facts, .authors = shelf_open(facts->scope)};
    lines_open(&acts->lines, facts->scope);
}

bool acts_add_command(struct acts *acts, const struct act_place *place, struct answer command)
{
    const struct kind *kind = find_kind(answer_text(command, "kind"));
    if (kind == NULL) {
        return true;
    }
    struct scope *scope = command.scope;
    struct draft draft = {.acts = acts,
                          .place = place,
                          .scope = scope,
                          .act = {.index = place->index,
                                  .time_ms = place->time_ms,
                                  .topic = kind->topic,
                                  .by = answer_text(command, "author"),
                                  .command = answer_text(command, "kind"),
                                  .body = answer_at(command, "body"),
                                  .notice = answer_borrow(scope, NULL),
                                  .batch = batch_of(kind)}};
    draft.act.weight = weight_of(draft.act.command, draft.act.body);
    if (kind->describe != NULL) {
        kind->describe(&draft);
    }
    if (draft.failed || draft.is_ordinary) {
        return !draft.failed;
    }
    const char *short_phrase = draft.phrase;
    if (draft.phrase == NULL) {
        short_phrase = words_effect(short_effect(&draft.act));
        draft.phrase = words_effect(
            compose_object(scope, PARAMS(compose_value(draft.act.command, draft.act.body))));
    }
    const char *by = words_name(scope, WORDS_MEMBER, draft.act.by);
    draft.act.text = scope_join(scope, " ", by, draft.phrase);
    draft.act.short_text = scope_join(scope, " ", by, short_phrase);
    lines_add(&acts->lines, &draft.act);
    return true;
}

static bool became_active(const struct draft *draft, const char *member)
{
    struct answer events = shelf_all(
        &draft->acts->facts->traces.events,
        acts_event_key(draft->scope, draft->place->index, "member", member), draft->scope);
    answer_foreach (event, events, "") {
        if (answer_is(event, "type", "member.changed") && answer_is(event, "status", "active")) {
            return true;
        }
    }
    return false;
}

/* Adds a change of a member that no command has caused. */
static void add_without_author(struct acts *acts, const struct act_place *place,
                               struct scope *scope, const char *text)
{
    lines_add(&acts->lines, &(struct act){.index = place->index,
                                          .time_ms = place->time_ms,
                                          .topic = "members",
                                          .by = "",
                                          .command = "",
                                          .body = answer_borrow(scope, NULL),
                                          .notice = answer_borrow(scope, NULL),
                                          .text = text,
                                          .short_text = text});
}

void acts_add_recoveries(struct acts *acts, const struct act_place *place, struct scope *scope)
{
    struct answer granted =
        shelf_all(&acts->facts->traces.granted, scope_number(scope, place->index), scope);
    answer_foreach (event, granted, "") {
        const char *member = words_name(scope, WORDS_MEMBER, answer_text(event, "member"));
        add_without_author(acts, place, scope,
                           answer_is(event, "change", "departed")
                               ? words_say(scope, "process.departed", "member", member)
                               : words_say(scope, "process.recovered", "member", member));
    }
}

bool acts_add_admissions(struct acts *acts, const struct act_place *place, struct scope *scope)
{
    struct draft draft = {.acts = acts, .place = place, .scope = scope};
    struct answer accepted =
        shelf_all(&acts->facts->traces.accepted, scope_number(scope, place->index), scope);
    answer_foreach (event, accepted, "") {
        const char *id = answer_text(event, "proposal");
        struct answer proposal = find_proposal(&draft, id);
        const char *author = answer_text(proposal, "author");
        if (!answer_has(proposal, "constitution") && became_active(&draft, author)) {
            add_without_author(acts, place, scope,
                               words_say(scope, "process.admitted", "member",
                                         words_name(scope, WORDS_MEMBER, author), "proposal",
                                         words_name(scope, WORDS_PROPOSAL, id)));
        }
    }
    return !draft.failed;
}

static const char *topic_of_notice(struct answer notice, const struct kind *kind)
{
    if (answer_is(notice, "kind", "manager")) {
        return "votes";
    }
    if (kind != NULL) {
        return kind->topic;
    }
    if (answer_is(notice, "kind", "election") || answer_is(notice, "kind", "cap") ||
        answer_is(notice, "kind", "absence")) {
        return "members";
    }
    return answer_is(notice, "kind", "constitution") || answer_is(notice, "kind", "amendment") ||
                   answer_is(notice, "kind", "call")
               ? "rules"
               : "other";
}

void acts_add_notice(struct acts *acts, struct answer notice)
{
    static const struct batch_rule terms = {"term", "members", NULL};
    void *pair = json_object_iter(answer_at(notice, "effect").json);
    const char *command = pair == NULL ? "" : json_object_iter_key(pair);
    const struct kind *kind = find_kind(command);
    struct act act = {.index = answer_u64(notice, "index"),
                      .time_ms = answer_u64(notice, "time"),
                      .topic = topic_of_notice(notice, kind),
                      .by = answer_text(notice, "by"),
                      .command = command,
                      .body = answer_borrow(notice.scope, json_object_iter_value(pair)),
                      .notice = notice,
                      .text = words_notice(notice),
                      .batch = answer_is(notice, "kind", "term")     ? &terms
                               : words_notice_is_resignation(notice) ? NULL
                                                                     : batch_of(kind)};
    struct answer shorter = answer_own(notice.scope, json_copy(notice.json));
    if (pair != NULL) {
        compose_set(shorter, PARAMS(compose_value("effect", short_effect(&act))));
    }
    act.short_text = words_notice(shorter);
    act.weight = answer_is(notice, "kind", "constitution") ? WEIGHT_OFFICE
                                                           : weight_of(command, act.body);
    lines_add(&acts->lines, &act);
}
