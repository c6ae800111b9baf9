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
    struct scope *scope;
    struct answer ballots;
    struct answer_codes codes;
    uint32_t *answers[ROUNDS]; /* the code of each ballot's answer */
    uint64_t *voters[ROUNDS];  /* how many members gave each answer, indexed by its code */
    uint32_t leader; /* the most frequent blind answer; ANSWER_NONE if two are equally frequent */
};

static bool read_answers(struct rounds *rounds, struct answer tally)
{
    size_t count = answer_count(rounds->ballots, "");
    rounds->answers[BLIND] = scope_allocate(rounds->scope, count, sizeof(uint32_t));
    rounds->answers[FINAL] = scope_allocate(rounds->scope, count, sizeof(uint32_t));
    if (!answer_codes_open(&rounds->codes, tally.json) || rounds->scope->failed) {
        return false;
    }
    answer_foreach (ballot, rounds->ballots, "") {
        struct answer first = answer_has(ballot, "first") ? answer_at(ballot, "first") : ballot;
        rounds->answers[BLIND][ballot_index] = answer_codes_find(&rounds->codes, first.json);
        rounds->answers[FINAL][ballot_index] = answer_codes_find(&rounds->codes, ballot.json);
    }
    for (size_t round = 0; round < ROUNDS; round++) {
        rounds->voters[round] =
            scope_allocate(rounds->scope, answer_codes_end(&rounds->codes), sizeof(uint64_t));
        for (size_t i = 0; rounds->voters[round] != NULL && i < count; i++) {
            rounds->voters[round][rounds->answers[round][i]]++;
        }
    }
    return !rounds->scope->failed && !rounds->codes.failed;
}

static const char *text_of(const struct rounds *rounds, uint32_t code)
{
    return answer_codes_text(&rounds->codes, code, rounds->scope);
}

/* Returns the answers of a round with their numbers of voters, the most frequent first. */
static struct answer list_counts(const struct rounds *rounds, enum round round)
{
    struct answer counts = compose_array(rounds->scope);
    struct answer sorted = compose_array(rounds->scope);
    size_t ballots = answer_count(rounds->ballots, "");
    for (uint32_t code = ANSWER_NONE + 1; code < answer_codes_end(&rounds->codes); code++) {
        uint64_t voters = rounds->voters[round][code];
        if (voters > 0) {
            compose_add(sorted, PARAMS(param_text("answer", text_of(rounds, code)),
                                       param_number("voters", voters),
                                       param_number("order", ballots + 1 - voters)));
        }
    }
    compose_sort(sorted, "order", "answer");
    answer_foreach (item, sorted, "") {
        compose_add(counts, PARAMS(compose_text_at("answer", item, "answer"),
                                   compose_number_at("voters", item, "voters")));
    }
    return counts;
}

static struct answer list_changes(const struct rounds *rounds)
{
    struct answer changes = compose_array(rounds->scope);
    answer_foreach (ballot, rounds->ballots, "") {
        uint32_t from = rounds->answers[BLIND][ballot_index];
        uint32_t to = rounds->answers[FINAL][ballot_index];
        const char *direction = rounds->leader == ANSWER_NONE ? "other"
                                : to == rounds->leader        ? "towards"
                                : from == rounds->leader      ? "away"
                                                              : "other";
        if (from != to) {
            compose_add(changes, PARAMS(compose_text_at("member", ballot, "member"),
                                        param_text("from", text_of(rounds, from)),
                                        param_text("to", text_of(rounds, to)),
                                        param_text("direction", direction)));
        }
    }
    compose_sort(changes, "", "member");
    return changes;
}

static void add_question(struct answer list, const struct past_poll *poll, struct answer tally)
{
    struct scope work = {.parent = list.scope};
    struct rounds rounds = {.scope = &work, .ballots = poll->ballots};
    if (read_answers(&rounds, tally)) {
        uint64_t voters;
        rounds.leader = answer_codes_leader(&rounds.codes, rounds.voters[BLIND], &voters);
        const char *leader = rounds.leader == ANSWER_NONE ? NULL : text_of(&rounds, rounds.leader);
        compose_add(list, PARAMS(compose_text_at("question", tally, "question"),
                                 compose_value("blind", list_counts(&rounds, BLIND)),
                                 compose_value("final", list_counts(&rounds, FINAL)),
                                 compose_text_or_null("leader", leader),
                                 compose_value("changes", list_changes(&rounds))));
    } else {
        scope_fail(&work);
    }
    scope_clear(&work);
    answer_codes_close(&rounds.codes);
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
