/* See measures.h. */
#include "proof/audit/measures.h"

#include <stdlib.h>

#include "common/codec/writer.h"
#include "proof/audit/attendance.h"
#include "proof/audit/condition.h"
#include "proof/audit/constitution/affiliations.h"
#include "proof/audit/constitution/file.h"
#include "proof/audit/links.h"

/* Returns false if `text` is NULL. The conditions of a file are all valid. */
static bool parse(const msgpack_object *text, struct audit_condition *condition)
{
    return text != NULL && audit_condition_parse(value_bytes(text), false, condition);
}

/* Parses a condition of a rule. `close_when` comes after the others. Returns false at the end. */
static bool condition_at(const struct audit_rule *rule, uint32_t index,
                         struct audit_condition *condition)
{
    return parse(index == value_count(rule->conditions) ? rule->close_when
                                                        : value_item(rule->conditions, index),
                 condition);
}

static const struct audit_term *term_at(const struct audit_condition *condition, unsigned index)
{
    return index < AUDIT_TERMS ? &condition->left.terms[index]
                               : &condition->right.terms[index - AUDIT_TERMS];
}

static bool names_group(const struct audit_condition *condition)
{
    bool names = false;
    for (unsigned i = 0; i < 2 * AUDIT_TERMS; i++) {
        names = names || term_at(condition, i)->group.size > 0;
    }
    return names;
}

bool audit_measures_name_voters(const struct audit_rule *rule)
{
    struct audit_condition condition;
    bool names = false;
    for (uint32_t i = 0; condition_at(rule, i, &condition); i++) {
        names = names || names_group(&condition) || condition.unit == AUDIT_BY_AFFILIATION;
    }
    return names;
}

static bool counts_present(const msgpack_object *conditions)
{
    struct audit_condition condition;
    bool counts = false;
    for (uint32_t i = 0; parse(value_item(conditions, i), &condition); i++) {
        counts = counts || audit_condition_has(&condition, "present");
    }
    return counts;
}

bool audit_measures_count_present(const struct audit_question *question)
{
    bool counts = counts_present(question->rule.conditions);
    for (uint32_t i = 0; i < question->contest.options; i++) {
        counts = counts || counts_present(question->options[i].conditions);
    }
    return counts;
}

/* --- Opening --- */

static unsigned find_circle(const struct audit_circles *circles, struct slice name)
{
    unsigned index = 0;
    while (index < circles->count && !slice_equal(circles->groups[index].name, name)) {
        index++;
    }
    return index;
}

static bool add_circles(struct audit_circles *circles, const struct audit_electorate *electorate,
                        const struct audit_condition *condition)
{
    for (unsigned i = 0; i < 2 * AUDIT_TERMS; i++) {
        struct slice name = term_at(condition, i)->group;
        if (name.size == 0 || find_circle(circles, name) < circles->count) {
            continue;
        }
        if (circles->count == AUDIT_CIRCLES) {
            return false;
        }
        circles->groups[circles->count].name = name;
        circles->groups[circles->count].seats = audit_groups_seats(electorate->groups, name);
        circles->groups[circles->count++].votes =
            audit_groups_have_say(electorate->groups, name, electorate->body, electorate->now_ms);
    }
    return true;
}

enum conclave_code audit_circles_freeze(const struct audit_polls *polls, struct audit_poll *poll,
                                        const struct audit_electorate *electorate)
{
    struct audit_circles circles = {.declarations = polls->people->declarations};
    struct audit_condition condition;
    bool all_have_seats = true;
    for (uint32_t i = 0; i < electorate->voting.count; i++) {
        uint64_t seats =
            audit_groups_seats(electorate->groups, slice_of_text(electorate->voting.items[i]));
        all_have_seats = all_have_seats && seats > 0;
        circles.seats = all_have_seats ? circles.seats + seats : 0;
    }
    for (unsigned q = 0; q < poll->question_count; q++) {
        for (uint32_t i = 0; condition_at(&poll->questions[q].rule, i, &condition); i++) {
            if (!add_circles(&circles, electorate, &condition)) {
                return CONCLAVE_BAD_REQUEST;
            }
        }
    }
    /* Only the groups in use are kept, because the auditor holds all polls. */
    size_t bytes = offsetof(struct audit_circles, groups) +
                   circles.count * sizeof circles.groups[0];
    poll->circles = paged_allocate(polls->heap, 1, bytes);
    if (poll->circles == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    memcpy(poll->circles, &circles, bytes);
    return CONCLAVE_OK;
}

uint64_t audit_circles_of(const struct audit_poll *poll, const struct audit_electorate *electorate,
                          const struct audit_person *person)
{
    uint64_t groups = 0;
    for (unsigned i = 0; i < poll->circles->count; i++) {
        bool holds = poll->circles->groups[i].votes &&
                     audit_groups_include(electorate->groups, poll->circles->groups[i].name, person,
                                          electorate->now_ms);
        groups |= (uint64_t)holds << i;
    }
    return groups;
}

/* --- Sheets --- */

bool audit_measures_needed(const struct audit_poll *poll)
{
    bool needed = false;
    for (unsigned q = 0; poll->circles != NULL && q < poll->question_count; q++) {
        const struct audit_question *question = &poll->questions[q];
        needed = needed || question->rule.conditions != NULL || question->rule.close_when != NULL;
        for (uint32_t i = 0; i < question->contest.options; i++) {
            needed = needed || question->options[i].conditions != NULL;
        }
    }
    return needed;
}

static int by_affiliation(const void *one, const void *other)
{
    const struct audit_standing *first = one;
    const struct audit_standing *second = other;
    return first->affiliation != second->affiliation
               ? (first->affiliation < second->affiliation ? -1 : 1)
               : (first->place > second->place) - (first->place < second->place);
}

void audit_measures_prepare(struct audit_sheet *sheet, const struct audit_polls *polls,
                            const struct audit_poll *poll)
{
    for (uint32_t i = 0; i < sheet->roll.count; i++) {
        uint32_t member = audit_roll_at(&sheet->roll, i)->member;
        struct audit_standing *standing = &sheet->standings[i];
        paged_enforce_limit(polls->heap);
        standing->place = i;
        standing->attends = audit_poll_attends(poll, member);
        standing->affiliation =
            audit_affiliation_at(polls->people->all[member], poll->circles->declarations);
    }
    qsort(sheet->standings, sheet->roll.count, sizeof *sheet->standings, by_affiliation);
}

/* --- Measuring --- */

/* A count of one option, or of a question without options. */
struct count {
    const struct audit_sheet *sheet;
    const struct audit_poll *poll;
    unsigned question;
    uint32_t option;
    bool with_carried;
    bool missing_say_no;
    bool only_turnout; /* the answers are hidden, so conditions on them count as met */
};

/* The amount that a voter of weight 1 adds to each measure. */
struct part {
    uint64_t yes, no, abstain, veto, score, max_score, present, answered;
};

static void read_option(const struct count *count, const struct audit_marks *marks,
                        struct part *part)
{
    const struct audit_question *question = &count->poll->questions[count->question];
    const struct audit_rule *rule = &question->rule;
    uint16_t value = marks->values[count->option];
    uint16_t none = marks->values[question->contest.options];
    if (rule->method == AUDIT_METHOD_SCORE) {
        part->score = value;
        part->max_score = rule->max;
    } else if (!rule->none || (value == 0) != (none == 0)) {
        bool is_compared = !rule->none || !rule->skips_unranked;
        part->yes = is_compared && value != 0;
        part->no = is_compared && value == 0;
    } else {
        part->yes = value < none;
        part->no = value > none;
    }
}

static struct part part_of(const struct count *count, const struct audit_standing *standing,
                           bool with_carried)
{
    const struct audit_sheet *sheet = count->sheet;
    const struct audit_question *question = &count->poll->questions[count->question];
    const struct audit_voter *voter = audit_roll_at(&sheet->roll, standing->place);
    const struct audit_voter *by = voter->answers != NULL ? voter
                                   : with_carried         ? voter->delegate
                                                          : NULL;
    struct audit_answer answer = {.choice = AUDIT_LEFT_OUT};
    if (by != NULL) {
        answer = by->answers[count->question - sheet->first];
    }
    if (answer.choice == AUDIT_LEFT_OUT && count->missing_say_no) {
        answer.choice = question->rule.method == AUDIT_METHOD_SCORE ? AUDIT_SCORE : AUDIT_NO;
        answer.score = (uint16_t)question->rule.min;
    }
    struct part part = {.yes = answer.choice == AUDIT_YES,
                        .no = answer.choice == AUDIT_NO,
                        .abstain = answer.choice == AUDIT_ABSTAIN,
                        .veto = answer.veto && by == voter,
                        .score = answer.choice == AUDIT_SCORE ? answer.score : 0,
                        .max_score = answer.choice == AUDIT_SCORE ? question->rule.max : 0,
                        .present = by != NULL || standing->attends || count->missing_say_no,
                        .answered = answer.choice != AUDIT_LEFT_OUT};
    if (question->contest.options > 0 && by != NULL && part.answered) {
        const struct audit_marks *marks =
            &by->marks[question->contest.number - sheet->first_contest];
        part.veto = by == voter && audit_set_has(marks->vetoes, count->option);
        if (answer.choice == AUDIT_CHOSEN) {
            read_option(count, marks, &part);
        }
    }
    return part;
}

static uint64_t pick(const struct part *part, struct slice name)
{
    return slice_is_text(name, "yes")         ? part->yes
           : slice_is_text(name, "no")        ? part->no
           : slice_is_text(name, "abstain")   ? part->abstain
           : slice_is_text(name, "veto")      ? part->veto
           : slice_is_text(name, "score")     ? part->score
           : slice_is_text(name, "max_score") ? part->max_score
           : slice_is_text(name, "present")   ? part->present
           : slice_is_text(name, "answered")  ? part->answered
                                              : 1;
}

/* Adds up a field of struct part over the voters in a group. Any other name counts every voter. */
static uint64_t add_up(const struct count *count, struct slice name, struct slice group,
                       enum audit_unit unit)
{
    const struct audit_sheet *sheet = count->sheet;
    const unsigned circle = find_circle(count->poll->circles, group);
    uint64_t total = 0;
    uint64_t counted = UINT64_MAX; /* the affiliation that was counted last */
    for (size_t i = 0; i < sheet->roll.count; i++) {
        const struct audit_standing *standing = &sheet->standings[i];
        const struct audit_voter *voter = audit_roll_at(&sheet->roll, standing->place);
        bool is_in = group.size == 0 || (circle < count->poll->circles->count &&
                                         (standing->groups >> circle & 1) != 0);
        if (!voter->elector || !is_in) {
            continue;
        }
        const struct part part =
            part_of(count, standing, count->with_carried && unit != AUDIT_BY_AFFILIATION);
        uint64_t value = pick(&part, name);
        if (unit != AUDIT_BY_AFFILIATION) {
            total += value * (unit == AUDIT_BY_WEIGHT ? voter->weight : 1);
        } else if (value > 0 && standing->affiliation != counted) {
            total++;
            counted = standing->affiliation;
        }
    }
    return total;
}

static uint64_t measure(const void *context, const struct audit_term *term, enum audit_unit unit)
{
    const struct count *count = context;
    const struct audit_circles *circles = count->poll->circles;
    const uint32_t halvings = count->sheet->roll.halvings;
    const bool is_seats = slice_is_text(term->measure, "seats");
    const bool is_missing = slice_is_text(term->measure, "missing");
    uint64_t total = add_up(count, term->measure, term->group, unit);
    if (!is_seats && !is_missing && !slice_is_text(term->measure, "roll")) {
        return total;
    }
    unsigned circle = find_circle(circles, term->group);
    uint64_t seats = circle < circles->count ? circles->groups[circle].seats : circles->seats;
    uint64_t present = add_up(count, slice_of_text("present"), term->group, unit);
    total = audit_counted_of(halvings, is_seats && seats > total ? seats : total, present);
    return total - (is_missing ? add_up(count, slice_of_text("answered"), term->group, unit) : 0);
}

/* --- Overruling --- */

/* How a part of the voters stands to an option. */
struct camp {
    uint64_t voters, ayes, dissenters;
    uint64_t heads[2], weight[2]; /* [1]: supporters, [0]: others, both with carried votes */
};

/* Counts a circle. The one after the last is the class of the veto, and the next has all voters. */
static struct camp count_camp(const struct count *count, unsigned circle)
{
    const struct audit_sheet *sheet = count->sheet;
    const struct audit_rule *rule = &count->poll->questions[0].rule;
    const unsigned veto = count->poll->circles->count;
    struct camp camp = {0};
    for (size_t i = 0; i < sheet->roll.count; i++) {
        const struct audit_standing *standing = &sheet->standings[i];
        const struct audit_voter *voter = audit_roll_at(&sheet->roll, standing->place);
        if (circle <= veto &&
            ((circle == veto ? voter->vetoer : standing->groups >> circle) & 1) == 0) {
            continue;
        }
        const struct part part = part_of(count, standing, true);
        bool supports = part.yes > 0 || 2 * part.score > rule->min + rule->max;
        camp.voters++;
        *(supports && part.veto == 0 ? &camp.ayes : &camp.dissenters) += voter->answers != NULL;
        camp.heads[supports] += part.present;
        camp.weight[supports] += part.present * voter->weight;
    }
    return camp;
}

static bool has_two_thirds(const struct count *count, const struct camp *camp)
{
    return 3 * camp->ayes >= 2 * audit_counted_of(count->sheet->roll.halvings, camp->voters,
                                                  camp->ayes + camp->dissenters);
}

/* Returns true if only one holder of a circle, or a minority with the veto, is against the option,
 * and the others are enough to overrule them. */
static bool outvotes(const struct count *count, bool is_cut_short)
{
    const struct audit_circles *circles = count->poll->circles;
    const struct camp all = count_camp(count, circles->count + 1);
    bool is_alone = false;
    bool suffices = has_two_thirds(count, &all) && all.heads[1] > all.heads[0] &&
                    all.weight[1] > all.weight[0];
    for (unsigned i = 0; all.dissenters > 0 && i <= circles->count; i++) {
        const struct camp camp = count_camp(count, i);
        const bool is_veto = i == circles->count;
        struct slice name = is_veto ? slice_of_text(count->poll->questions[0].rule.veto_class)
                                    : circles->groups[i].name;
        suffices &= camp.dissenters > 0 || has_two_thirds(count, &camp);
        is_alone |= camp.dissenters == all.dissenters && !slice_is_text(name, AUDIT_MEMBERS) &&
                    (camp.dissenters == 1 || (is_veto && 2 * camp.voters < all.voters));
    }
    return is_alone && (suffices || is_cut_short);
}

uint32_t audit_measures_overruled(const struct audit_sheet *sheet, const struct audit_poll *poll,
                                  bool is_cut_short)
{
    struct count count = {.sheet = sheet, .poll = poll};
    uint32_t options = 0;
    if (!poll->may_overrule || sheet->standings == NULL || sheet->roll.halvings == 0) {
        return 0;
    }
    for (; count.option == 0 || count.option < poll->questions[0].contest.options; count.option++) {
        options |= outvotes(&count, is_cut_short) ? 1u << count.option : 0;
    }
    return options;
}

/* --- Testing --- */

static uint64_t total_of(const struct count *count, const char *name, enum audit_unit unit)
{
    return measure(count, &(struct audit_term){.measure = slice_of_text(name)}, unit);
}

/* Returns true if a further call waives the condition, because all voters who still count are in
 * favour, or have overruled a group. Voters count by weight if the condition does, and otherwise by
 * heads. */
static bool is_waived(struct count count, const struct audit_condition *condition)
{
    const struct audit_rule *rule = &count.poll->questions[count.question].rule;
    const enum audit_unit unit = condition->unit == AUDIT_BY_WEIGHT ? AUDIT_BY_WEIGHT
                                                                    : AUDIT_BY_HEADS;
    if (count.sheet->roll.halvings == 0) {
        return false;
    }
    if (audit_set_has(count.sheet->roll.overruled, count.option) &&
        (names_group(condition) || audit_condition_has(condition, "veto"))) {
        return true;
    }
    count.with_carried = true;
    uint64_t roll = total_of(&count, "roll", unit);
    return roll > 0 && total_of(&count, "veto", unit) == 0 &&
           (rule->method == AUDIT_METHOD_SCORE ? total_of(&count, "score", unit) == roll * rule->max
                                               : total_of(&count, "yes", unit) == roll);
}

static bool counts_answers(const struct audit_condition *condition)
{
    static const char *const names[] = {"yes",   "no",        "abstain", "veto",
                                        "score", "max_score", "missing"};
    bool counts = false;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        counts = counts || audit_condition_has(condition, names[i]);
    }
    return counts;
}

static bool is_of_quorum(const struct audit_condition *condition)
{
    return strcmp(condition->outcome, "no_quorum") == 0;
}

static bool is_met(struct count count, const struct audit_condition *condition, uint64_t sums[2])
{
    count.with_carried = !is_of_quorum(condition) || count.sheet->roll.carried_in_quorum;
    return audit_condition_met(condition, measure, &count, sums) || is_waived(count, condition);
}

/* Finds the first condition that the option fails. Conditions of the quorum come first, and those
 * of the policy come before those of the option's track. Returns false if all are met. */
static bool find_unmet(const struct count *count, struct audit_condition *condition)
{
    const struct audit_question *question = &count->poll->questions[count->question];
    const msgpack_object *const lists[] = {
        question->rule.conditions,
        question->options != NULL ? question->options[count->option].conditions : NULL};
    for (unsigned pass = 0; pass < 4; pass++) {
        for (uint32_t i = 0; parse(value_item(lists[pass % 2], i), condition); i++) {
            if (is_of_quorum(condition) == (pass < 2) &&
                !(count->only_turnout && counts_answers(condition)) &&
                !is_met(*count, condition, NULL)) {
                return true;
            }
        }
    }
    return false;
}

/* Returns the outcome that the failed conditions give to the question. Returns NULL if an option
 * meets all conditions, or if all options have withdrawn. */
static const char *judge_all(struct count count)
{
    const struct audit_contest *contest = &count.poll->questions[count.question].contest;
    struct audit_condition unmet;
    const char *common = NULL;
    for (count.option = 0; count.option == 0 || count.option < contest->options; count.option++) {
        if (audit_set_has(contest->withdrawn, count.option)) {
            continue;
        }
        if (!find_unmet(&count, &unmet)) {
            return NULL;
        }
        common = common == NULL || strcmp(common, unmet.outcome) == 0 ? unmet.outcome : "failed";
    }
    return common;
}

static uint32_t find_dropped(struct count count)
{
    struct audit_condition unmet;
    uint32_t dropped = 0;
    for (; count.option < count.poll->questions[count.question].contest.options; count.option++) {
        dropped |= find_unmet(&count, &unmet) ? 1u << count.option : 0;
    }
    return dropped;
}

uint32_t audit_measures_drop(const struct audit_sheet *sheet, const struct audit_poll *poll,
                             unsigned question)
{
    const struct count count = {.sheet = sheet, .poll = poll, .question = question};
    return sheet->standings == NULL ? 0 : find_dropped(count);
}

/* A missing quorum comes first, then a veto, and then the other conditions. */
static const char *correct(const struct count *count, const char *outcome)
{
    const char *own = count->sheet->standings != NULL ? judge_all(*count) : NULL;
    bool comes_first = strcmp(outcome, "no_quorum") == 0 ||
                       strcmp(outcome, "rejected_by_veto") == 0 ||
                       strcmp(outcome, "to_revision") == 0;
    return own != NULL && (!comes_first || strcmp(own, "no_quorum") == 0) ? own : outcome;
}

const char *audit_measures_outcome(const struct audit_sheet *sheet, const struct audit_poll *poll,
                                   unsigned question, const char *outcome)
{
    return correct(&(struct count){.sheet = sheet, .poll = poll, .question = question}, outcome);
}

bool audit_measures_may_be_quorate(const struct audit_sheet *sheet, const struct audit_poll *poll,
                                   unsigned question)
{
    const struct count count = {
        .sheet = sheet, .poll = poll, .question = question, .only_turnout = true};
    return poll->call > 1 || strcmp(correct(&count, "passed"), "no_quorum") != 0;
}

static bool all_have_ballots(const struct audit_roll *roll, unsigned question)
{
    for (size_t i = 0; i < roll->count; i++) {
        const struct audit_voter *voter = audit_roll_at(roll, i);
        if (voter->answers == NULL && (voter->elector || (voter->expert >> question & 1u) != 0)) {
            return false;
        }
    }
    return true;
}

bool audit_measures_close(const struct audit_sheet *sheet, const struct audit_poll *poll,
                          unsigned question)
{
    const struct audit_rule *rule = &poll->questions[question].rule;
    struct count count = {.sheet = sheet, .poll = poll, .question = question};
    struct audit_condition condition;
    struct audit_figures figures;
    if (poll->questions[question].contest.options > 0 || !parse(rule->close_when, &condition) ||
        !audit_condition_met(&condition, measure, &count, NULL)) {
        return false;
    }
    audit_count(&sheet->roll, rule, question - sheet->first, &figures);
    if (poll->rules >= AUDIT_RULES_LIFE && audit_condition_has(&condition, "missing") &&
        all_have_ballots(&sheet->roll, question - sheet->first)) {
        return true;
    }
    const char *now = correct(&count, figures.outcome);
    if (strcmp(now, "passed") != 0) {
        return poll->delegation_steps == 0 && strcmp(now, "no_quorum") != 0 &&
               strcmp(now, "experts_missing") != 0;
    }
    count.missing_say_no = true;
    const char *outcome = audit_count_against(&sheet->roll, rule, &figures);
    return strcmp(correct(&count, outcome), "passed") == 0;
}

/* --- Writing --- */

static void write_condition(struct buffer *buffer, const struct count *count,
                            const struct audit_condition *condition)
{
    uint64_t sums[2];
    bool met = is_met(*count, condition, sums);
    bool is_hidden = count->only_turnout && counts_answers(condition);
    audit_condition_write(buffer, condition, is_hidden ? NULL : sums, met);
}

void audit_measures_write(struct buffer *buffer, const struct audit_sheet *sheet,
                          const struct audit_poll *poll, unsigned question)
{
    const struct audit_question *asked = &poll->questions[question];
    struct count count = {.sheet = sheet,
                          .poll = poll,
                          .question = question,
                          .only_turnout = poll->uncounted != NULL};
    struct audit_condition condition;
    if (asked->contest.options == 0) {
        codec_write_text(buffer, "conditions");
        codec_write_array(buffer, value_count(asked->rule.conditions));
        for (uint32_t i = 0; parse(value_item(asked->rule.conditions, i), &condition); i++) {
            write_condition(buffer, &count, &condition);
        }
        return;
    }
    codec_write_text(buffer, "dropped");
    struct codec_map map = codec_map_begin(buffer);
    for (; count.option < asked->contest.options; count.option++) {
        if (find_unmet(&count, &condition)) {
            codec_write_text(buffer, asked->options[count.option].id);
            write_condition(buffer, &count, &condition);
        }
    }
    codec_map_end(map);
}
