/* Fills the messages of the catalogue (catalogue.h) with values. The other files of this folder use
 * these functions to describe one kind of fact each, for the command line, MCP, reports,
 * notifications and pages:
 *
 *     words_say(scope, "time.due", "time", day)         "due Friday"
 *     words_count(scope, "time.days", 3)                "3 days"
 *
 * A message begins with a small letter and has no full stop, so that it fits into a field or into
 * another message. words_sentence makes a sentence of it. All texts belong to the scope. They may
 * contain titles that members wrote, which the caller escapes.
 *
 * tests/process/test_translation.mjs finds the ids in use by searching the sources for string
 * literals. So write each id as one literal, or as a literal prefix that ends with a dot (see
 * words_id). */
#ifndef WORDS_WORDS_H
#define WORDS_WORDS_H

#include "client/answer/answer.h"

/* The arguments after the id are pairs of a name and a text. words_count chooses the plural form,
 * and also gives the number as {count}. */
#define words_say(scope_, ...) words_fill(scope_, NULL, (const char *const[]){__VA_ARGS__, NULL})

#define words_count(scope_, id_, ...) WORDS_COUNT(scope_, id_, __VA_ARGS__, NULL)
#define WORDS_COUNT(scope_, id_, count_, ...) \
    words_fill(scope_, (const uint64_t[]){count_}, (const char *const[]){id_, __VA_ARGS__})

const char *words_fill(struct scope *scope, const uint64_t *count, const char *const *id_and_values)
    MUST_USE;

/* Returns the message id made of the prefix `family` and a word from an answer, such as
 * "outcome.final.passed". Returns NULL if the catalogue lacks this id, because a later release may
 * send new words. */
const char *words_id(struct scope *scope, const char *family, const char *word);

/* Returns the message that words_id finds, or `otherwise` if there is none. The message must have
 * no placeholders. */
const char *words_lookup(struct scope *scope, const char *family, const char *word,
                         const char *otherwise);

/* Returns `text`, an id or a label, or "?" if it has characters that ids cannot have. This keeps a
 * member from injecting a sentence into a text for an AI agent. */
const char *words_label(const char *text);

/* Like phrase_number and phrase_units, with the language's marks between the digits. */
const char *words_figure(struct scope *scope, uint64_t number);
const char *words_units(struct scope *scope, uint64_t units);

/* Returns the number at `path`: "12,345". */
const char *words_number(struct answer answer, const char *path);

/* words_capital capitalizes the first letter, and words_sentence also ends the text as a sentence.
 * Both return "" for "". */
const char *words_capital(struct scope *scope, const char *text);
const char *words_sentence(struct scope *scope, const char *text);

/* Returns the same text for texts that differ only in letter case or normal form. */
const char *words_folded(struct scope *scope, const char *text);

/* Returns "text (note)", or only the text if the note is "". */
const char *words_note(struct scope *scope, const char *text, const char *note);

/* Joins the texts that are not "": as sentences, or with commas. */
#define words_sentences(scope_, ...) \
    words_sentences_array(scope_, (const char *const[]){__VA_ARGS__, NULL})
#define words_commas(scope_, ...) scope_join(scope_, words_comma(), __VA_ARGS__)
const char *words_sentences_array(struct scope *scope, const char *const *texts);
const char *words_comma(void);

/* --- Lists. A list is a JSON array of texts. --- */

struct answer words_list(struct scope *scope);

/* Append one text (unless it is ""), or all texts of another list, to `list`. */
void words_add(struct answer list, const char *text);
void words_add_all(struct answer list, struct answer texts);

const char *words_list_join(struct answer list, const char *separator);

/* Returns "a, b and c". Of a long list, returns the first ten texts and how many follow. */
const char *words_and(struct answer list);

/* Like words_and, for `count` texts of which `list` has at least the first WORDS_AND_NAMED_MAX. */
#define WORDS_AND_NAMED_MAX 11u
const char *words_and_first(struct answer list, size_t count);

/* Like words_and, but never leaves a text out. */
const char *words_and_all(struct answer list);

#endif
