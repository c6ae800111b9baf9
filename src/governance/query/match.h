/* Finds words in texts, whatever their letter case, accents and Unicode form.
 *
 * Texts and words are folded alike: compatibility decomposition (NFKD) and case folding by
 * utf8proc, without accents, Arabic and Hebrew vowel signs, and invisible characters. Letters such
 * as ł and œ become l and oe, and all apostrophes are the same. A word is found anywhere, also
 * inside another one, because many scripts have no spaces.
 *
 * Only queries may use this, because the result depends on the library's Unicode version. */
#ifndef GOVERNANCE_MATCH_H
#define GOVERNANCE_MATCH_H

#include "governance/state/query.h"

#define MATCH_WORDS_MAX 8u
#define MATCH_NOWHERE   SIZE_MAX

struct match {
    const struct query *query;
    enum conclave_code failure; /* of the store */
    struct buffer words;        /* folded */
    struct slice word[MATCH_WORDS_MAX];
    uint32_t word_count;
    uint32_t missing;     /* bit i: word[i] was in no text since match_begin */
    struct buffer folded; /* the latest text */
    size_t work;          /* bytes read so far, and what the caller has added */
    bool is_literal;      /* nothing is folded, because nothing would be left of the words */

    /* For text.find: the object's texts that have all words or, if none has, any of them. */
    bool lists_hits;
    bool hits_have_all;
    uint32_t hit_count;
    struct buffer hits; /* packed */
};

/* Prepares the search for the words of the parameter `field`. Refuses too long a text, too many
 * words and none with BAD_REQUEST. Call match_close in any case. */
enum conclave_code match_open(struct match *match, const struct query *query, const char *field,
                              struct slice words) MUST_USE;
void match_close(struct match *match);

/* Like match_open, for a search that lists its hits. It refuses no words: too many are searched as
 * one phrase, and none are in every text. */
enum conclave_code match_open_hits(struct match *match, const struct query *query,
                                   struct slice words, bool is_phrase) MUST_USE;

/* Writes the pairs of an item of text.find, unless the object has no hits. */
void match_write_hits(const struct match *match, uint64_t entry, struct slice author,
                      struct slice kind, struct buffer *item);

/* Begins an object, whose texts together must have all words. */
void match_begin(struct match *match);

/* Returns false for a withheld text, of which no excerpt may be made. */
bool match_may_show(struct match *match, struct slice text, struct slice of);

/* Searches one text of the object, unless it is withheld. Returns whether it has any of the words.
 * `of` is the id of the member who wrote or bears it, or empty. */
bool match_add(struct match *match, struct slice text, struct slice of);

/* Like match_add, for a text that may be shown. A hit in binary data has no excerpt. */
bool match_add_shown(struct match *match, struct slice text, const char *field, bool is_binary);

/* Returns whether the text that `other` has searched last consists of the words of `match`, in any
 * order and with or without commas. With MATCH_WORDS_MAX words, the text can have more. */
bool match_is_all_of(struct match *match, const struct match *other);

/* Searches the object's id, which matches only a word that it starts with. Otherwise short words
 * would find random ids. */
void match_add_id(struct match *match, struct slice id);

static inline bool match_is_complete(const struct match *match)
{
    return match->missing == 0;
}

/* Returns whether the query has done as much work as one call may (LIMIT_SEARCH_BYTES). */
static inline bool match_is_spent(const struct match *match)
{
    return match->work >= LIMIT_SEARCH_BYTES;
}

/* Appends one line from around the first word that `text` has, or else from its start. */
void match_excerpt(struct match *match, struct slice text, struct buffer *excerpt);

/* Returns the failure if a text could not be searched. */
static inline enum conclave_code match_status(const struct match *match)
{
    return match->failure != CONCLAVE_OK ? match->failure : match->folded.status;
}

#endif
