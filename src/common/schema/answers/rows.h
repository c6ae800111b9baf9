/* The notation of the rows that describe answers (../shape.h). Only the files here use it.
 *
 *     ANSWER("poll.roll", PAGE(NAMED("voter"))),
 *     SHAPE("voter", "A member on the roll of a poll.",
 *           F("member", ID, ""),
 *           F("carried_by", NULLABLE(ID), "The delegate whose ballot counted"))
 */
#ifndef SCHEMA_ANSWERS_ROWS_H
#define SCHEMA_ANSWERS_ROWS_H

#include "common/schema/meeting.h"
#include "common/schema/shape.h"

extern const struct shape shapes_of_ballots[], shapes_of_cluster[], shapes_of_constitutions[],
    shapes_of_effects[], shapes_of_groups[], shapes_of_gateway[], shapes_of_log[],
    shapes_of_members[], shapes_of_policies[], shapes_of_polls[], shapes_of_proposals[],
    shapes_of_recoveries[], shapes_of_reports[], shapes_of_sessions[], shapes_of_tallies[],
    shapes_of_teamwork[], shapes_of_hidden[];

/* clang-format off */

/* --- Shapes. The last arguments are rows of fields. --- */

#define SHAPE(name_, help_, ...)   {SHAPE_OF_VALUE, (name_), (help_), OBJECT(__VA_ARGS__)}
#define GATEWAY(name_, help_, ...) {SHAPE_OF_GATEWAY, (name_), (help_), OBJECT(__VA_ARGS__)}
#define ANSWER(method_, ...)       {SHAPE_OF_ANSWER, (method_), "", OBJECT(__VA_ARGS__)}
#define RESULT(kind_, ...)         {SHAPE_OF_RESULT, (kind_), "", OBJECT(__VA_ARGS__)}
#define BODY(kind_, ...)           {SHAPE_OF_BODY, (kind_), "", OBJECT(__VA_ARGS__)}
#define ALIAS(name_, help_, type_) {SHAPE_OF_VALUE, (name_), (help_), (type_)}
#define END_OF_SHAPES              {.name = NULL}

/* --- Fields. enum shape_presence explains the four kinds. --- */

#define F(name_, type_, help_)         {(name_), (type_), SHAPE_ALWAYS, (help_)}
#define MAY(name_, type_, help_)       {(name_), (type_), SHAPE_SOMETIMES, (help_)}
#define DEFAULTED(name_, type_, help_) {(name_), (type_), SHAPE_DEFAULTED, (help_)}
#define ALL_OF(shape_)                 {"", NAMED(shape_), SHAPE_INCLUDED, ""}

/* Includes the fields that schema.h describes as the `items` of this plain query. */
#define ITEM_OF(method_) {"", TYPE(PLAIN_ITEM, method_, 0, NULL), SHAPE_INCLUDED, ""}

/* The field `words`: sentences that the gateway adds on request. `shape_` names a shape in
 * gateway.c. */
#define WORDS(shape_) MAY("words", NAMED(shape_), "With the parameter `words`")

/* An item of a TUPLE, and an alternative of ONE_OF. */
#define ITEM(name_, type_) F(name_, type_, "")
#define OR(type_)          F("", type_, "")

/* The answer to a query has the log index of the state that it shows. The field is `index`, or
 * `applied` if the answer is an object that has an `index` of its own. */
#define STATE_INDEX    ALL_OF("state_index")
#define APPLIED_INDEX  ALL_OF("applied_index")
#define PAGE(item_)    F("items", LIST(item_), ""), ALL_OF("page")

/* --- Types. enum shape_form explains them. --- */

#define TYPE(form_, text_, size_, fields_) \
    (&(const struct shape_type){SHAPE_##form_, (text_), (size_), (fields_)})
#define WITH_FIELDS(form_, ...) \
    TYPE(form_, NULL, 0, ((const struct shape_field[]){__VA_ARGS__, {.type = NULL}}))

#define ID                  TYPE(ID, NULL, 0, NULL)
#define TEXT                TYPE(TEXT, NULL, 0, NULL)
#define FLAG                TYPE(FLAG, NULL, 0, NULL)
#define NUMBER              TYPE(NUMBER, NULL, 0, NULL)
#define SIGNED              TYPE(SIGNED, NULL, 0, NULL)
#define TIME                TYPE(TIME, NULL, 0, NULL)
#define JSON_NUMBER         TYPE(JSON_NUMBER, NULL, 0, NULL)
#define BYTES(size_)        TYPE(BYTES, NULL, size_, NULL)
#define ANY_BYTES           BYTES(0)
#define BASE64              TYPE(BASE64, NULL, 0, NULL)
#define WORD(words_)        TYPE(WORD, words_, 0, NULL)
#define NAMED(shape_)       TYPE(NAMED, shape_, 0, NULL)
#define BODY_OF(kind_)      TYPE(BODY, kind_, 0, NULL)
#define AS_SENT(shape_)     TYPE(AS_SENT, shape_, 0, NULL)
#define ANY_EVENT           TYPE(ANY_EVENT, NULL, 0, NULL)
#define ANY_RESULT          TYPE(ANY_RESULT, NULL, 0, NULL)
#define NULLABLE(type_)     WITH_FIELDS(NULLABLE, OR(type_))
#define LIST(type_)         WITH_FIELDS(LIST, OR(type_))
#define BY_KEY(type_)       WITH_FIELDS(BY_KEY, OR(type_))
#define TUPLE(...)          WITH_FIELDS(TUPLE, __VA_ARGS__)
#define ONE_OF(...)         WITH_FIELDS(ONE_OF, __VA_ARGS__)
#define OBJECT(...)         WITH_FIELDS(OBJECT, __VA_ARGS__)

/* clang-format on */

#endif
