/* Helpers for the tests of steps that need a meeting. These tests run in the cluster of audited.h,
 * which has five members and begins on day 1 of 1970. */
#ifndef TESTS_UNIT_SUPPORT_SITTINGS_H
#define TESTS_UNIT_SUPPORT_SITTINGS_H

#include "unit/support/audited.h"
#include "unit/support/tracks.h"

/* Steps that need a meeting with 10 days' notice. The debate lasts 20 minutes to 2 hours, and the
 * vote 5 minutes. It needs three members present, and more yes than no. */
#define AT_MEETING "'meeting':{'notice':864000000}"
#define SECOND                                                                               \
    "{'name':'second','kind':'review','by':['members'],'approvals':1,'objections':'ignore'," \
    "'within':864000000,'keep_reviews':true}"
#define DEBATE(more_)                                                                         \
    "{'name':'debate','kind':'discussion','at_least':1200000,'at_most':7200000,'late':'next'" \
    "," AT_MEETING more_ "}"
#define MEETING_VOTE(more_) \
    "{'name':'vote','kind':'vote','policy':'floor','open_for':300000," AT_MEETING more_ "}"

/* Adopts a file with these changes, in which the member `chair` calls meetings. */
void sittings_adopt(const char *changes);

/* Lets `chair` call a meeting of three hours. `more` has further fields, each after a comma. */
void sittings_call(const char *id, uint64_t at_ms, const char *more);

/* Like tracks_run_until, and also applies an entry at that time. */
void sittings_run_until(uint64_t time_ms);

/* Lets members attend a meeting. Spaces separate their ids. */
void sittings_arrive(const char *who, const char *meeting);

#endif
