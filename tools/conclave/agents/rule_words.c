/* See rule_words.h. */
#include "agents/rule_words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "agents/quote.h"
#include "common/json/convert.h"
#include "voting/option_answer.h"

static void add(char text[RULE_WORDS_BYTES], const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static void add(char text[RULE_WORDS_BYTES], const char *format, ...)
{
    size_t used = strlen(text);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text + used, RULE_WORDS_BYTES - used, format, arguments);
    va_end(arguments);
}

/* Returns the base of the share of yes votes or approvals, such as "all who answer". `decisive` is
 * the text for answers without abstentions. */
static const char *base_words(const json_t *rule, const char *decisive, const char *cast)
{
    const char *base = convert_text(rule, "base");
    return strcmp(base, "cast") == 0       ? cast
           : strcmp(base, "eligible") == 0 ? "all members who may vote"
                                           : decisive;
}

static const char *least_words(const json_t *pass)
{
    return strcmp(convert_item_text(pass, 2), ">") == 0 ? "more than" : "at least";
}

static void add_pass(char text[RULE_WORDS_BYTES], const json_t *rule)
{
    const json_t *pass = json_object_get(rule, "pass");
    if (strcmp(convert_text(rule, "method"), "score") == 0) {
        add(text, "Scores are from %s to %s. Passes if the average is %s %s/%s of %s.",
            quote_word(answer_borrow(NULL, rule), "min"),
            quote_word(answer_borrow(NULL, rule), "max"), least_words(pass),
            convert_item_text(pass, 0), convert_item_text(pass, 1),
            quote_word(answer_borrow(NULL, rule), "max"));
        return;
    }
    add(text, "Passes if yes has %s %s/%s of %s.", least_words(pass), convert_item_text(pass, 0),
        convert_item_text(pass, 1),
        base_words(rule, "all yes and no", "all yes, no and abstentions"));
}

/* --- Questions with several options --- */

static bool has_method(const json_t *rule, const char *method)
{
    return strcmp(convert_text(rule, "method"), method) == 0;
}

/* Adds the share that an option must reach to win. */
static void add_option_pass(char text[RULE_WORDS_BYTES], const json_t *rule)
{
    const json_t *pass = json_object_get(rule, "pass");
    const char *numerator = convert_item_text(pass, 0);
    const char *denominator = convert_item_text(pass, 1);
    if (pass == NULL || strcmp(numerator, "0") == 0) {
        return;
    }
    add(text, "An option can win only if ");
    if (has_method(rule, "approval")) {
        add(text, "%s %s/%s of %s approve it. ", least_words(pass), numerator, denominator,
            base_words(rule, "those who do not abstain", "all who answer"));
    } else if (has_method(rule, "score")) {
        add(text, "its average is %s %s/%s of %s. ", least_words(pass), numerator, denominator,
            quote_word(answer_borrow(NULL, rule), "max"));
    } else {
        add(text, "%s %s/%s of those who rank it above or below `none` rank it above. ",
            least_words(pass), numerator, denominator);
    }
}

/* Adds how the winners are found among the options that may win, and what resolves a tie. */
static void add_winners(char text[RULE_WORDS_BYTES], const json_t *question, const json_t *rule)
{
    uint64_t seats = convert_u64(question, "seats");
    if (seats > 1) {
        add(text, "There are %s winners. ", quote_word(answer_borrow(NULL, question), "seats"));
    }
    if (has_method(rule, "ranked")) {
        add(text,
            "Options are compared in pairs: the one that more ballots rank higher beats the "
            "other (Schulze method). An option that you leave out %s.",
            strcmp(convert_text(rule, "unranked"), "last") == 0
                ? "counts as worse than those that you rank"
                : "is not compared with others");
    } else if (has_method(rule, "stv")) {
        add(text, "Your vote counts for your first option. If that one cannot win, or has more "
                  "votes than it needs, your vote or a part of it goes to your next one (Scottish "
                  "STV).");
    } else {
        add(text, "%s.",
            has_method(rule, "score") ? "The highest sum of scores wins" : "Most approvals win");
    }
    add(text, strcmp(convert_text(rule, "tie"), "listed") == 0
                  ? " In a tie, the option wins that the author of the poll listed first."
                  : " A tie for a winner decides nothing.");
}

static void add_quorum(char text[RULE_WORDS_BYTES], const json_t *quorum)
{
    bool by_weight = strcmp(convert_item_text(quorum, 2), "weight") == 0;
    add(text,
        by_weight ? " Members with at least %s/%s of the weight must answer."
                  : " At least %s/%s of the members must answer.",
        convert_item_text(quorum, 0), convert_item_text(quorum, 1));
}

/* Adds who can veto the question. Some policies treat a low score as a veto. States this, because
 * voters could otherwise veto without intending it. */
static void add_veto(char text[RULE_WORDS_BYTES], const json_t *veto)
{
    const json_t *trigger = json_object_get(veto, "trigger");
    const char *class = quote_word(answer_borrow(NULL, veto), "class");
    if (!json_is_array(trigger)) {
        add(text, " Members of the class %s can veto it.", class);
        return;
    }
    add(text, " A score of at most %s by a member of the class %s is also a veto",
        convert_item_text(trigger, 1), class);
    if (convert_u64(veto, "justification") > 0) {
        add(text, ", if its reason has at least %s bytes",
            quote_word(answer_borrow(NULL, veto), "justification"));
    }
    add(text, ".");
}

static void add_experts(char text[RULE_WORDS_BYTES], const json_t *experts, bool has_options)
{
    add(text, " %s %s approvals of experts in %s, and at most %s objections.",
        has_options ? "The winner needs" : "Needs",
        quote_word(answer_borrow(NULL, experts), "approvals"),
        quote_word(answer_borrow(NULL, experts), "domain"),
        quote_word(answer_borrow(NULL, experts), "objections"));
}

void rule_words(const json_t *question, char text[RULE_WORDS_BYTES])
{
    const json_t *rule = json_object_get(question, "rule");
    const json_t *veto = json_object_get(rule, "veto");
    const json_t *experts = json_object_get(rule, "experts");
    bool has_options = option_question(answer_borrow(NULL, question));
    text[0] = '\0';
    if (has_options) {
        add_option_pass(text, rule);
        add_winners(text, question, rule);
    } else {
        add_pass(text, rule);
    }
    if (!convert_is_null(rule, "quorum")) {
        add_quorum(text, json_object_get(rule, "quorum"));
    }
    if (json_is_object(veto) && has_options) {
        add(text,
            " Members of the class %s can veto an option. If the winner is vetoed, no other "
            "option wins.",
            quote_word(answer_borrow(NULL, veto), "class"));
    } else if (json_is_object(veto)) {
        add_veto(text, veto);
    }
    if (json_is_object(experts)) {
        add_experts(text, experts, has_options);
    }
    if (strcmp(convert_text(rule, "revote"), "final") == 0) {
        add(text, " An answer cannot be changed later.");
    }
}

void rule_words_answers(const json_t *question, char text[RULE_WORDS_BYTES])
{
    const json_t *rule = json_object_get(question, "rule");
    bool is_score = has_method(rule, "score");
    text[0] = '\0';
    if (!option_question(answer_borrow(NULL, question)) && !is_score) {
        add(text, "yes, no or abstain");
    } else if (!option_question(answer_borrow(NULL, question))) {
        add(text, "a score from %s to %s, or abstain", quote_word(answer_borrow(NULL, rule), "min"),
            quote_word(answer_borrow(NULL, rule), "max"));
    } else if (is_score) {
        add(text, "a score from %s to %s for each option, such as x:%s,y:%s, or abstain",
            quote_word(answer_borrow(NULL, rule), "min"),
            quote_word(answer_borrow(NULL, rule), "max"),
            quote_word(answer_borrow(NULL, rule), "max"),
            quote_word(answer_borrow(NULL, rule), "min"));
    } else if (has_method(rule, "approval")) {
        uint64_t most = convert_u64(rule, "most");
        add(text,
            most == 1  ? "the id of the option that you approve"
            : most > 1 ? "the ids of at most %s options that you approve, such as x,y"
                       : "the ids of all options that you approve, such as x,y",
            quote_word(answer_borrow(NULL, rule), "most"));
        add(text, "; `none` if you approve no option; or abstain");
    } else {
        add(text, "the ids of options, the best first, such as x,y%s; or abstain",
            has_method(rule, "stv") ? "" : ", or x=y,z if you like x and y equally");
        if (!convert_is_null(question, "none")) {
            add(text, ". Options that you rank below `none` are worse to you than none of them");
        }
    }
}
