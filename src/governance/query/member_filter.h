/* The parameters with which member.list and member.count select members. */
#ifndef GOVERNANCE_MEMBER_FILTER_H
#define GOVERNANCE_MEMBER_FILTER_H

#include "common/schema/member.h"
#include "governance/member/member.h"
#include "governance/query/match.h"

/* The state of the link with which an invited member can join. */
enum invitation_state {
    INVITATION_NONE,
    INVITATION_VALID,
    INVITATION_EXPIRED,
    INVITATION_WAITING, /* for member.confirm */
    INVITATION_STATES   /* in a filter: any state */
};

const char *invitation_state_name(enum invitation_state state);

struct member_filter {
    const struct query *query;
    uint64_t now_ms;
    int status, kind; /* 0: any */
    bool invited;
    enum invitation_state invitation;
    struct slice group;
    struct labels any_group;
    struct match *names; /* of `named`, or of `any_name` */
    uint32_t name_count;
    bool whole_names; /* `any_name` */
};

/* Reads the parameters, and refuses wrong ones with BAD_REQUEST. Call member_filter_close in any
 * case. */
enum conclave_code member_filter_open(struct member_filter *filter, const struct query *query,
                                      const struct member_list_params *params) MUST_USE;
void member_filter_close(struct member_filter *filter);

/* Returns whether the filter can leave out members other than trustees. */
bool member_filter_is_set(const struct member_filter *filter);

/* Sets `selected`, which is never true for a trustee. For a selected member, sets `invitation`
 * too, unless it is NULL. */
enum conclave_code member_filter_test(struct member_filter *filter, const struct member *member,
                                      bool *selected, enum invitation_state *invitation) MUST_USE;

#endif
