/* See option.h. */
#include "client/words/option.h"

#include "client/words/effect.h"
#include "client/words/name.h"

struct answer words_acting_options(struct answer question)
{
    struct answer options = words_list(question.scope);
    answer_foreach (option, question, "options") {
        bool acts = answer_count(option, "effects") + answer_count(option, "replaces") > 0;
        if (acts && !answer_has(question, "chosen") &&
            json_array_append(options.json, option.json) != 0) {
            scope_fail(question.scope);
        }
    }
    return options;
}

struct answer words_option_effects(struct answer option)
{
    struct answer lines = words_effects(answer_at(option, "effects"));
    answer_foreach (replaced, option, "replaces") {
        words_add(lines,
                  words_say(option.scope, "option.replaces", "proposal",
                            words_name(option.scope, WORDS_PROPOSAL, answer_text(replaced, ""))));
    }
    return lines;
}

const char *words_option_heading(struct answer option)
{
    return words_say(option.scope, "option.if_wins", "option",
                     words_label(answer_text(option, "id")));
}

/* Names the options in a list of a step's `casting` or `runoff`. */
static const char *name_all(struct answer runoff, const char *path)
{
    struct answer names = words_list(runoff.scope);
    answer_foreach (option, runoff, path) {
        words_add(names,
                  answer_has(option, "member")
                      ? words_name(runoff.scope, WORDS_MEMBER, answer_text(option, "member"))
                      : words_name(runoff.scope, WORDS_PROPOSAL, answer_text(option, "proposal")));
    }
    return words_and_all(names);
}

/* `id` is the message for the options in the list `path`, and `won_id` for earlier winners. */
static const char *runoff_text(struct answer runoff, const char *path, const char *id,
                               const char *won_id)
{
    struct scope *scope = runoff.scope;
    const char *text = words_say(scope, id, "options", name_all(runoff, path));
    if (answer_count(runoff, "won") == 0) {
        return text;
    }
    return words_note(scope, text, words_say(scope, won_id, "options", name_all(runoff, "won")));
}

const char *words_option_step(struct answer step)
{
    struct scope *scope = step.scope;
    if (answer_has(step, "casting")) {
        return runoff_text(answer_at(step, "casting"), "tied", "option.casting", "option.have_won");
    }
    if (answer_has(step, "runoff")) {
        return runoff_text(answer_at(step, "runoff"), "finalists", "option.runoff",
                           "option.elected");
    }
    if (!answer_has(step, "option.place")) {
        return "";
    }
    const char *key = answer_has(step, "option.aside") ? "option.aside" : "option.place";
    const char *id = words_id(scope, "option.place.", answer_text(step, key));
    return id == NULL ? ""
                      : words_note(scope, words_say(scope, id),
                                   answer_u64(step, "option.sponsors") == 0
                                       ? ""
                                       : words_say(scope, "option.sponsors", "count",
                                                   words_number(step, "option.sponsors")));
}
