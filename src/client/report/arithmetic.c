/* See arithmetic.h. */
#include "client/report/arithmetic.h"

#include <string.h>

#include "common/json/convert.h"
#include "client/report/phrase.h"
#include "client/report/result/result.h"
#include "client/report/result/words.h"

uint64_t arithmetic_voted(const json_t *tally)
{
    static const char *const answers[] = {"yes", "no", "abstain", "scored"};
    uint64_t voted = 0;
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        voted += convert_item_u64(json_object_get(tally, answers[i]), 0);
    }
    return voted;
}

uint64_t arithmetic_needed(const json_t *fraction, uint64_t of, bool above)
{
    unsigned __int128 wanted = (unsigned __int128)of * convert_item_u64(fraction, 0);
    uint64_t parts = convert_item_u64(fraction, 1);
    ASSERT(parts > 0); /* the cluster refuses n/0 in policies */
    return (uint64_t)(above ? wanted / parts + 1 : (wanted + parts - 1) / parts);
}

/* Appends "16 of 18". */
static void add_share(struct sentence *sentence, const json_t *share)
{
    sentence_add_number(sentence, convert_item_u64(share, 0));
    sentence_add(sentence, " of ");
    sentence_add_number(sentence, convert_item_u64(share, 1));
}

static void add_turnout(struct sentence *sentence, const json_t *tally)
{
    const json_t *verdict = json_object_get(tally, "verdict");
    const json_t *quorum = json_object_get(json_object_get(tally, "rule"), "quorum");
    const json_t *have = json_object_get(verdict, "quorum");
    uint64_t voted = arithmetic_voted(tally);
    uint64_t heads = convert_u64(json_object_get(tally, "roll"), "heads");
    char share[PHRASE_BYTES];
    phrase_share(voted, heads, share);
    sentence_add_number(sentence, voted);
    sentence_add(sentence, " of ");
    sentence_add_number(sentence, heads);
    sentence_add(sentence, " voted (%s)", share);
    if (!json_is_array(quorum)) {
        return;
    }
    if (strcmp(convert_item_text(quorum, 2), "weight") == 0) {
        sentence_add(sentence, ", by weight ");
        add_share(sentence, have);
    }
    sentence_add(sentence, ", quorum of ");
    sentence_add_number(sentence, arithmetic_needed(quorum, convert_item_u64(have, 1), false));
    sentence_add(sentence, convert_bool(verdict, "quorum_met") ? " met" : " missed");
}

/* Appends the number of vetoes, and how many are needed to reject the question or to return it to
 * its author. */
static void add_vetoes(struct sentence *sentence, const json_t *tally)
{
    const json_t *veto = json_object_get(json_object_get(tally, "rule"), "veto");
    const json_t *have = json_object_get(json_object_get(tally, "verdict"), "veto");
    uint64_t of = convert_item_u64(have, 1);
    uint64_t reject = arithmetic_needed(json_object_get(veto, "reject"), of, false);
    uint64_t revise = arithmetic_needed(json_object_get(veto, "revise"), of, false);
    if (of == 0) {
        sentence_add(sentence, "nobody of class %s could veto", convert_text(veto, "class"));
        return;
    }
    add_share(sentence, have);
    sentence_add(sentence, " of class %s vetoed, ", convert_text(veto, "class"));
    if (revise < reject) {
        sentence_add_number(sentence, revise);
        sentence_add(sentence, " return it, ");
    }
    sentence_add_number(sentence, reject);
    sentence_add(sentence, " reject it");
}

void arithmetic_add_support(struct sentence *sentence, const json_t *tally)
{
    const json_t *pass = json_object_get(json_object_get(tally, "rule"), "pass");
    const json_t *verdict = json_object_get(tally, "verdict");
    const json_t *support = json_object_get(verdict, "support");
    const json_t *roll = json_object_get(tally, "roll");
    uint64_t abstained = convert_item_u64(json_object_get(tally, "abstain"), 0);
    uint64_t needed = arithmetic_needed(pass, convert_item_u64(support, 1),
                                        strcmp(convert_item_text(pass, 2), ">") == 0);
    bool is_score = strcmp(convert_text(tally, "method"), "score") == 0;
    bool is_weighted = convert_u64(roll, "heads") != convert_u64(roll, "weight");
    needed = needed == 0 ? 1 : needed; /* zero support never passes */
    add_share(sentence, support);
    sentence_add(sentence, "%s%s, ", is_score ? " points" : " in favour",
                 is_weighted ? " by weight" : "");
    sentence_add_number(sentence, needed);
    sentence_add(sentence, " needed");
    if (convert_item_u64(support, 0) >= needed && !convert_bool(verdict, "passes")) {
        sentence_add(sentence, ", but a tie does not pass");
    }
    if (abstained > 0) {
        sentence_add(sentence, " (");
        sentence_add_number(sentence, abstained);
        sentence_add(sentence, " abstained)");
    }
}

static void add_experts(struct sentence *sentence, const json_t *tally)
{
    const json_t *experts = json_object_get(json_object_get(tally, "rule"), "experts");
    const json_t *verdict = json_object_get(tally, "verdict");
    uint64_t objections = convert_u64(verdict, "objections");
    sentence_add_count(sentence, convert_u64(verdict, "approvals"), "approval", "approvals");
    sentence_add(sentence, " by experts in %s, ", convert_text(experts, "domain"));
    sentence_add_number(sentence, convert_u64(experts, "approvals"));
    sentence_add(sentence, " needed");
    if (objections > 0) {
        sentence_add(sentence, ", and ");
        sentence_add_count(sentence, objections, "objection, ", "objections, ");
        sentence_add_number(sentence, convert_u64(experts, "objections"));
        sentence_add(sentence, " allowed");
    }
}

/* Appends the texts of an array. Takes the reference to `more`. Returns false if memory ran out. */
static bool add_texts(json_t *texts, json_t *more)
{
    bool good = more != NULL && json_array_extend(texts, more) == 0;
    json_decref(more);
    return good;
}

json_t *arithmetic_make(const json_t *tally)
{
    const json_t *rule = json_object_get(tally, "rule");
    bool has_options = result_has_options(tally);
    const struct {
        bool applies;
        void (*add)(struct sentence *sentence, const json_t *tally);
    } conditions[] = {{true, add_turnout},
                      {json_is_object(json_object_get(rule, "veto")), add_vetoes},
                      {!has_options, arithmetic_add_support},
                      {json_is_object(json_object_get(rule, "experts")), add_experts}};
    json_t *texts = json_array();
    bool good = texts != NULL;
    for (size_t i = 0; good && i < sizeof conditions / sizeof conditions[0]; i++) {
        struct sentence sentence = {""};
        if (conditions[i].applies) {
            conditions[i].add(&sentence, tally);
            good = json_array_append_new(texts, json_string(sentence.text)) == 0;
        }
    }
    if (good && has_options) {
        good = add_texts(texts, words_result(tally, true)) &&
               add_texts(texts, words_figures(tally));
    }
    if (!good) {
        json_decref(texts);
        return NULL;
    }
    return texts;
}
