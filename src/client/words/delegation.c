/* See delegation.h. */
#include "client/words/delegation.h"

#include <string.h>

#include "client/words/name.h"

#define CARRIERS_SHOWN 10u

/* Appends the weight to `text`, unless the weight equals the number of members. */
static const char *with_weight(const char *text, struct answer heads, struct answer weight)
{
    return answer_u64(heads, "") == answer_u64(weight, "")
               ? text
               : words_say(heads.scope, "count.weight", "text", text, "weight",
                           words_number(weight, ""));
}

/* Lists the delegates with the number of votes that each carried: "bob for 2, ada for 1". */
static const char *carriers(struct answer delegation)
{
    struct scope *scope = delegation.scope;
    struct builder text = builder_begin(scope);
    answer_foreach (carrier, delegation, "carriers") {
        if (carrier_index == CARRIERS_SHOWN) {
            return words_say(scope, "delegation.more_carriers", "carriers", text.text);
        }
        const char *one = words_say(scope, "delegation.carrier", "member",
                                    words_name(scope, WORDS_MEMBER, answer_text(carrier, "member")),
                                    "heads", words_number(carrier, "heads"));
        builder_add_item(
            &text, words_comma(),
            with_weight(one, answer_at(carrier, "heads"), answer_at(carrier, "weight")));
    }
    return text.text;
}

static const char *carried(struct answer delegation, bool names_carriers)
{
    struct scope *scope = delegation.scope;
    struct answer heads = answer_at(delegation, "carried.0");
    const char *text = with_weight(words_count(scope, "delegation.carried", answer_u64(heads, "")),
                                   heads, answer_at(delegation, "carried.1"));
    return answer_count(delegation, "carriers") == 0 || !names_carriers
               ? text
               : words_say(scope, "delegation.carriers", "text", text, "carriers",
                           carriers(delegation));
}

const char *words_not_carried(struct scope *scope, const char *reason)
{
    /* The catalogue would take an id that ends with `_many` for a plural form. */
    if (strcmp(reason, "too_many") == 0) {
        return words_say(scope, "delegation.over_cap");
    }
    return words_lookup(scope, "delegation.reason.", reason, reason);
}

static const char *not_carried(struct answer lost)
{
    static const char *const reasons[] = {"no_ballot", "not_on_roll", "circle",
                                          "too_far",   "revoked",     "too_many"};
    struct scope *scope = lost.scope;
    struct answer texts = words_list(scope);
    uint64_t all = 0;
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        all += answer_u64(lost, reasons[i]);
        if (answer_u64(lost, reasons[i]) > 0) {
            words_add(texts, words_say(scope, "delegation.because", "number",
                                       words_number(lost, reasons[i]), "reason",
                                       words_not_carried(scope, reasons[i])));
        }
    }
    return all == 0 ? ""
                    : words_count(scope, "delegation.lost", all, "reasons",
                                  words_list_join(texts, words_comma()));
}

static const char *quorum_note(struct answer delegation)
{
    return answer_u64(delegation, "carried.0") > 0 && !answer_has(delegation, "quorum")
               ? words_say(delegation.scope, "delegation.no_quorum")
               : "";
}

const char *words_proxy_cap(struct answer delegation)
{
    if (!answer_has(delegation, "most")) {
        return "";
    }
    return words_say(delegation.scope, "delegation.most", "most", words_number(delegation, "most"));
}

struct answer words_proxies(struct answer delegation, bool names_carriers)
{
    struct answer list = words_list(delegation.scope);
    if (answer_u64(delegation, "carried.0") > 0) {
        words_add(list, words_say(list.scope, "delegation.included", "text",
                                  carried(delegation, names_carriers)));
    }
    words_add(list, quorum_note(delegation));
    words_add(list, not_carried(answer_at(delegation, "lost")));
    return list;
}

struct answer words_delegation(struct answer delegation, bool is_final)
{
    struct answer list = words_list(delegation.scope);
    if (!answer_has(delegation, "")) {
        return list;
    }
    if (!is_final) {
        words_add(list, words_say(list.scope, "delegation.open"));
        words_add(list, words_proxy_cap(delegation));
        return list;
    }
    words_add(list, carried(delegation, true));
    words_add(list, quorum_note(delegation));
    words_add(list, not_carried(answer_at(delegation, "lost")));
    return list;
}
