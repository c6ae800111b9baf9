/* Attacks on an assembly under a constitution, and their answers. Each attack is a scenario
 * (clauses/scenario.h): it runs under a real template on a virtual clock, and the auditor checks
 * its whole log. `attacks 'cancel_*'` runs only some. */
#ifndef TESTS_ATTACKS_ATTACK_H
#define TESTS_ATTACKS_ATTACK_H

#include "clauses/scenario.h"

#define ATTACK(name_) CLAUSE(name_)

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

/* The template `debian`, in which ada is the secretary. Without a leader, an election begins. */
void found_debian(const char *members);

/* Lets m1 submit a resolution under that template, and m2 to m6 sponsor it. */
void open_resolution(const char *id);

/* Opens a straw poll of a year among all members. */
void open_straw_poll(const char *who, const char *id);
#define STRAW_POLL                                                             \
    "{'id':'%s','title':'Title','open_for_ms':31536000000,'questions':[{'id':" \
    "'%s','title':'Title','policy':'%s'}]}"

/* Restores a backup of the whole log. */
void restore(const char *who);

/* Expects the sentence with which the last command was refused. */
void expect_sentence(const char *expected);

/* Expects the author and the proposal of each notice of one kind: "eve a, eve b". */
void expect_notices(const char *kind, const char *expected);

#endif
