/* A cluster (nodes.h) with some times the data of a hive, like that of `bench/run queries`, and
 * the areas whose operations are counted in it. */
#ifndef TESTS_BUDGET_HIVE_H
#define TESTS_BUDGET_HIVE_H

#include "budget/count.h"
#include "budget/nodes.h"
#include "client/answer/source.h"
#include "common/base/numbers.h"

#define HIVE_MEMBERS 100u
#define WEEK_MS      604800000u

#define SENTENCE "This sentence is as long as those that members usually write. "

struct hive {
    const char *directory;
    unsigned size; /* in hives */
    unsigned member_count;
    struct actor *members, *chair; /* the chair is the last member */
    struct scope scope;
};

extern struct hive hive;

/* Founds the cluster with its members and its past. hive_add_present adds the open items. */
void hive_open(const char *directory, unsigned size);
void hive_add_present(void);

/* Returns one of the members other than the chair. */
struct actor *hive_member(unsigned n);

/* Returns bytes in the notation of bodies. The text lasts as long as the hive. */
const char *hive_hex(const uint8_t *bytes, size_t size);

/* Answers a query without counting it. The answer lasts as long as the hive. */
struct answer hive_get(const char *method, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Ends the program unless the answer has this text at `path`. */
void hive_expect(struct answer answer, const char *path, const char *text);

/* Answers a query of the measured client. Its instructions count for the leader, not for the
 * client. The answer is valid until the next call. */
enum conclave_code hive_answer_client(void *context, const char *method, struct slice params,
                                      struct slice *answer);

/* Begins to count an operation, when the nodes have finished their earlier work. */
void hive_begin(void);

/* Begin an operation with the timers of a time, or of a poll's deadline. Earlier timers run before
 * the counting begins. */
void hive_begin_at(uint64_t time_ms);
void hive_begin_at_close(const char *poll);

/* Invite the guests with these numbers, and let them join. */
void guests_invite(unsigned first, unsigned count);
void guests_join(unsigned first, unsigned count);

/* Open the link with this number, and let the strangers with these numbers ask to join with it. */
struct actor strangers_open_link(unsigned n);
void strangers_ask(struct actor *link, unsigned first, unsigned count);

/* --- The areas. They can follow each other in this order --- */

void count_mail(void); /* before hive_add_present */
void count_hidden(void);
void count_invitations(void);
void count_constitution(void);

#endif
