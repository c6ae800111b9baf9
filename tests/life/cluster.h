/* The cluster of a history: one real state machine in memory, with a virtual clock.
 *
 * The fixture of the unit tests is too slow for thousands of years, and cannot go back in time. So
 * only cluster_audit uses it. Bodies and params are in the notation of unit/support/machine_json.h.
 * Answers and texts stay valid until cluster_release_answers. */
#ifndef TESTS_LIFE_CLUSTER_H
#define TESTS_LIFE_CLUSTER_H

#include "client/answer/answer.h"
#include "life/members.h"
#include "proof/audit/value.h"

#define SECOND   UINT64_C(1000)
#define HOUR     (3600 * SECOND)
#define DAY      (24 * HOUR)
#define YEAR     (365 * DAY)
#define NEVER    UINT64_MAX
#define START_MS UINT64_C(1798761600000) /* 1 January 2027 */

#define PRINTF_LIKE(at_) __attribute__((format(printf, at_, (at_) + 1)))

/* Founds a cluster whose chair is member 0. `listener` gets the list of each entry's events. It may
 * send queries, but no commands. With `is_narrated`, all commands and events are printed. */
void cluster_open(unsigned version, bool is_narrated, void (*listener)(const msgpack_object *));
void cluster_close(void);

/* The second function undoes all that has happened since the first. */
void cluster_mark(void);
void cluster_rewind(void);

/* Replays the log with the auditor, and aborts if the auditor finds a fault. */
void cluster_audit(void);

/* Prints a line with the present day, if the history is narrated. */
void cluster_narrate(const char *format, ...) PRINTF_LIKE(1);

/* --- Time --- */

uint64_t cluster_now(void);
uint64_t cluster_next_due(void); /* of a poll or a timer, or NEVER */

/* Sets the clock. If anything is due then, writes one entry for it, as a leader does. */
void cluster_advance(uint64_t time_ms);

/* Lets this time pass without any entry, as if the hosts were down. */
void cluster_go_down(uint64_t length_ms);
bool cluster_gives_time_back(void);

/* --- Commands --- */

/* Send the same command from each author, in one entry. Return those whose command was accepted.
 * The second function takes over `body`. */
member_set cluster_send(member_set authors, const char *kind, const char *body, ...) PRINTF_LIKE(3);
member_set cluster_send_json(member_set authors, const char *kind, json_t *body);

const char *cluster_last_refusal(void);

/* Returns a member's first public key. */
const char *cluster_key(unsigned member);

/* The first function returns the fields `key` and `proof` of a member's next key. The second lets
 * the member sign with that key. */
const char *cluster_next_key(unsigned member);
void cluster_use_next_key(unsigned member);

/* --- Queries --- */

const msgpack_object *cluster_ask(const char *method, const char *params, ...) PRINTF_LIKE(2);
const msgpack_object *cluster_proposal(const char *id); /* without its text */
const char *cluster_read_text(const char *id);          /* as a node shows it */

/* Returns the body of a constitution.apply that replaces the file in force by itself. */
json_t *cluster_copy_file(void);

/* Returns the real planner's plan of the file in force. */
struct answer cluster_plan(struct scope *scope);

/* Returns whether a node would show proposals to this member, or else to a stranger. */
bool cluster_lets_read(unsigned member);

/* Returns whether a node would show this poll to the member (node/rpc/access.c). */
bool cluster_shows_poll(unsigned member, const char *poll);

void cluster_release_answers(void);

/* Read a value at a path such as "questions.0.title". If it is missing or nil, they return NULL, ""
 * or 0. */
const msgpack_object *at(const msgpack_object *value, const char *path);
const char *text_at(const msgpack_object *value, const char *path);
uint64_t number_at(const msgpack_object *value, const char *path);
bool is_at(const msgpack_object *value, const char *path, const char *text);
member_set member_at(const msgpack_object *value, const char *path);

const char *text_of(const char *format, ...) PRINTF_LIKE(1);
const char *names_of(member_set members);

#define items_foreach(item_, list_)                                                          \
    for (const msgpack_object *item_##_list = (list_), *item_ = value_item(item_##_list, 0); \
         item_ != NULL;                                                                      \
         item_ = value_item(item_##_list, (uint32_t)(item_ - item_##_list->via.array.ptr) + 1))

#endif
