/* See track.h. */
#include "client/words/track.h"

#include "client/words/attached.h"
#include "client/words/condition.h"
#include "client/words/effect.h"
#include "client/words/group.h"
#include "client/words/name.h"
#include "client/words/time.h"

bool words_track_is_bound(struct answer track)
{
    answer_foreach (step, track, "steps") {
        if (answer_is(step, "kind", "enact")) {
            return true;
        }
    }
    return false;
}

static void add_sentence(struct answer list, const char *text)
{
    words_add(list, words_sentence(list.scope, text));
}

static const char *labels_at(struct answer track, const char *path)
{
    struct answer labels = words_list(track.scope);
    answer_foreach (label, track, path) {
        words_add(labels, words_label(answer_text(label, "")));
    }
    return words_and_all(labels);
}

static void add_election(struct answer list, struct answer track)
{
    add_sentence(
        list, words_say(track.scope, "track.elects", "group",
                        words_name(track.scope, WORDS_GROUP, answer_text(track, "elects.group"))));
    add_sentence(list, words_with_length(track, "elects.before", "track.elects_before"));
    add_sentence(list, words_lookup(track.scope, "track.vacancy.",
                                    answer_text(track, "elects.vacancy"), ""));
}

static void add_weight(struct answer list, struct answer track)
{
    if (answer_has(track, "min_weight")) {
        add_sentence(list, words_say(list.scope, "track.min_weight", "weight",
                                     words_number(track, "min_weight")));
    }
}

static const char *what_it_takes(struct answer track)
{
    size_t categories = answer_count(track, "categories");
    if (words_effects_attach(answer_at(track, "effects"))) {
        return words_say(track.scope, "track.attached");
    }
    if (categories > 0) {
        return words_count(track.scope, "track.categories", categories, "categories",
                           labels_at(track, "categories"));
    }
    bool is_fixed = answer_count(track, "effects") > 0 || answer_has(track, "admits");
    return words_say(track.scope, is_fixed ? "track.fixed_only" : "track.no_categories");
}

static void add_submission(struct answer list, struct answer track)
{
    struct scope *scope = track.scope;
    const char *from = answer_count(track, "from") > 0 ? words_holders(answer_at(track, "from"))
                       : answer_has(track, "admits")   ? words_say(scope, "holders.of.applicants")
                                                       : words_say(scope, "holders.of.members");
    add_sentence(list, words_say(scope, "track.from", "holders", from));
    add_weight(list, track);
    add_sentence(list, what_it_takes(track));
    if (answer_u64(track, "max_open") > 0) {
        add_sentence(list, words_count(scope, "track.max_open", answer_u64(track, "max_open")));
    }
}

static void add_fixed_effects(struct answer list, struct answer track, struct answer texts)
{
    struct scope *scope = track.scope;
    if (answer_has(track, "admits") && answer_count(track, "effects") == 0) {
        add_sentence(list, words_say(scope, "track.admits"));
    }
    answer_foreach (effect, track, "effects") {
        add_sentence(list, words_say(scope, "track.effect", "effect",
                                     words_effect_for_agent(effect, texts)));
    }
    if (answer_has(track, "conditions")) {
        add_sentence(list, words_say(scope, "track.option_conditions", "conditions",
                                     words_condition_rules(answer_at(track, "conditions"))));
    }
}

struct answer words_track_effects(struct answer track)
{
    struct answer list = words_list(track.scope);
    if (answer_has(track, "elects")) {
        add_election(list, track);
    }
    add_fixed_effects(list, track, answer_borrow(track.scope, NULL));
    add_weight(list, track);
    return list;
}

static void add_effects(struct answer list, struct answer track, struct answer texts)
{
    struct scope *scope = track.scope;
    add_fixed_effects(list, track, texts);
    answer_foreach (may, track, "may") {
        add_sentence(
            list, words_say(scope, "track.may", "power", words_power(scope, answer_text(may, ""))));
    }
    if (answer_has(track, "recuse")) {
        add_sentence(list, words_say(scope, "track.recuse"));
    }
}

struct answer words_track_for_agent(struct answer track, struct answer texts)
{
    struct scope *scope = track.scope;
    struct answer list = words_list(scope);
    if (answer_has(track, "elects")) {
        add_election(list, track);
        return list;
    }
    add_submission(list, track);
    add_effects(list, track, texts);
    const char *repeal = scope_join(scope, "", words_label(answer_text(track, "repeal")),
                                    labels_at(track, "repeal"));
    if (repeal[0] != '\0') {
        add_sentence(list, words_say(scope, "track.repeal", "tracks", repeal));
    }
    add_sentence(list, answer_count(track, "managers") == 0
                           ? words_say(scope, "track.no_managers")
                           : words_say(scope, "track.managers", "holders",
                                       words_holders(answer_at(track, "managers"))));
    return list;
}

struct answer words_track(struct answer track)
{
    return words_track_for_agent(track, answer_borrow(track.scope, NULL));
}
