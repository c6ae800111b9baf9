/* Names members and other objects in sentences. A terminal and an agent get ids, which they can use
 * in the next command. Pages and mails get names and titles. Documents get the names of members,
 * and titles in place of random ids. */
#ifndef WORDS_NAME_H
#define WORDS_NAME_H

#include "client/answer/source.h"

enum words_object {
    WORDS_MEMBER,
    WORDS_SUBJECT, /* a member whom a vote is about. Another member's name must not mislead voters
                    */
    WORDS_GROUP,
    WORDS_PROPOSAL,
    WORDS_POLL,
    WORDS_MEETING,
    WORDS_TRACK,
    WORDS_POLICY
};

/* Makes words_name ask `source` in this thread, until `scope` is cleared. The source must last that
 * long. Sentences then contain texts of members, so never use this for an agent. */
void words_use_names(struct scope *scope, struct source *source);

/* Like words_use_names, for a document. Members of the same name are told apart. Unless
 * words_use_names is in force too, the wording stays that of a terminal, and other objects than
 * members keep an id that is not random. */
void words_begin_document(struct scope *scope, struct source *source);

/* Returns whether a text has an id that Conclave has drawn at random, such as "v-7k2m9xq4". */
bool words_has_random_id(const char *text);

/* Returns a sentence of the program with names in place of the random ids of members. */
const char *words_with_names(struct scope *scope, const char *text);

/* Like words_with_names, for a member's text: only mentions change, which were typed as names. */
const char *words_with_mentions(struct scope *scope, const char *text);

/* Returns the name, or else the id, of an item of member.list. In a document, adds what tells the
 * member from others of that name. */
const char *words_member(struct answer member);

/* Lets words_name know the parts of a constitution, which need not be in force.
 * Titles that it knows already stay. */
void words_learn_titles(struct answer file);

/* Returns whether words_use_names is in force. */
bool words_have_names(void);

/* Returns the source of words_use_names, or NULL if that is not in force. */
struct source *words_source(void);

/* Returns a member's name, or the title of another object. Returns the id (words_label) if it has
 * none, or if neither words_use_names nor words_begin_document asks for it. */
const char *words_name(struct scope *scope, enum words_object object, const char *id);

/* Returns the title of a part of the rules, translated if it is a template's. */
const char *words_of_part(struct scope *scope, const char *name, const char *title);

/* Translates the title that the state machine gives to an election. Returns others as they are. */
const char *words_of_title(struct scope *scope, const char *title);

/* Returns the name of a step, a policy or a track in words: "technical review". The names of the
 * presets and of the offered templates are translated. */
const char *words_of_name(struct scope *scope, const char *name);

/* Returns the title of a subject such as "proposal/P-7" or "decision/POLL/QUESTION". Returns NULL
 * for any other text, or if words_name would keep the id. */
const char *words_subject(struct scope *scope, const char *subject);

#endif
