/* Attacks on an assembly under a constitution, and their answers. Each attack is a scenario
 * (clauses/scenario.h): it runs under a real template on a virtual clock, and the auditor checks
 * its whole log. `attacks 'cancel_*'` runs only some. */
#ifndef TESTS_ATTACKS_ATTACK_H
#define TESTS_ATTACKS_ATTACK_H

#include "clauses/scenario.h"

#define ATTACK(name_) CLAUSE(name_)

#define ADD(group_, member_)    "{'group.add':{'group':'" group_ "','members':['" member_ "']}}"
#define REMOVE(group_, member_) "{'group.remove':{'group':'" group_ "','members':['" member_ "']}}"

/* The template `team`. ada is the leader, bob the reviewer, and bob, cy and dee are experts. */
#define TEAM   "ada bob cy dee eve"
#define RECALL EFFECTS(REMOVE("leader", "ada"))
void found_team(void);

/* eve submits a text on the team's track `charter`, and takes it as far as the name says. */
void bring_to_discussion(const char *id, const char *category);
void bring_to_vote(const char *id, const char *category);

/* eve proposes a change of the team's file (see `amended`), and waits until its vote opens. */
void bring_amendment_to_vote(const char *id, const char *path, const char *key, const char *value);

/* The template `steering-council`. The core team is the council and m1..m10. */
#define COUNCIL "ada bob cy dee eve"
void found_council(void);

/* The template `association`. Its members are TEAM, ada is the president and bob the secretary. */
void found_association(void);

/* The template `governor`. Its members are TEAM, ada is the admin, bob the guardian, and cy the
 * operator. */
void found_governor(void);

/* Returns a formatted text, which the stage owns. */
#define TEXT(...) scope_format(&stage.scope, __VA_ARGS__)

/* Opens a straw poll of a year among all members. */
void open_straw_poll(const char *who, const char *id);
#define STRAW_POLL                                                             \
    "{'id':'%s','title':'Title','open_for_ms':31536000000,'questions':[{'id':" \
    "'%s','title':'Title','policy':'%s'}]}"

void reject(const char *who, const char *id);
void resign(const char *who, const char *group);

/* Restores a backup of the whole log. */
void restore(const char *who);

/* Expects the sentence with which the last command was refused. */
void expect_sentence(const char *expected);

/* Expects the notices of one kind, each as the member who acted and the proposal: "eve a, eve b".
 */
void expect_notices(const char *kind, const char *expected);

/* Expects a JSON value in a proposal. */
void expect_proposal(const char *id, const char *path, const char *expected);

#endif
