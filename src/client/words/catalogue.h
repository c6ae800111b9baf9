/* The catalogue of all messages that describe rules, results, outcomes, to-do items and times.
 *
 * en.json has the English messages, and the build compiles them in. It is a flat JSON object of ids
 * and texts. A text names its values in braces: "closed early by {member}". A message that depends
 * on a number has one id for each plural form of Unicode CLDR, such as "time.days_one" and
 * "time.days_other". This is the JSON format of i18next v4, which translation tools know.
 *
 * A message can have a variant for pages and mails, whose id ends with "_plain" (a context of
 * i18next). It avoids the terms that only users of the command line know.
 *
 * A translation is a file of the same format. Those beside en.json are compiled in too. Missing and
 * empty messages stay English. Two kinds of entries describe its language: "language" is a tag of
 * BCP 47, and "plural.FORM" lists the numbers that take a form as shell patterns, such as "[2-4]
 * *[!1][2-4]" for the Polish form `few`.
 *
 * words.h fills in the values. */
#ifndef WORDS_CATALOGUE_H
#define WORDS_CATALOGUE_H

#include "client/answer/scope.h"

/* The environment variable that names the file of a translation. */
#define CATALOGUE_VARIABLE "CONCLAVE_CATALOGUE"

struct catalogue_message {
    const char *id;
    const char *text;
};

/* The messages of one language, as the build has compiled them in. */
struct catalogue {
    const char *language;
    const struct catalogue_message *messages; /* sorted by id */
    size_t count;
};

extern const struct catalogue catalogues[]; /* English first; the last has no language */

/* Returns the built-in catalogue for a tag such as "pt" or "pt-BR", or NULL. */
const struct catalogue *catalogue_of(const char *language);

/* Uses a built-in language in this thread, until `scope` is cleared. Returns false, and changes
 * nothing, if there is no such language. A translation from catalogue_load takes the place of its
 * own language, and of English. */
bool words_set_language(struct scope *scope, const char *language);

/* Uses the translation in a file until `scope` is cleared. Does nothing if `path` is NULL or "".
 * Returns NULL, or a message for the user that says why the file cannot be used.
 *
 * The translation applies to the whole process, so load it before other threads start. */
const char *catalogue_load(struct scope *scope, const char *path) MUST_USE;

/* Returns whether a message has this id. The id of a plural message has no suffix here. */
bool catalogue_has(const char *id);

/* Returns the id of the plain variant of a message, or else `id`. A translation that has only the
 * message itself goes before the English variant. */
const char *catalogue_plain(struct scope *scope, const char *id);

/* Returns the text of a message, or NULL if there is no such id. */
const char *catalogue_find(const char *id);

/* Returns the form of a message that agrees with `count`, or NULL. `id` has no suffix. */
const char *catalogue_find_plural(const char *id, uint64_t count);

/* Returns the messages whose ids begin with `prefix` as an object, which the scope owns. */
json_t *catalogue_export(struct scope *scope, const char *prefix);

#endif
