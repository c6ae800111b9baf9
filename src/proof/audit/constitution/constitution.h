/* Checks that a cluster keeps to its constitution (docs/reference/CONSTITUTION.md; the rules are in
 * ../invariant.h). It shares no code with src/governance.
 *
 * The auditor changes its own files, groups and members only for a cause that it has checked: a
 * command by somebody with the power, an effect of a proposal that has passed all its steps, an
 * election, missed votes, or the end of a term. It runs the effects itself. For each part of a log
 * entry it then takes the events of the replayed state machine (../events.h), and requires a cause
 * for each. After the entry it compares the members and proposals that were touched with the
 * replayed state, and requires a timer for its earliest deadline.
 *
 * constitution.c  the parts of an entry and their events, and adopting a file
 * file.c          the versions of the file; copy.c keeps them
 * carry.c         amendments that were written for an earlier version
 * turns.c         the order in which amendments are decided
 * ways.c          whether the routes of a file are valid
 * amendable.c     whether a file can be amended
 * commands.c      accepted commands and effects
 * powers.c        who may do what by hand, and what a track lets its effects do
 * holders.c       commands that change members and groups
 * groups.c        the holders and seats of groups
 * terms.c         group.elect, and the ends of terms
 * election.c      the elections that the cluster submits
 * caps.c          member.affiliate, and the caps of groups; affiliations.c keeps the declarations
 * absences.c      holders who become inactive
 * placement.c     the track and the effects of a revision
 * steps.c         how proposals move along their tracks
 * revisions.c     where they go on after a revision
 * review_roll.c   the conditions of reviews
 * discussion.c    the concerns and the quiet time of a discussion
 * convening.c     steps that wait for a meeting
 * attached.c      amendments, motions and options that are attached to a proposal
 * options.c       adding, sponsoring and withdrawing an option
 * slate.c         the options on each ballot, and how they end
 * managers.c      commands by which managers and authors move them
 * votes.c         polls, their rolls and their results
 * rolls.c         the comparison of a roll with that in the replayed state
 * enact.c         enacting a proposal
 * trial.c         whether a proposal that was returned could have been enacted
 * notices.c       the notices that must be sent
 * compare.c       the comparison with the replayed state
 *
 * Functions that return a code return NOT_PROVEN after they have recorded a fault. They can also
 * return NO_MEMORY and the errors of the store. */
#ifndef AUDIT_CONSTITUTION_H
#define AUDIT_CONSTITUTION_H

#include "proof/audit/constitution/file.h"
#include "proof/audit/constitution/groups.h"
#include "proof/audit/constitution/notices.h"
#include "proof/audit/invariant.h"
#include "proof/audit/rights.h"

/* If a timer or a closing is later than this, the cluster was down, so nobody could act. */
#define AUDIT_OUTAGE_MS UINT64_C(3600000)

struct audit;
struct audit_case;

struct audit_constitution {
    struct audit_file *first, *file; /* the first version, and that in force; NULL: there is none */
    struct audit_groups groups;
    uint32_t restores;                        /* since the first constitution */
    uint64_t latest_ms;                       /* the highest log time so far */
    uint64_t enacted_index;                   /* the latest entry with an enactment, or 0 */
    const struct audit_authorship *amendment; /* the latest with a file to open a poll, or NULL */

    /* About the current part of the entry. */
    struct part part;
    bool powerless; /* it closes a straw poll or restores the cluster, so it may change nothing */
    uint32_t adoptions; /* files that it has adopted, and that no event has reported yet */
    struct audit_notices notices;
    size_t turns; /* number of proposals that have a turn (../rights.h) */

    /* The members and proposals to compare after the current entry. */
    struct audit_person *first_touched;
    struct audit_authorship *first_touched_proposal;
};

/* --- carry.c --- */

/* Like audit_file_read, for the file in force with the changes that `wanted` makes to `base`. */
enum conclave_code audit_carry_file(struct audit *audit, const struct audit_file *base,
                                    const msgpack_object *wanted, struct audit_file **file)
    MUST_USE;

/* --- constitution.c --- */

void audit_constitution_close(struct audit_constitution *constitution);

/* Records as the audit's fault that the current part breaks a rule. Returns NOT_PROVEN. */
enum conclave_code audit_break(struct audit *audit, enum audit_invariant invariant,
                               const char *format, ...) __attribute__((format(printf, 3, 4)));

/* Begin and end a part of the entry: a closing or a command. The end checks its events, and does
 * nothing without a constitution. */
void audit_part_begin(struct audit *audit, enum part_kind kind, uint32_t number);
enum conclave_code audit_part_end(struct audit *audit) MUST_USE;

/* Checks the events of the entry's timers and internal commands. */
enum conclave_code audit_parts_of_timers(struct audit *audit) MUST_USE;

/* Returns the first event of the current part that has this type and has not been handled, or NULL.
 * `subject` is NULL for any. */
const struct audit_event *audit_part_find(const struct audit *audit, enum audit_event_type type,
                                          const char *subject);

enum conclave_code audit_expect_notice(struct audit *audit, struct audit_notice notice) MUST_USE;

/* Checks an accepted constitution.apply, and makes its file the one in force. */
enum conclave_code audit_constitution_apply(struct audit_case *command) MUST_USE;

/* Records that the current part restores the cluster. Does nothing without a constitution. */
enum conclave_code audit_constitution_restored(struct audit *audit, const struct audit_person *by)
    MUST_USE;

/* --- commands.c --- */

/* Checks and records an accepted command, or an effect. */
enum conclave_code audit_bound_command(struct audit_case *command) MUST_USE;

/* --- powers.c --- */

/* Returns true if the person may use a power by hand. `group` is empty or that of the power. */
bool audit_has_power(const struct audit_constitution *constitution,
                     const struct audit_person *person, const char *power, struct slice group,
                     uint64_t now_ms);

/* Returns true if the person has the power `nodes`, or nobody has it. */
bool audit_may_restore(const struct audit *audit, const struct audit_person *person);

/* Returns true if the track of an effect gives it this power. */
bool audit_track_allows(const struct audit_case *effect, const char *power, struct slice group);

/* Checks that the author of an accepted command had the powers that it needs, or that the track of
 * an effect allows them. Expects the notice of an act by hand. */
enum conclave_code audit_powers_check(struct audit_case *command) MUST_USE;

/* --- holders.c --- */

/* Makes the groups of the file in force those of the auditor. `earlier` is the file before it. */
enum conclave_code audit_holders_adopt(struct audit *audit, const struct audit_file *earlier)
    MUST_USE;

/* Applies an accepted member.admit, member.update, member.revoke or group.*. */
enum conclave_code audit_holders_apply(struct audit_case *command) MUST_USE;

/* Returns true if the body of member.admit or member.update has classes or roles. */
bool audit_holders_names_groups(const msgpack_object *body);

/* Returns true if member.admit or member.update, with this body, puts the person into the group or
 * takes the person out. Sets `joins` to which. `person` is NULL for a new member. */
bool audit_holders_change(const msgpack_object *body, const struct audit_group *group,
                          const struct audit_person *person, bool *joins);

/* Adds a member to a group, within its seats. */
enum conclave_code audit_holder_join(struct audit *audit, struct audit_group *group,
                                     struct audit_person *person) MUST_USE;

/* --- terms.c --- */

enum conclave_code audit_terms_elect(struct audit *audit, struct audit_group *group,
                                     const msgpack_object *members) MUST_USE;

/* Gives an elected member a seat at stake, at once or at the end of its term. */
enum conclave_code audit_terms_seat(struct audit *audit, struct audit_group *group,
                                    struct audit_person *person, const struct audit_stake *stake)
    MUST_USE;

/* Checks the event of a timer that a term has ended or begun. */
enum conclave_code audit_terms_follow(struct audit *audit, const struct audit_event *event)
    MUST_USE;

/* --- caps.c --- */

/* Sets the cap from the value in a file, which may be NULL. */
void audit_cap_read(struct audit_group *group, const msgpack_object *cap);

/* Expects a notice if a change has just broken the cap. */
enum conclave_code audit_cap_follow(struct audit *audit, struct audit_group *group) MUST_USE;

/* Returns true if the cap has room for the person, by the affiliations at `moment`. `stake` is NULL
 * for group.add. In an election, the holders of the seats at stake do not count, and `alike` is the
 * number of earlier winners with the person's affiliation. */
bool audit_cap_allows(struct audit *audit, struct audit_group *group,
                      const struct audit_person *person, const struct audit_stake *stake,
                      uint64_t moment, uint32_t alike);

/* Records a fault unless the cap has room now. */
enum conclave_code audit_cap_check(struct audit *audit, struct audit_group *group,
                                   const struct audit_person *person,
                                   const struct audit_stake *stake) MUST_USE;

/* Checks and applies an accepted member.affiliate. */
enum conclave_code audit_caps_affiliate(struct audit_case *command) MUST_USE;

/* --- eligibility.c --- */

enum audit_way {
    AUDIT_WAY_SEATED,    /* by a file, a command or an effect */
    AUDIT_WAY_STANDS,    /* by the member's own nomination */
    AUDIT_WAY_NOMINATED, /* by another member's */
    AUDIT_WAY_BALLOT
};

/* Returns true if the person has reached the `max_terms` of the group. */
bool audit_terms_are_served(const struct audit *audit, const struct audit_group *group,
                            const struct audit_person *person);

/* Returns why this way into the group is closed to the person, or NULL. Both may be NULL. */
const char *audit_eligibility_object(const struct audit *audit, const struct audit_group *group,
                                     const struct audit_person *person, enum audit_way way);

/* Reports a fault if the person may not be seated. */
enum conclave_code audit_eligibility_check(struct audit *audit, const struct audit_group *group,
                                           const struct audit_person *person) MUST_USE;

/* Returns true if the person stands in a running election. */
bool audit_is_candidate(const struct audit *audit, const struct audit_person *person);

/* Returns true if the group has `ends_with_required`, and the person lacks a required seat. */
bool audit_lacks_required(const struct audit *audit, const struct audit_group *group,
                          const struct audit_person *person);

/* Notes the person's time in the group. Call it before the person joins or leaves. */
enum conclave_code audit_tenure_note(const struct audit *audit, struct audit_group *group,
                                     const struct audit_person *person, bool joins) MUST_USE;

/* Notes that an applicant or a former member becomes a member. */
void audit_membership_begin(const struct audit *audit, struct audit_person *person);

/* --- absences.c --- */

/* Checks and applies an accepted group.pause or group.return. */
enum conclave_code audit_absences_apply(struct audit_case *command, struct audit_group *group)
    MUST_USE;

/* Counts a missed vote for each holder who had no ballot in a poll that has just ended. */
enum conclave_code audit_absences_count(struct audit *audit, const struct audit_poll *poll)
    MUST_USE;

/* Checks the event that a timer has made a holder inactive, and records the change. */
enum conclave_code audit_absences_follow(struct audit *audit, const struct audit_event *event)
    MUST_USE;

/* Checks after an entry that the holders who have missed too many votes have become inactive. */
enum conclave_code audit_absences_check(struct audit *audit) MUST_USE;

/* --- placement.c --- */

/* Checks the track and the effects of an accepted proposal.submit or proposal.revise. */
enum conclave_code audit_place_revision(struct audit_case *command,
                                        struct audit_authorship *proposal) MUST_USE;

/* Expects a notice if the proposal, which starts on this track, can amend the constitution. */
enum conclave_code audit_place_announce(struct audit *audit,
                                        const struct audit_authorship *proposal,
                                        const msgpack_object *track) MUST_USE;

/* Makes the text and the carried effects of an amendment the next revision of the proposal. */
enum conclave_code audit_place_amendment(struct audit *audit, struct audit_authorship *proposal,
                                         const struct audit_authorship *amendment) MUST_USE;

/* Checks that the newest revision may be on this track of the file in force. */
enum conclave_code audit_place_check(struct audit *audit, const struct audit_authorship *proposal,
                                     const char *id) MUST_USE;

/* Checks that a new or second owner could have submitted the proposal. `track` may be NULL. */
enum conclave_code audit_place_check_owner(struct audit *audit,
                                           const struct audit_authorship *proposal,
                                           const msgpack_object *track,
                                           const struct audit_person *to) MUST_USE;

/* Checks that the track of the file in force allows the effects of the newest revision. */
enum conclave_code audit_place_check_effects(struct audit *audit,
                                             const struct audit_authorship *proposal,
                                             const msgpack_object *track) MUST_USE;

struct audit_stand_in {
    struct audit_authorship proposal;
    msgpack_object effects;
};

/* Returns a copy of the main proposal `beaten` that has the id, author and effects of the winning
 * rival text. The checks of an enactment run on this copy, which is stored in `stand_in`. */
const struct audit_authorship *audit_place_stand_in(const struct audit_authorship *beaten,
                                                    const struct audit_authorship *rival,
                                                    struct audit_stand_in *stand_in);

/* Returns the id of a proposal that the newest revision replaces, but may not replace from the
 * track `id`. Returns NULL if there is none. */
const char *audit_place_find_irreplaceable(const struct audit *audit,
                                           const struct audit_authorship *proposal, const char *id);

/* Checks that a proposal on this track may replace those that the newest revision names. */
enum conclave_code audit_place_check_replaces(struct audit *audit,
                                              const struct audit_authorship *proposal,
                                              const char *id) MUST_USE;

/* Returns true if an amendment has changed the steps, the policy or the recusal of the proposal's
 * track, or has taken the proposal's category from it. */
bool audit_place_is_outdated(const struct audit *audit, const struct audit_authorship *proposal);

/* Returns true if the track is the amending one, and all members submit and review in place of its
 * voters. */
bool audit_place_is_taken_over(const struct audit_constitution *constitution,
                               const msgpack_object *track, uint64_t now_ms);

/* --- steps.c --- */

/* Returns the proposal's track in the file under which it began, or NULL if it began before one. */
const msgpack_object *audit_steps_track(const struct audit_authorship *proposal);

/* Records that the current part has a cause to move the proposal, and must do so. */
void audit_steps_turn(struct audit *audit, struct audit_authorship *proposal, enum audit_turn turn);

/* Records that the present step must end, and take its route for `end`: "done", "late", "objected",
 * "unopposed", or the outcome of a poll. Returns the route's target (../route.h). Records nothing
 * if that is AUDIT_TO_NOWHERE. */
uint32_t audit_steps_leave(struct audit *audit, struct audit_authorship *proposal, const char *end);

/* Records that an effect must move the proposal to a step, to `reject` or to `postpone`. */
void audit_steps_send(struct audit *audit, struct audit_authorship *proposal, struct slice target);

/* Returns the member who neither reviews the proposal nor votes on it, or NULL. */
const struct audit_person *audit_steps_recused(const struct audit *audit,
                                               const struct audit_authorship *proposal);

enum conclave_code audit_steps_read_track(const struct audit *audit,
                                          const struct audit_authorship *proposal,
                                          struct audit_track_steps *track) MUST_USE;

/* Checks that the step ends if a command of this kind has met its conditions. `proposal` may be
 * NULL. */
enum conclave_code audit_steps_relieve(struct audit *audit, struct audit_authorship *proposal,
                                       struct slice kind) MUST_USE;

/* Checks an event about a proposal's step or stage. */
enum conclave_code audit_steps_follow(struct audit *audit, const struct audit_event *event)
    MUST_USE;

/* Checks that the current part has moved each proposal that it had to. */
enum conclave_code audit_steps_finish(struct audit *audit) MUST_USE;

/* --- revisions.c --- */

/* Forgets the votes on earlier revisions. */
void audit_steps_forget_votes(const struct audit *audit, struct audit_authorship *proposal);

/* Gives a new revision its turn. `starts`: it must begin at the first step of its track. */
enum conclave_code audit_steps_revised(struct audit *audit, struct audit_authorship *proposal,
                                       bool starts) MUST_USE;

/* Like audit_steps_revised, for a revision by an attached amendment. Such a revision does not put
 * off the deadline of the discussion. */
enum conclave_code audit_steps_amended(struct audit *audit, struct audit_authorship *proposal,
                                       bool starts) MUST_USE;

/* --- managers.c --- */

/* Returns true if an effect names the person, or a group other than `except` that the person holds,
 * also as an inactive holder. Free text, such as a reason, names nobody. */
bool audit_effect_names(const struct audit_groups *groups, const msgpack_object *effect,
                        const struct audit_person *person, const char *except, uint64_t now_ms);

bool audit_manages(const struct audit_constitution *constitution, const struct audit_person *person,
                   const struct audit_authorship *proposal, uint64_t now_ms);

/* Checks an accepted proposal.move, proposal.reject or proposal.repeat. */
enum conclave_code audit_managers_apply(struct audit_case *command,
                                        struct audit_authorship *proposal) MUST_USE;

/* Requires that the proposal can still be stopped, and cancels its poll if one is open. */
enum conclave_code audit_managers_cancel(struct audit_case *command,
                                         struct audit_authorship *proposal) MUST_USE;

/* --- turns.c --- */

/* Checks a poll that opens on the amending track. No other amendment may have the turn, and no
 * author may get two turns while another author waits. */
enum conclave_code audit_turns_vote(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Handles the end of a step. An amendment can have its turn at `enact`, without a poll. */
void audit_turns_leave(struct audit *audit, const struct audit_authorship *proposal);

/* Checks that a constitution.apply by hand leaves no amendment under vote or adopted. */
enum conclave_code audit_turns_by_hand(struct audit_case *command) MUST_USE;

/* --- votes.c --- */

/* Opens the straw poll of an accepted poll.open. */
enum conclave_code audit_votes_open_straw(struct audit_case *command) MUST_USE;

/* Checks the event that a poll has opened, and opens it if it is the vote of a track. */
enum conclave_code audit_votes_opened(struct audit *audit, const struct audit_event *event)
    MUST_USE;

/* Returns the rule that a file gives this vote step for the proposal's category, or NULL. */
const struct audit_rule *audit_votes_rule(const struct audit_file *file,
                                          const struct audit_authorship *proposal,
                                          const msgpack_object *step);

/* Returns true if the proposal is an amendment at its vote, which cannot be as hidden as it should:
 * there are no trustees, or its roll does not allow it. */
bool audit_votes_cannot_hide(const struct audit *audit, const struct audit_authorship *proposal);

/* Handles the end of a poll that opened under a constitution. */
void audit_votes_settle(struct audit *audit, const struct audit_poll *poll);

/* --- rolls.c --- */

/* Compares the roll of a new poll with that of `shown`, the answer to poll.get. */
enum conclave_code audit_rolls_compare(struct audit *audit, const struct audit_poll *poll,
                                       const msgpack_object *shown) MUST_USE;

/* --- enact.c --- */

/* Expects a notice if a proposal that is returning to its author had reached `enact`. */
enum conclave_code audit_enact_returned(struct audit *audit,
                                        const struct audit_authorship *proposal) MUST_USE;

/* Checks that the proposal of a proposal.enacted may be enacted now, and runs its effects. */
enum conclave_code audit_enact(struct audit *audit, const struct audit_event *event) MUST_USE;

/* Returns true if the wait of the proposal's step `enact` must start again. */
bool audit_enact_is_void(const struct audit *audit, const struct audit_workflow_run *run);

/* Returns true if that wait is over, so that no command may stop or change the proposal. */
bool audit_enact_is_due(const struct audit *audit, const struct audit_authorship *proposal);

/* --- trial.c --- */

/* When the cluster checks a proposal that it has accepted before. */
enum audit_trial_kind {
    AUDIT_TRIAL_RESTART, /* after an amendment */
    AUDIT_TRIAL_VOTE,
    AUDIT_TRIAL_ENACT
};

/* Sets `may_fail` to false if the proposal certainly passes that check now. Changes nothing. Takes
 * time in proportion to the number of members, as the roll of a vote does. */
enum conclave_code audit_trial(const struct audit *audit, const struct audit_authorship *proposal,
                               enum audit_trial_kind kind, bool *may_fail) MUST_USE;

/* --- compare.c --- */

/* Have a member or a proposal compared after the current entry. */
void audit_touch(struct audit *audit, struct audit_person *person);
void audit_touch_proposal(struct audit *audit, struct audit_authorship *proposal);

/* Returns true if the replayed state has no timer left to run now, so that all that was due must
 * have happened. Returns false once a timer has been set aside, or log time has been set back. */
bool audit_is_at_rest(const struct audit *audit);

/* Compares an item of member.list with the auditor's record of the person. */
enum conclave_code audit_compare_member(struct audit *audit, const struct audit_person *person,
                                        const msgpack_object *member) MUST_USE;

/* Compares the answer to decision.get with the auditor's record of a question. */
enum conclave_code audit_compare_decision(struct audit *audit, const struct audit_poll *poll,
                                          unsigned question, const msgpack_object *shown) MUST_USE;

/* Compare what an entry has touched, and at the end of the log the file and all proposals. */
enum conclave_code audit_compare_touched(struct audit *audit) MUST_USE;
enum conclave_code audit_compare_all(struct audit *audit) MUST_USE;

#endif
