/* Casts ballots and reads tallies without MessagePack, which is enough for most programs. For all
 * other commands and queries, use conclave_submit and conclave_query (client.h) with the bodies and
 * params in docs/reference/PROTOCOL.md. docs/examples/vote.c is a complete program. */
#ifndef CONCLAVE_VOTING_H
#define CONCLAVE_VOTING_H

#include <conclave/client.h>

#ifdef __cplusplus
extern "C" {
#endif

/* A ballot's answer to one question. Leave unused fields zero.
 *
 * The choice is "yes", "no" or "abstain", or a score: "8". If the question has options, name them
 * by their ids or titles:
 *
 *   approval      "fox,owl", or "none" to approve none of them
 *   ranked, stv   "fox,owl=cat": the best first, with "=" between equal ones
 *   score         "fox:7,owl:3"
 *
 * If an option has a name like "none" or "abstain", write its exact id for the option, and "@none"
 * or "@abstain" for the other meaning. A veto cannot name options, and withdrawing one takes
 * another choice. In an ordinary poll, use conclave_submit for those. */
struct conclave_answer {
    const char *question; /* the question's id */
    const char *choice;   /* see above; NULL: no choice, only a review */
    const char *why;      /* the rationale; some policies require it */
    bool veto;            /* requires `why` */
    /* An expert's review: "approve" or "object", or one for each option: "fox:approve". */
    const char *review;
};

/* Casts a ballot as the member of `key`. A ballot replaces the member's earlier ballot as a whole,
 * so it must have all answers of that one. Otherwise it is refused with ANSWER_DROPPED.
 *
 * OK: the ballot is committed, which means durable on a majority. Otherwise the code and
 * conclave_last_failure give the reason: POLL_CLOSED, NOT_ON_ROLL or another refusal by the state
 * machine, or a code of conclave_submit.
 *
 * The client first reads the poll, and asks a second endpoint to confirm whether it is sealed or
 * secret (docs/guides/HIDDEN_VOTES.md). For such a poll, it waits up to its timeout for the key,
 * checks the trustees' signatures and the answers, and encrypts the ballot. A secret ballot answers
 * every question, and has no `why`. Nothing is sent after these errors:
 *
 *   PREPARING          the trustees have not made the key yet: try again
 *   NOT_PROVEN         the node's answers are false, or another node contradicts them
 *   TRUSTEES_CHANGED   see conclave_accept_trustees
 *
 * Never give the answers of such a poll to conclave_submit, because it does not encrypt them.
 *
 * After UNKNOWN_OUTCOME the ballot may have been counted, or may be counted later. Vote again with
 * the same client: it resends the earlier ballot until the outcome is known, and casts the new one
 * afterwards. The new ballot then counts, or the earlier one if the policy makes ballots final.
 * A ballot that is delayed while the member votes elsewhere is refused with BALLOT_OUTDATED. */
[[nodiscard]] enum conclave_code conclave_vote(struct conclave_client *client,
                                               const struct conclave_key *key, const char *poll,
                                               const struct conclave_answer *answers,
                                               size_t answer_count);

#define CONCLAVE_TRUSTEES_BYTES 33u /* a fingerprint of 32 hexadecimal digits, and its NUL */

/* Lets conclave_vote encrypt ballots for the trustees with this fingerprint. `conclave poll key`
 * prints it, and the message of TRUSTEES_CHANGED ends with it. The client keeps the last eight.
 *
 * A client that has accepted none trusts the trustees of its first sealed or secret poll. To trust
 * no node at all, call this function before the first vote. */
void conclave_accept_trustees(struct conclave_client *client, const char *fingerprint);

/* The number of voters who gave an answer, and the sum of their weights. */
struct conclave_votes {
    uint64_t heads, weight;
};

/* The tally of one question. While the poll is open, `outcome` and `text` are provisional.
 * Afterwards they are the decision. While the ballots of a sealed or secret poll are hidden, all
 * votes are zeros, and `outcome` is "hidden". In a second round, the tally is that of the first. */
struct conclave_tally {
    bool open;                              /* the poll is not decided yet */
    struct conclave_votes yes, no, abstain; /* `yes` and `no` are zeros for a score question */
    struct conclave_votes scored;           /* voters with a score; zeros for yes-no questions */
    uint64_t score_sum;                     /* the sum of score times weight */
    /* the poll's valid ballots, also those that skip this question */
    uint64_t ballots;
    uint64_t roll_heads; /* members who may vote */
    char outcome[32];    /* "passed", "failed", ... (docs/reference/SEMANTICS.md) */
    char text[256];      /* the arithmetic, such as "22/29 >= 80/100: no" */
};

/* Reads the tally of a question. The tally includes every ballot acknowledged before the call.
 *
 * OK: `tally` is filled in. Otherwise it is all zeros, and the code is UNKNOWN_POLL, NOT_FOUND (the
 * poll has no such question) or a code of conclave_query. If only members may read, set `identify`
 * in the options of conclave_open. */
[[nodiscard]] enum conclave_code conclave_read_tally(struct conclave_client *client,
                                                     const char *poll, const char *question,
                                                     struct conclave_tally *tally);

#ifdef __cplusplus
}
#endif

#endif
