/* Says which votes delegates carried, and why others were not carried. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/result/text.h"
#include "client/report/result/words.h"

#define CARRIERS_SHOWN 10u

/* Appends who voted for how many others: "bob for 2, ada for 1". */
static void add_carriers(struct sentence *sentence, const json_t *carriers)
{
    size_t count = json_array_size(carriers);
    for (size_t i = 0; i < count && i < CARRIERS_SHOWN; i++) {
        const json_t *carrier = json_array_get(carriers, i);
        sentence_add(sentence, "%s%s for ", i == 0 ? ": " : ", ", convert_text(carrier, "member"));
        sentence_add_number(sentence, convert_u64(carrier, "heads"));
        if (convert_u64(carrier, "heads") != convert_u64(carrier, "weight")) {
            sentence_add(sentence, " (weight ");
            sentence_add_number(sentence, convert_u64(carrier, "weight"));
            sentence_add(sentence, ")");
        }
    }
    if (count > CARRIERS_SHOWN) {
        sentence_add(sentence, ", and others");
    }
}

static void add_carried(struct text_list *list, const json_t *delegation)
{
    const json_t *carried = json_object_get(delegation, "carried");
    struct sentence sentence = {""};
    sentence_add(&sentence, "delegates voted for ");
    sentence_add_count(&sentence, convert_item_u64(carried, 0), "absent member", "absent members");
    if (convert_item_u64(carried, 0) != convert_item_u64(carried, 1)) {
        sentence_add(&sentence, " (weight ");
        sentence_add_number(&sentence, convert_item_u64(carried, 1));
        sentence_add(&sentence, ")");
    }
    add_carriers(&sentence, json_object_get(delegation, "carriers"));
    text_list_add(list, &sentence);
    if (convert_item_u64(carried, 0) > 0 && !convert_bool(delegation, "quorum")) {
        text_list_add(list, &(struct sentence){"votes by delegates do not count for the quorum"});
    }
}

static void add_lost(struct text_list *list, const json_t *delegation)
{
    static const char *const reasons[][2] = {
        {"no_ballot", "the delegate did not vote"},
        {"not_on_roll", "the delegate may not vote in this poll"},
        {"circle", "the delegations form a circle"},
        {"too_far", "the delegate passed the vote on too often"},
        {"revoked", "the member was revoked"},
    };
    const json_t *lost = json_object_get(delegation, "lost");
    struct sentence sentence = {""};
    uint64_t all = 0;
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        all += convert_u64(lost, reasons[i][0]);
    }
    sentence_add_count(&sentence, all, "delegation did not count", "delegations did not count");
    const char *separator = ": ";
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        uint64_t count = convert_u64(lost, reasons[i][0]);
        if (count > 0) {
            sentence_add(&sentence, "%s", separator);
            sentence_add_number(&sentence, count);
            sentence_add(&sentence, " because %s", reasons[i][1]);
            separator = ", ";
        }
    }
    if (all > 0) {
        text_list_add(list, &sentence);
    }
}

json_t *words_delegation(const json_t *delegation, bool final)
{
    struct text_list list = {json_array()};
    if (!json_is_object(delegation)) {
        return list.texts;
    }
    if (!final) {
        text_list_add(&list,
                      &(struct sentence){"delegations count when the poll closes: the figures are "
                                         "those of members who voted themselves"});
        return list.texts;
    }
    add_carried(&list, delegation);
    add_lost(&list, delegation);
    return list.texts;
}
