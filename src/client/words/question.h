/* A question of a poll, and whether texts name its options by id or by title. */
#ifndef WORDS_QUESTION_H
#define WORDS_QUESTION_H

#include "client/words/words.h"

enum words_names {
    /* For the terminal and reports, whose tables show ids. Winners also get their titles. */
    WORDS_IDS_AND_TITLES,
    WORDS_IDS,   /* for AI agents: the texts contain nothing that a member wrote */
    WORDS_TITLES /* for the pages */
};

struct words_question {
    struct answer tally; /* docs/reference/PROTOCOL.md, "tally" */
    bool is_final;       /* the poll has ended */
    enum words_names names;
};

/* Returns a words_question for the terminal and reports, which name ids and titles. */
static inline struct words_question words_question(struct answer tally, bool is_final)
{
    return (struct words_question){tally, is_final, WORDS_IDS_AND_TITLES};
}

/* Returns a words_question for AI agents, which get only the ids of options. */
static inline struct words_question words_for_agent(struct answer tally, bool is_final)
{
    return (struct words_question){tally, is_final, WORDS_IDS};
}

/* Returns how a document names the options of a tally: by title alone if an id is random. */
enum words_names words_names_in_document(struct answer tally);

/* Returns the name of an option, or of "none of these". */
const char *words_option(struct words_question question, const char *id);

/* Returns the names of the options in an array of ids: "fox, owl and cat". */
const char *words_options(struct words_question question, struct answer ids);

/* Returns a text that a member wrote, in quotes. `question.names` must not be WORDS_IDS. */
const char *words_title(struct words_question question, const char *title);

#endif
