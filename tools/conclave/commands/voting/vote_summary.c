/* See vote_summary.h. */
#include "commands/voting/vote_summary.h"

#include <string.h>

#include "commands/voting/option_words.h"
#include "shared/ballots/reasons.h"

/* Prints the answer to a question with options in words, and its vetoes and reviews. */
static void print_options(const struct output *output, struct answer question,
                          const struct draft_answer *answer)
{
    output_print(output, OUTPUT_PLAIN, "  %s  ", answer->question);
    if (answer->options == NULL) {
        output_print(output, OUTPUT_PLAIN, "-\n");
    } else {
        output_words(output, 4 + strlen(answer->question), option_words(question, answer->options));
    }
    if (answer->vetoes != NULL) {
        output_print(output, OUTPUT_ACCENT, "      veto  %s\n",
                     option_answer_text(answer_borrow(question.scope, answer->vetoes)));
    }
    if (answer->review[0] != '\0') {
        output_print(output, OUTPUT_ACCENT, "      review  %s\n", answer->review);
    }
    output_block(output, 6, answer->why == NULL ? "" : answer->why);
}

static void print_plain(const struct output *output, const struct draft_answer *answer)
{
    output_print(output, OUTPUT_PLAIN, "  %s  ", answer->question);
    output_print(output, OUTPUT_ACCENT, "%s%s%s%s%s",
                 answer->choice[0] == '\0' ? "-" : answer->choice, answer->veto ? ", veto" : "",
                 answer->review[0] == '\0' ? "" : " (", answer->review,
                 answer->review[0] == '\0' ? "" : ")");
    bool block = answer->why != NULL && strchr(answer->why, '\n') != NULL;
    if (answer->why != NULL && !block) {
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_DIM, answer->why);
    }
    output_print(output, OUTPUT_PLAIN, "\n");
    if (block) {
        output_block(output, 6, answer->why);
    }
}

void vote_summary(const struct output *output, const struct draft *draft, struct answer poll)
{
    ASSERT(output != NULL && draft != NULL);
    output_print(output, OUTPUT_BOLD, "\nYour ballot for ");
    output_safe(output, OUTPUT_BOLD, draft->poll);
    output_print(output, OUTPUT_BOLD, " (%zu of %zu questions):\n", draft->answer_count,
                 answer_count(poll, "questions"));
    for (size_t i = 0; i < draft->answer_count; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        struct answer question = reasons_question(poll, answer->question);
        if (option_question(question)) {
            print_options(output, question, answer);
        } else {
            print_plain(output, answer);
        }
    }
}
