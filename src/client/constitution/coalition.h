/* Counts the fewest members who can pass or block a proposal on a track.
 *
 * Each figure is the least over all possible authors and, with `recuse`, over all members whom the
 * proposal could concern. That member then takes no part. The figures are:
 *
 *   pass       the fewest who get it enacted while all others vote no, and veto, object and reject
 *              where they may. They include the author, unless that is an applicant. They review
 *              before the others do, because a review ends with its last approval. Invitees
 *              who have not joined oppose nothing.
 *   unopposed  the same if all others do nothing
 *   least      a lower bound whatever the others do, such as filling the quorum with abstentions
 *   block      the fewest, without the author, who stop a proposal that all others support. They
 *              object before the others approve.
 *
 * If a proposal has several paths to `enact`, the first three are for the easiest path, and `block`
 * closes all of them. `unopposed` and `least` are for the first call, without delegations. Motions
 * count as free, and members as if all had different affiliations. */
#ifndef CONSTITUTION_COALITION_H
#define CONSTITUTION_COALITION_H

#include "client/constitution/cover.h"

/* The ways to block, as bits. */
enum coalition_way {
    COALITION_MANAGER = 1 << 0,
    COALITION_REVIEW = 1 << 1, /* by objections, or by withholding approvals */
    COALITION_CONCERN = 1 << 2,
    COALITION_VOTE = 1 << 3,
    COALITION_QUORUM = 1 << 4,
    COALITION_VETO = 1 << 5,
    COALITION_EXPERTS = 1 << 6
};

struct coalition_question {
    struct answer track;
    struct answer policy; /* of its first vote */
    const char *category; /* selects the policies of later votes; may be NULL */
    uint64_t budget;      /* as in struct cover */
};

struct coalition {
    uint32_t voters;
    uint32_t pass, unopposed, least, block; /* COVER_NONE: impossible */
    uint32_t enough;                        /* like `unopposed`, whoever is recused */
    unsigned ways;                          /* in which `block` members can block */
    bool is_exact;                          /* otherwise fewer members may be enough */
    bool minority_wins;                     /* a vote can pass with more against than for */
    bool counts_abstentions;                /* against a proposal */
    bool is_pass_open;  /* fewer than `pass` may win: without a rival, or by overruling a veto */
    bool is_least_open; /* fewer than `least` may win: by further calls, or with delegations */
};

/* Also adds the members who can pass a proposal alone to the set `alone`, unless that is NULL. */
struct coalition coalition_count(const struct census *census,
                                 const struct coalition_question *question, uint64_t *alone);

/* --- Reading a track --- */

/* Returns the first vote, or else the last review before `enact`, or else a missing value. */
struct answer coalition_vote_step(struct answer track);

/* Returns the groups that vote or review in a step, or that may submit on a track. */
struct answer coalition_step_groups(struct answer step);
struct answer coalition_authors(struct answer track);

/* Returns the fewest ballots that the vote counts if it is secret, and otherwise 0. */
uint64_t coalition_least_ballots(const struct census *census, struct answer vote,
                                 struct answer policy);

/* Returns whether this is the amending track and its voters cannot vote. All members then take
 * their place. */
bool coalition_falls_back(const struct census *census, struct answer track);

#endif
