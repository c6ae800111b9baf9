/* See players.h. */
#include "life/players.h"

#include "life/checks.h"
#include "life/ways.h"
#include "life/witness.h"

#define REASON       "I have weighed the arguments, and this is what follows from them."
#define OFFICERS_MAX 8u /* who confirm one thing */
#define FACTIONS_MAX 3u

void players_form_opinion(struct matter *matter)
{
    const member_set others = world_reachable() & ~matter->author;
    const unsigned count = count_of(others);
    const enum aim aim = matter->wish.aim;
    struct sides *opinion = &matter->opinion;
    unsigned mood = draw(100);
    *opinion = (struct sides){0};
    if (mood < 45) { /* consent */
        opinion->pro = others;
    } else if (mood < 70) { /* a dispute */
        opinion->pro = draw_members(others, draw(count + 1));
        opinion->contra = draw_members(others & ~opinion->pro, draw(count + 1));
        opinion->abstaining = draw_members(others & ~opinion->pro & ~opinion->contra, draw(3));
    } else if (mood < 80) { /* two equal camps */
        opinion->contra = draw_members(others, (count + 1) / 2);
        opinion->pro = draw_members(others & ~opinion->contra, count > 0 ? (count - 1) / 2 : 0);
    } else { /* apathy */
        opinion->pro = draw_members(others, chance(50) ? 0 : draw(7));
        opinion->abstaining = draw_members(others & ~opinion->pro, draw(count / 2 + 2));
    }
    opinion->pro |= matter->author;
    if (aim == AIM_SUSPEND || aim == AIM_EXPEL || aim == AIM_RECALL) {
        opinion->contra |= only(matter->wish.subject);
        opinion->pro &= ~opinion->contra;
        opinion->abstaining &= ~opinion->contra;
    }
    matter->is_fierce = chance(30);
}

/* --- Reviews and discussions --- */

static void send_reviews(const struct matter *matter, member_set reviewers, const char *verdict)
{
    member_set accepted = cluster_send(reviewers, "proposal.review",
                                       "{'id':'%s','verdict':'%s','reason':'Because'}", matter->id,
                                       verdict);
    check_votes_of_act("a review", reviewers, accepted);
}

/* Returns whether the proposal has left the step to which the members are attending. */
static bool has_moved_on(const struct matter *matter)
{
    return matter->id[0] == '\0' || matter->look_ms != NEVER || matter->is_qualified;
}

static void review(struct matter *matter, const msgpack_object *step)
{
    member_set body = matter->body | world_body(&world.roster, at(step, "groups"));
    member_set reviewers = ((body & world_taking_part()) != 0 ? body : world.roster.active) &
                           world_reachable();
    if (!value_true(at(step, "self_review"))) {
        reviewers &= ~matter->author;
    }
    send_reviews(matter, world.roster.suspended & world_reachable(), "object");
    for (member_set left = reviewers & matter->opinion.pro; left != 0 && !has_moved_on(matter);) {
        member_set next = draw_members(left, 1);
        send_reviews(matter, next, "approve");
        left &= ~next;
    }
    if (!has_moved_on(matter)) {
        send_reviews(matter, reviewers & matter->opinion.contra, "object");
    }
}

/* Returns whether the proposal was accepted. */
static bool attach(const struct matter *main_text, const msgpack_object *taken, enum aim aim,
                   member_set candidate)
{
    member_set authors = world_taking_part() & world_body(&world.roster, at(taken, "from"));
    if (is_at(taken, "kind", "candidacy") || (authors & candidate) != 0) {
        authors &= candidate;
    }
    struct matter *matter = world_add_matter(NULL, (struct wish){aim, first_of(candidate)});
    memcpy(matter->main, main_text->id, sizeof matter->main);
    matter->author =
        draw_members(main_text->is_drill ? authors & main_text->opinion.pro : authors, 1);
    matter->is_drill = main_text->is_drill;
    matter->opinion = main_text->opinion;
    if (!matter->is_drill) {
        players_form_opinion(matter);
    }
    const char *member =
        is_at(taken, "kind", "nomination") ? text_of(",'member':'%s'", names_of(candidate)) : "";
    if (cluster_send(matter->author, "proposal.submit",
                     "{'id':'%s','title':'Title','body':'Text of %s','main':'%s','track':'%s'%s}",
                     matter->id, matter->main, matter->main, text_at(taken, "track"),
                     member) == 0) {
        matter->id[0] = '\0';
        return false;
    }
    return true;
}

static void nominate(struct matter *election, const msgpack_object *proposal)
{
    unsigned seats = (unsigned)number_at(proposal, "election.seats");
    unsigned wanted = election->is_drill ? seats + 1 : chance(20) ? draw(seats) : seats + draw(3);
    if (!election->is_drill && draw(1 + world.vain_elections[election->wish.group]) > 1) {
        wanted = 0; /* the members tire of elections that fail */
    }
    if (wanted < seats) {
        findings_note("too few candidates");
    }
    for (member_set left = world_taking_part(); left != 0 && wanted > 0;) {
        member_set candidate = draw_members(left, 1);
        wanted -= attach(election, at(proposal, "debate.takes.0"), AIM_NOMINATION, candidate);
        left &= ~candidate;
    }
}

static void discuss(struct matter *matter, const msgpack_object *proposal)
{
    const msgpack_object *takes = at(proposal, "debate.takes");
    if (matter->wish.aim == AIM_ELECTION) {
        if (value_count(takes) > 0) {
            nominate(matter, proposal);
        }
        return;
    }
    if (matter->is_fierce && matter->concern == 0) {
        member_set critics = matter->opinion.contra & world_taking_part();
        matter->critic =
            cluster_send(matter->is_drill ? critics : draw_members(critics, 1), "comment.add",
                         "{'on':'proposal/%s','kind':'concern','body':'No'}", matter->id);
        world.comments += count_of(matter->critic);
        matter->concern = world.comments;
    }
    if (at(proposal, "step.ready") != NULL) {
        cluster_send(matter->opinion.pro & world_taking_part(), "proposal.review",
                     "{'id':'%s','verdict':'ready'}", matter->id);
    }
    bool needs_motion = number_at(proposal, "step.due") > cluster_now() + YEAR / 2;
    if (value_count(takes) > 0 && !matter->has_attached &&
        (needs_motion || (!world.drill.is_running && chance(50)))) {
        const msgpack_object *taken =
            value_item(takes, matter->is_drill || chance(50) ? 0 : draw(value_count(takes)));
        matter->has_attached = true;
        attach(matter, taken, is_at(taken, "kind", "option") ? AIM_RIVAL : AIM_MOTION, 0);
    }
}

/* --- Votes --- */

/* Returns the voters whose ballot was accepted. */
static member_set cast(const struct matter *matter, member_set voters, const char *choice)
{
    if (voters == 0) {
        return 0;
    }
    member_set accepted = cluster_send(
        voters, "ballot.cast", "{'poll':'%s','answers':[{'q':'%s','a':%s,'why':'" REASON "'}]}",
        matter->poll, matter->id, choice);
    check_votes_of_ballots(matter, voters, voters & ~accepted);
    return accepted;
}

/* Supporters choose the first text. Opponents choose its rival, if there is one. */
static const char *choice_of(const msgpack_object *question, bool is_pro)
{
    if (is_at(question, "method", "yesno")) {
        return is_pro ? "'yes'" : "'no'";
    }
    if (is_at(question, "method", "score")) {
        return text_of("%u", (unsigned)number_at(question, is_pro ? "rule.max" : "rule.min"));
    }
    const msgpack_object *option = value_item(at(question, "options"), is_pro ? 0 : 1);
    const char *text = option == NULL ? "" : text_of("'%s'", text_at(option, "id"));
    bool ranks_none = is_at(question, "method", "ranked");
    return text_of("[%s%s%s]", text, ranks_none && option != NULL ? "," : "",
                   ranks_none ? "'none'" : "");
}

static void vote_on_text(struct matter *matter, const msgpack_object *question, member_set voters)
{
    member_set opponents = voters & matter->opinion.contra;
    member_set vetoing = 0;
    if (matter->is_fierce && is_at(question, "rule.veto.trigger", "explicit")) {
        const char *group = text_at(question, "rule.veto.class");
        vetoing = cluster_send(
            opponents & world_holders(&world.roster, group), "ballot.cast",
            "{'poll':'%s','answers':[{'q':'%s','a':'no','veto':true,'why':'" REASON "'}]}",
            matter->poll, matter->id);
    } else if (matter->is_fierce && at(question, "rule.experts.domain") != NULL) {
        const char *group = text_of("expert:%s", text_at(question, "rule.experts.domain"));
        vetoing = cluster_send(
            opponents & world_holders(&world.roster, group), "ballot.cast",
            "{'poll':'%s','answers':[{'q':'%s','a':'no','review':'object','why':'" REASON "'}]}",
            matter->poll, matter->id);
    }
    matter->cast.contra |= vetoing | cast(matter, opponents & ~vetoing, choice_of(question, false));
    matter->cast.pro |= cast(matter, voters & matter->opinion.pro, choice_of(question, true));
}

/* Equal factions each vote for their own list. The lists overlap, so that some candidates win
 * clearly while others tie. */
static void vote_on_candidates(struct matter *matter, const msgpack_object *question,
                               member_set voters)
{
    member_set candidates = 0;
    items_foreach (option, at(question, "options")) {
        candidates |= member_at(option, "id");
    }
    const member_set slate = candidates;
    if (matter->is_drill && (candidates & world_taking_part()) != 0) {
        candidates &= world_taking_part();
    }
    unsigned seats = (unsigned)value_u64(at(question, "rule.most"), number_at(question, "seats"));
    bool is_generous = !matter->is_drill && at(question, "rule.most") == NULL && chance(30);
    member_set favourites = draw_members(candidates, draw(seats));
    for (unsigned factions = matter->is_drill ? 1 : 1 + draw(FACTIONS_MAX); factions > 0;
         factions--) {
        member_set faction = draw_members(voters, count_of(voters) / factions);
        member_set list = favourites | draw_members(candidates & ~favourites,
                                                    seats + is_generous - count_of(favourites));
        const char *text = "";
        members_foreach (candidate, list) {
            text = text_of("%s,'m%u'", text, candidate);
        }
        members_foreach (candidate, is_at(question, "rule.unranked", "skip") ? slate & ~list : 0) {
            text = text_of("%s,'m%u'", text, candidate);
        }
        matter->cast.pro |= cast(matter, faction, text_of("[%s]", text + 1));
        voters &= ~faction;
    }
}

static void vote(struct matter *matter)
{
    const msgpack_object *poll = cluster_ask("poll.get", "{'id':'%s'}", matter->poll);
    const struct sides *opinion = &matter->opinion;
    member_set voters = matter->roll & world_reachable() &
                        ~(matter->cast.pro | matter->cast.contra | matter->cast.abstaining);
    if (number_at(poll, "closes_at") <= cluster_now()) {
        return;
    }
    matter->cast.abstaining |= cast(matter, voters & opinion->abstaining, "'abstain'");
    if (matter->wish.aim == AIM_ELECTION) {
        vote_on_candidates(matter, at(poll, "questions.0"),
                           voters & (opinion->pro | opinion->contra));
    } else {
        vote_on_text(matter, at(poll, "questions.0"), voters);
    }
}

/* --- Authors and officers --- */

static void call_off(struct matter *matter, member_set who, const char *kind)
{
    matter->is_called_off = true; /* the checks run before the reply arrives */
    if (cluster_send(draw_members(who & world_reachable(), 1), kind, "{'id':'%s','reason':'No'}",
                     matter->id) == 0) {
        matter->is_called_off = false;
    }
}

static member_set managers_of(const msgpack_object *step)
{
    member_set managers = 0;
    items_foreach (name, at(step, "managers")) {
        managers |= value_is(name, "author") ? 0 : world_holders(&world.roster, text_at(name, ""));
    }
    return managers & world_taking_part();
}

static void call_meeting(const msgpack_object *awaited)
{
    const char *group = text_at(awaited, "group");
    uint64_t at_ms = cluster_now() + number_at(awaited, "notice_ms") + HOUR;
    member_set officer = draw_members(ways_officers("meetings") & world_taking_part(), 1);
    cluster_send(officer, "meeting.call",
                 "{'id':'sitting-%u','title':'Title','at':%llu,'for_ms':7200000%s}", ++world.serial,
                 (unsigned long long)at_ms,
                 group[0] == '\0' ? "" : text_of(",'group':'%s'", group));
}

/* One member comes to the meeting, and calls its next item or opens the vote, if that is possible
 * now. It may be another item than `matter`, which then gets its turn later. */
static void preside(struct matter *matter, const msgpack_object *step)
{
    const char *meeting =
        text_of("%s", text_at(step, at(step, "floor") != NULL ? "floor" : "meeting.next.id"));
    const msgpack_object *sitting = cluster_ask("meeting.sitting", "{'id':'%s'}", meeting);
    bool has_floor = at(sitting, "floor") != NULL;
    const char *item =
        text_of("%s", text_at(sitting, has_floor ? "floor.proposal" : "waiting.0.proposal"));
    member_set member = draw_members(world_taking_part(), 1);
    matter->look_ms = cluster_now() + 150 * SECOND;
    if (is_at(sitting, "floor.state", "voting") || is_at(sitting, "floor.state", "motion") ||
        number_at(sitting, "floor.vote_from") > cluster_now()) {
        return;
    }
    if (!cluster_send(member, "meeting.attend", "{'id':'%s'}", meeting)) {
        matter->look_ms = cluster_now() + DAY; /* arrivals have a daily limit */
        return;
    }
    cluster_send(member, has_floor ? "meeting.open-vote" : "meeting.take-up",
                 "{'id':'%s','proposal':'%s'}", meeting, item);
    cluster_send(member, "meeting.attend", "{'id':'%s','leave':true}", meeting);
}

/* An author tries again, gives up, or forgets the proposal. */
static void attend_as_author(struct matter *matter, bool is_stuck)
{
    if (is_stuck && (matter->is_drill || (!world.drill.is_running && chance(60))) &&
        matter->repeats++ < REPEATS_MAX &&
        cluster_send(matter->author & world_reachable(), "proposal.repeat", "{'id':'%s'}",
                     matter->id) != 0) {
        findings_note("step repeated");
    } else if (world.drill.is_running || chance(70)) {
        call_off(matter, matter->author, "proposal.withdraw");
    }
}

static void attend_to_step(struct matter *matter, const msgpack_object *proposal)
{
    const msgpack_object *step = at(proposal, "step");
    if (!is_at(step, "state", "active") || at(step, "stuck") != NULL) {
        attend_as_author(matter, is_at(step, "state", "active"));
    } else if (at(step, "floor") != NULL || at(step, "meeting.call") != NULL) {
        if (is_at(step, "kind", "discussion") && at(step, "floor") != NULL && chance(50)) {
            discuss(matter, proposal);
        }
        preside(matter, step);
    } else if (at(step, "meeting") != NULL) {
        if (at(step, "meeting.next") == NULL) {
            call_meeting(at(step, "meeting"));
        }
        uint64_t at_ms = number_at(cluster_proposal(matter->id), "step.meeting.next.at");
        if (at_ms > cluster_now() && ways_is_presided()) {
            matter->look_ms = at_ms + SECOND;
        }
    } else if (is_at(step, "kind", "review")) {
        review(matter, step);
    } else if (is_at(step, "kind", "discussion")) {
        discuss(matter, proposal);
    } else if (is_at(step, "kind", "work")) {
        cluster_send(draw_members(managers_of(step) & matter->opinion.pro, 1), "proposal.move",
                     "{'id':'%s','to':'%s','why':'Done'}", matter->id,
                     ways_step_after(matter->track, number_at(step, "number")));
    }
}

static void attend(struct matter *matter)
{
    matter->look_ms = NEVER;
    if (world.has_ended) {
        return;
    }
    if (matter->wish.aim == AIM_ELECTION && world.drill.is_running) {
        matter->is_drill = true;
        matter->opinion = (struct sides){.pro = EVERYBODY};
    } else if (matter->wish.aim == AIM_ELECTION) {
        players_form_opinion(matter);
    } else if (matter->is_fierce) {
        member_set managers = managers_of(at(cluster_proposal(matter->id), "step"));
        call_off(matter, managers & matter->opinion.contra, "proposal.reject");
    }
    if (matter->is_called_off) {
        return;
    }
    if (matter->poll[0] != '\0') {
        vote(matter);
    } else {
        attend_to_step(matter, cluster_proposal(matter->id));
    }
}

static void resolve_orphaned_concerns(void)
{
    matters_foreach (matter) {
        if (count_of(matter->critic) == 1 && (matter->critic & world.roster.active) == 0) {
            cluster_send(draw_members(world_taking_part(), 1), "comment.resolve", "{'comment':%u}",
                         matter->concern);
            check_votes_of_concern(matter);
            matter->critic = 0;
        }
    }
}

bool players_step(uint64_t end_ms)
{
    struct matter *first = NULL;
    cluster_release_answers();
    resolve_orphaned_concerns();
    uint64_t next_ms = cluster_next_due();
    matters_foreach (matter) {
        if (matter->look_ms < next_ms && next_ms > cluster_now()) {
            first = matter;
            next_ms = matter->look_ms;
        }
    }
    if (cluster_next_due() > cluster_now() + SECOND) {
        witness_pause();
    }
    cluster_advance(next_ms < end_ms ? next_ms : end_ms);
    if (first != NULL && next_ms <= end_ms) {
        attend(first);
    }
    return next_ms <= end_ms;
}

void players_clear_agenda(void)
{
    matters_foreach (matter) {
        if (matter->wish.aim == AIM_ELECTION || matter->wish.aim == AIM_NOMINATION) {
            matter->opinion = (struct sides){.pro = EVERYBODY};
            matter->look_ms = cluster_now();
        } else {
            matter->opinion = (struct sides){.contra = EVERYBODY};
            call_off(matter, matter->poll[0] == '\0' ? matter->author : 0, "proposal.withdraw");
        }
    }
}

void players_resign(unsigned group, member_set members)
{
    members_foreach (member, members & world.roster.groups[group].holders) {
        cluster_send(only(member), "group.remove", "{'group':'%s','members':['m%u']}",
                     world.group_names[group], member);
    }
}

void players_dismiss(unsigned group, unsigned holder)
{
    const char *name = world.group_names[group];
    member_set officers = ways_officers(text_of("group:%s", name)) & world_taking_part() &
                          ~only(holder);
    cluster_send(only(first_of(officers)), "group.remove", "{'group':'%s','members':['m%u']}", name,
                 holder);
}

static member_set act_as_officers(const char *power, const char *kind, unsigned member,
                                  const char *fields)
{
    member_set officers =
        draw_members(ways_officers(power) & world_reachable() & ~only(member), OFFICERS_MAX);
    member_set accepted = cluster_send(officers, kind, "{'id':'m%u',%s}", member, fields);
    check_votes_of_act(kind, officers, accepted);
    return accepted;
}

member_set players_confirm_key(unsigned member)
{
    return act_as_officers("recover", "member.recover", member, cluster_next_key(member));
}

member_set players_record_departure(unsigned member)
{
    return act_as_officers("depart", "departure.record", member, "'reason':'Moved away'");
}

member_set players_retire(unsigned member)
{
    return act_as_officers("membership", "member.update", member, "'status':'retired'");
}
