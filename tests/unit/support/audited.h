/* A cluster of five members with a constitution, for tests of the auditor. */
#ifndef TESTS_UNIT_SUPPORT_AUDITED_H
#define TESTS_UNIT_SUPPORT_AUDITED_H

#include "support/constitution.h"
#include "unit/support/machine_audit.h"

#define SUBMIT(id_, more_) "{'id':'" id_ "','title':'T','body':'B'" more_ "}"
#define TALK(least_, most_)                                                                        \
    "{'name':'talk','kind':'discussion','at_least':" #least_ ",'at_most':" #most_ ",'late':'next'" \
    "}"
#define MOTION(steps_) "'tracks':{'motion':{'steps':[" steps_ "]}}"

extern struct machine_fixture audited;
extern struct audit *auditor; /* also while a batch is held back */

/* For cmocka. The members are chair, ann, bob, cy and dee. */
int audited_set_up(void **state);
int audited_tear_down(void **state);
#define AUDITED_TEST(name_) \
    cmocka_unit_test_setup_teardown(name_, audited_set_up, audited_tear_down)

/* Like audited_set_up, under this state machine version. */
void audited_set_up_at(unsigned rules);

/* Return and adopt the file of all tests, with these changes. `chair` may amend it by hand. */
json_t *audited_file_with(const char *changes);
void audited_adopt(const char *changes);

/* The first `voters` members vote yes. */
void audited_vote(const char *poll, const char *question, size_t voters);

/* Ends the log, and expects the auditor to accept it with these totals. */
void audited_expect_totals(uint64_t enacted, uint64_t effects, uint64_t notices);

/* Makes the nodes follow another file than that which the log has. */
void audited_amend_secretly(const char *changes);

/* The first function keeps the next batch from the auditor. The second gives it to the auditor, as
 * machine_audit_tampered does, and expects a fault with this rule and a part of this text. */
void audited_hold_back(void);
void audited_expect_broken(void (*tamper)(struct audit_events *events), const char *rule,
                           const char *text);

/* Starts a further history in the same test. */
void audited_start_again(void);

/* Give the batch that was held back to the auditor, expect a fault with a part of this text, and
 * start again. The second function presents the batch's refused command as accepted. */
void audited_expect_fault(void (*tamper)(struct audit_events *events), const char *text);
void audited_expect_objection(const char *text);

/* Presents the refused command of `call_` as accepted, expects this objection, and starts again. */
#define FORGE(text_, call_) (audited_hold_back(), (void)(call_), audited_expect_objection(text_))

#endif
