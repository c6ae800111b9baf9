/* Says which ties a count met, and what resolved them. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/result/result.h"
#include "client/report/result/text.h"

#define STAGES_SHOWN 3u

/* Says that options are tied for seats, and what to do about it. */
static void add_open_tie(struct text_list *list, const json_t *tally, const json_t *tie, bool final)
{
    const json_t *sure = json_object_get(json_object_get(tally, "result"), "sure");
    size_t tied = json_array_size(json_object_get(tie, "options"));
    struct sentence sentence = {""};
    text_add_ids(&sentence, json_object_get(tie, "options"));
    sentence_add(&sentence, " are tied for ");
    sentence_add_count(&sentence, convert_u64(tie, "seats"), "seat", "seats");
    if (json_array_size(sure) > 0) {
        sentence_add(&sentence, " beside ");
        text_add_ids(&sentence, sure);
    }
    sentence_add(&sentence,
                 final ? ", and no rule for ties was declared, so nothing is decided" : " now");
    text_list_add(list, &sentence);
    if (final) {
        sentence = (struct sentence){"to decide, vote again on "};
        text_add_ids(&sentence, json_object_get(tie, "options"));
        sentence_add(&sentence, json_array_size(sure) == 0 ? "" : " for the rest of the seats");
        sentence_add(&sentence, tied == json_array_size(json_object_get(tally, "options"))
                                    ? ""
                                    : ", or on all options");
        text_list_add(list, &sentence);
    }
}

static void add_seats(struct text_list *list, const json_t *tie)
{
    const json_t *to = json_object_get(tie, "to");
    uint64_t seats = convert_u64(tie, "seats");
    struct sentence sentence = {""};
    text_add_ids(&sentence, json_object_get(tie, "options"));
    sentence_add(&sentence, " were tied for ");
    sentence_add_count(&sentence, seats, "seat: ", "seats: ");
    text_add_ids(&sentence, to);
    sentence_add(&sentence, json_array_size(to) == 1 ? " is listed first and wins"
                                                     : " are listed first and win");
    text_list_add(list, &sentence);
}

/* Says which option a tie at a stage of an stv count excluded, or whose surplus it moved first. */
static void add_stage(struct text_list *list, const json_t *tie)
{
    static const char *const reasons[2][2] = {
        {"had more votes at an earlier stage", "is listed first"},
        {"had fewer votes at an earlier stage", "is listed last"}};
    bool is_out = json_object_get(tie, "out") != NULL;
    bool is_listed = strcmp(convert_text(tie, "by"), "listed") == 0;
    struct sentence sentence = {""};
    text_add_ids(&sentence, json_object_get(tie, "options"));
    sentence_add(&sentence, " were tied at %s: ", convert_text(tie, "where"));
    text_add_ids(&sentence, json_object_get(tie, is_out ? "out" : "to"));
    sentence_add(&sentence, " %s, so %s", reasons[is_out][is_listed],
                 is_out ? "it went out" : "its surplus moved first");
    text_list_add(list, &sentence);
}

void words_add_ties(struct text_list *list, const json_t *tally, bool final)
{
    const json_t *open = result_open_tie(tally);
    if (open != NULL) {
        add_open_tie(list, tally, open, final);
    }
    json_t *ties = result_tiebreaks(tally);
    size_t count = json_array_size(ties);
    size_t first = count > STAGES_SHOWN + 1 ? count - STAGES_SHOWN : 0;
    for (size_t i = first; i < count; i++) {
        const json_t *tie = json_array_get(ties, i);
        if (strcmp(convert_text(tie, "where"), "last seats") == 0) {
            add_seats(list, tie);
        } else {
            add_stage(list, tie);
        }
    }
    if (first > 0) {
        struct sentence sentence = {""};
        sentence_add(&sentence, "%zu more ties were broken at earlier stages", first);
        text_list_add(list, &sentence);
    }
    json_decref(ties);
}
