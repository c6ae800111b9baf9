/* Compares the blind first round of a sealed poll with the answers after the revision. See
 * course.h. */
#include "client/report/insight/answer_codes.h"
#include "client/report/insight/course.h"
#include "client/report/compose.h"

enum round {
    BLIND,
    FINAL,
    ROUNDS
};

/* The answers to one question. */
struct rounds {
    struct scope *scope; /* owns the lists of the result */
    const struct poll_ballots *ballots;
    struct answer_codes codes;
    struct spill *answers[ROUNDS]; /* uint32_t: the code of each ballot's answer */
    struct spill *voters[ROUNDS];  /* how many members gave each answer (answer_codes_count) */
    uint32_t leader; /* the most frequent blind answer; ANSWER_NONE if two are equally frequent */
};

static void read_answers(const struct rounds *rounds)
{
    for (size_t i = 0; i < poll_ballots_count(rounds->ballots); i++) {
        struct ballot last = poll_ballots_at(rounds->ballots, i);
        struct ballot first = last.first == 0 ? last
                                              : poll_ballots_row(rounds->ballots, last.first);
        for (size_t round = 0; round < ROUNDS; round++) {
            uint32_t code =
                answer_codes_find(&rounds->codes, rounds->ballots, round == BLIND ? &first : &last);
            spill_set_u32(rounds->answers[round], i, code);
            answer_codes_count(rounds->voters[round], code, 1);
        }
    }
}

/* Returns the answers of a round with their numbers of voters, the most frequent first. */
static struct answer list_counts(const struct rounds *rounds, enum round round)
{
    struct answer counts = compose_array(rounds->scope);
    struct answer sorted = compose_array(rounds->codes.scope);
    size_t ballots = poll_ballots_count(rounds->ballots);
    for (uint32_t code = ANSWER_NONE + 1; code < answer_codes_end(rounds->voters[round]); code++) {
        struct scope texts = {.parent = rounds->scope};
        uint64_t voters = spill_u32(rounds->voters[round], code);
        if (voters > 0) {
            compose_add_long(sorted, PARAMS(param_text("answer", answer_codes_text(&rounds->codes,
                                                                                   code, &texts)),
                                            param_number("voters", voters),
                                            param_number("order", ballots + 1 - voters)));
        }
        scope_clear(&texts);
    }
    compose_sort(sorted, "order", "answer");
    long_list_foreach (item, sorted, "") {
        compose_add_long(counts, PARAMS(compose_text_at("answer", item, "answer"),
                                        compose_number_at("voters", item, "voters")));
    }
    return counts;
}

static struct answer list_changes(const struct rounds *rounds)
{
    struct answer changes = compose_array(rounds->scope);
    for (size_t i = 0; i < poll_ballots_count(rounds->ballots); i++) {
        uint32_t from = spill_u32(rounds->answers[BLIND], i);
        uint32_t to = spill_u32(rounds->answers[FINAL], i);
        const char *direction = rounds->leader == ANSWER_NONE ? "other"
                                : to == rounds->leader        ? "towards"
                                : from == rounds->leader      ? "away"
                                                              : "other";
        if (from != to) {
            struct scope texts = {.parent = rounds->scope};
            struct ballot ballot = poll_ballots_at(rounds->ballots, i);
            compose_add_long(
                changes, PARAMS(param_text("member", ballot.member),
                                param_text("from", answer_codes_text(&rounds->codes, from, &texts)),
                                param_text("to", answer_codes_text(&rounds->codes, to, &texts)),
                                param_text("direction", direction)));
            scope_clear(&texts);
        }
    }
    compose_sort(changes, "", "member");
    return changes;
}

static void add_question(struct answer list, const struct past_poll *poll, struct answer tally)
{
    struct scope work = {.parent = list.scope};
    struct rounds rounds = {.scope = list.scope,
                            .ballots = &poll->ballots,
                            .codes = answer_codes_open(&work, tally.json),
                            .answers = {spill_new(&work), spill_new(&work)},
                            .voters = {spill_new(&work), spill_new(&work)}};
    uint64_t voters;
    read_answers(&rounds);
    rounds.leader = answer_codes_leader(rounds.voters[BLIND], &voters);
    const char *leader = rounds.leader == ANSWER_NONE
                             ? NULL
                             : answer_codes_text(&rounds.codes, rounds.leader, &work);
    compose_add(list, PARAMS(compose_text_at("question", tally, "question"),
                             compose_value("blind", list_counts(&rounds, BLIND)),
                             compose_value("final", list_counts(&rounds, FINAL)),
                             compose_text_or_null("leader", leader),
                             compose_value("changes", list_changes(&rounds))));
    scope_clear(&work);
}

struct answer course_rounds(const struct past_poll *poll)
{
    ASSERT(poll != NULL);
    if (!answer_is(poll->poll, "state", "closed") || answer_u64(poll->poll, "hidden.round") < 2 ||
        poll->is_archived) {
        return answer_borrow(poll->poll.scope, json_null());
    }
    struct answer list = compose_array(poll->poll.scope);
    answer_foreach (tally, poll->poll, "questions") {
        add_question(list, poll, tally);
    }
    return list;
}
