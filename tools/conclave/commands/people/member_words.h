/* Normalises the kinds, roles and classes that users type: "Person" becomes person, "Chair" becomes
 * chair. */
#ifndef CONCLAVE_MEMBER_WORDS_H
#define CONCLAVE_MEMBER_WORDS_H

#include "client/answer/answer.h"

enum member_word_kind {
    MEMBER_WORD_KNOWN,
    MEMBER_WORD_FREE, /* a valid role without powers; `remark` is a warning */
    MEMBER_WORD_NEAR, /* a role without powers that resembles the known role in `remark` */
    MEMBER_WORD_WRONG /* not valid; `remark` has the reason and the correction */
};

/* A label that a user has typed. Its texts belong to a scope. */
struct member_word {
    enum member_word_kind kind;
    const char *text;   /* in the cluster's spelling, without surrounding spaces */
    const char *remark; /* "" for a known word */
};

struct member_word member_words_kind(struct scope *scope, struct slice text);
struct member_word member_words_role(struct scope *scope, struct slice text);

/* Parses a class. Any valid label is accepted without a remark. */
struct member_word member_words_class(struct scope *scope, struct slice text);

/* Parses a group, likewise. */
struct member_word member_words_group(struct scope *scope, struct slice text);

/* Lists a member's groups, which are stored in `classes` and `roles`. `file` is the json_t of the
 * constitution, or NULL. Labels that are not among its groups mean nothing, and are left out. */
const char *member_words_groups(struct answer member, void *file);

/* Returns whether a member has, or would have, a group in `roles` instead of `classes`. `member` is
 * the answer of member.get, and may be missing. */
bool member_words_is_role(struct answer member, const char *group);

/* Parses a role to remove. Any valid label is accepted without a remark. If `stored`, the array of
 * the member's roles, has the role exactly as typed, keeps that spelling, because earlier releases
 * stored roles such as "CHAIR". Otherwise normalises it as member_words_role does. */
struct member_word member_words_removed_role(struct answer stored, struct slice text);

#endif
