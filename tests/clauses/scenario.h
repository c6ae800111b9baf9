/* Helpers for scenarios. A scenario shows that one clause of docs/reference/CLAUSES.md works,
 * and that its breach is refused or fails. It runs on a new state machine with a virtual clock,
 * under a template of `conclave constitution new`. The auditor checks its whole log.
 *
 * To add a clause, add its row to that page, and CLAUSE(ID) { ... } to the file of its body. Work
 * out the expected figures by hand, from the body's own rule.
 *
 * A text `who` has ids with spaces between them, and "m1..m3" is short for "m1 m2 m3". `id` is a
 * proposal, or a straw poll. JSON is in the notation of unit/support/machine_json.h. */
#ifndef TESTS_CLAUSES_SCENARIO_H
#define TESTS_CLAUSES_SCENARIO_H

#include "clauses/stage.h"
#include "unit/support/tracks.h" /* MINUTE, HOUR, DAY */

#define YEAR   (365 * DAY)
#define MOMENT 20u /* in milliseconds; enough for timers that follow each other */

/* Returns a formatted text, which the stage owns. */
#define TEXT(...) scope_format(&stage.scope, __VA_ARGS__)

#define PRINTF_LIKE(at_) __attribute__((format(printf, at_, (at_) + 1)))

/* Defines the scenario of a clause. */
#define CLAUSE(id_) SCENARIO(id_, #id_, false)

/* Defines a scenario that has no row, such as two years in the life of a template. It runs under
 * the name story_NAME. */
#define STORY(name_) SCENARIO(name_, "story_" #name_, true)

#define SCENARIO(name_, id_, is_story_)                                               \
    static void scenario_of_##name_(void);                                            \
    __attribute__((constructor)) static void register_##name_(void)                   \
    {                                                                                 \
        static struct scenario own = {(id_), scenario_of_##name_, (is_story_), NULL}; \
        scenario_register(&own);                                                      \
    }                                                                                 \
    static void scenario_of_##name_(void)

struct scenario {
    const char *id;
    void (*run)(void);
    bool is_story;
    struct scenario *next;
};

void scenario_register(struct scenario *scenario);

/* --- Founding. At first the only member is ada, who is a chair. --- */

/* Admits members, or changes their weight. */
void admit(const char *who);
void weigh(const char *who, unsigned weight);

/* Add members to `initial` of a group, as a user who edits the template does. */
void seat(const char *group, const char *who);
void seat_for(const char *group, const char *who, uint64_t ms);

/* Adds a key with a JSON value to the map at `path` of the template. Null removes the key. */
void write_in(const char *path, const char *key, const char *value);

/* Adopts a template, with the members who were seated. */
void adopt(const char *template_name);

/* Names a template as release 1.0.0 had it. */
#define OF_1_0(name_) "../life/released/" name_

/* --- Commands. Each must succeed, except inside REFUSED. --- */

/* Expects the one command that `step_` sends to be refused for this reason, and to change nothing.
 */
#define REFUSED(reason_, step_) (stage_expect_refusal(reason_), (step_), stage_expect_was_refused())

/* Sends any command. */
void act(const char *who, const char *kind, const char *body, ...) PRINTF_LIKE(3);

/* Registers an applicant. */
void register_applicant(const char *officer, const char *applicant);

/* Submits a proposal. `fields` is a sequence of these macros, or TEXT_ONLY. */
void propose(const char *author, const char *id, const char *fields, ...) PRINTF_LIKE(3);
#define TEXT_ONLY           " "
#define CATEGORY(category_) ",'category':'" category_ "'"
#define TRACK(track_)       ",'track':'" track_ "'"
#define ABOUT(member_)      ",'member':'" member_ "'"
#define MAIN(id_)           ",'main':'" id_ "'"
#define REPLACES(id_)       ",'replaces':['" id_ "']"
#define EFFECTS(effects_)   ",'effects':[" effects_ "]"
#define AMENDMENT           EFFECTS("{'constitution.apply':%s}") /* takes amended(...) */

/* Effects for EFFECTS. */
#define ADD(group_, member_)    "{'group.add':{'group':'" group_ "','members':['" member_ "']}}"
#define REMOVE(group_, member_) "{'group.remove':{'group':'" group_ "','members':['" member_ "']}}"

/* Attaches a proposal to the proposal `main_id`. Its text is its own id. */
void attach(const char *author, const char *id, const char *main_id, const char *track);

/* Returns the body of a constitution.apply: the file in force, with a JSON value for one key of the
 * map at `path`. */
const char *amended(const char *path, const char *key, const char *value);

void approve(const char *who, const char *id);
void say_ready(const char *who, const char *id);
void object_to(const char *who, const char *id);
void reject(const char *manager, const char *id);
void resign(const char *who, const char *group);

/* Calls an item of a presided meeting. */
void take_up(const char *who, const char *meeting, const char *id);

/* Waits for the two minutes of debate that the templates demand, and opens the item's vote. */
void put_to_vote(const char *who, const char *meeting, const char *id);

/* Comments on a proposal. Comments are numbered from 1. */
void comment(const char *who, const char *kind, const char *id);

/* Opens a straw poll of 14 days among a group, with one question. `options` is like `who`. */
void open_election(const char *officer, const char *id, const char *group, const char *policy,
                   const char *options, unsigned winners);

/* Casts ballots with a rationale. `choice` is yes, no or abstain, or JSON: a score or a list. */
void vote(const char *who, const char *choice, const char *id);

/* Casts ballots whose answer has exactly these fields. */
void vote_with(const char *who, const char *fields, const char *id);

/* --- Sealed and secret votes (trustees.c) --- */

#define TRUSTEES "tr1 tr2 tr3"

/* Lets ada add TRUSTEES, and writes them and `hidden: MODE` into the template. */
void hide(const char *path, const char *mode);

/* Lets these trustees do all that the poll needs of them now. */
void trustees_work(const char *who, const char *id);

/* Casts encrypted ballots, as `vote` does. All trustees first make the key, if it is missing. */
void vote_hidden(const char *who, const char *choice, const char *id);

/* Likewise casts ballots that turn out void when the poll is opened. */
void vote_void(const char *who, const char *id);

/* Waits until the poll has closed, and lets two of the three trustees open it. */
void wait_for_opening(const char *id);

/* --- Time. A deadline is over one millisecond after its time. --- */

/* Returns the time in `ms` from now, for the format %llu. */
unsigned long long time_in(uint64_t ms);

/* Lets time pass. Polls close and timers run at the moments at which they are due. */
void wait_for(uint64_t ms);

/* Waits until the poll has closed. */
void wait_for_count(const char *id);

/* Casts these ballots, and waits for the count. */
void decide(const char *id, const char *yes, const char *no);

/* Like `decide`, and also waits for the timers that follow the count. */
void settle(const char *id, const char *yes, const char *no);

/* Waits until the current step of a proposal has reached its deadline. */
void wait_for_step(const char *id);

/* --- Expectations --- */

/* Expects the stage of a proposal, and its step if the track has not ended: "rejected",
 * "voting at vote", "submitted at vote, stuck: no_quorum". */
void expect_status(const char *id, const char *expected);

/* Expects the outcome of a closed poll, with the support or the winners: "failed 79/100",
 * "passed: ada bob". */
void expect_result(const char *id, const char *expected);

/* Expects the holders of a group, in any order. */
void expect_holders(const char *group, const char *who);

/* Expect a JSON value in the record of a proposal, or of a member. */
void expect_proposal(const char *id, const char *path, const char *expected);
void expect_member(const char *member, const char *path, const char *expected);

/* Expects the items of one kind in a member's to-do list: their ids, with spaces between them. */
void expect_todo(const char *member, const char *kind, const char *expected);

/* Expects a JSON value in the answer to any query. */
void expect_answer(const char *method, const char *params, const char *path, const char *expected,
                   ...) PRINTF_LIKE(4);

#endif
