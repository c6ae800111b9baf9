/* A source of reports that answers queries from JSON.
 *
 * In this JSON, the text "@30" stands for the time 30 hours after REPORT_START_MS, a Monday. Each
 * page of a list has two items, so that every test reads several pages. */
#ifndef TESTS_UNIT_SUPPORT_REPORT_SOURCE_H
#define TESTS_UNIT_SUPPORT_REPORT_SOURCE_H

#include "client/report/facts/poll_ballots.h"
#include "common/base/numbers.h"
#include "unit/support/json_source.h"

#define REPORT_START_MS UINT64_C(1767571200000) /* 2026-01-05T00:00:00Z */
#define REPORT_WEEK_MS  (168 * HOUR_MS)

/* Replaces texts such as "@30" with their times. */
void report_put_times(json_t *value);

/* Returns the value of a JSON text in the notation of machine_json.h, and replaces its times. */
json_t *report_json(const char *text);

/* Appends an array of ballots in the form of ballot.list to `ballots`, and returns that list. */
struct poll_ballots report_add_ballots(struct poll_ballots ballots, const json_t *array);

/* Returns a source that answers from the object `answers`. This object has one field for each
 * method: the answer, or for a list the array of all items. For "ballot.list", "poll.roll",
 * "decision.get" and "proposal.get", the field is an object with one answer for each id.
 * Without a field "poll.get", this method returns the poll of "poll.list"; likewise for decisions.
 *
 * The field "broken" names a method that fails, and "archived" a method whose data was archived. */
struct source *report_source_open(struct json_source *fake, json_t *answers);

/* Answers a query as that source does. `answers` is the object of report_source_open. */
json_t *report_source_ask(void *answers, const char *method, json_t *params);

/* Answers a query from a state machine, and log.read from its batches, two at most. `fixture` is a
 * struct machine_fixture. */
json_t *report_source_ask_machine(void *fixture, const char *method, json_t *params);

/* Appends the same answer to log.read, packed, for a fake node. Refuses any other method. */
enum conclave_code report_source_answer_log(void *fixture, struct slice method, struct slice params,
                                            struct buffer *answer);

#endif
