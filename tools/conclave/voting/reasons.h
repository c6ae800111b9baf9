/* Measures the reasons of a ballot before it is sent, for the hints of `conclave vote` and for
 * `vote --check`.
 *
 * The first measurement asks the cluster for the poll, and for the first REASONS_BALLOTS ballots to
 * find similar reasons of other voters. The text of a proposal needs another query, which is only
 * sent if a reason mentions nothing of the proposal's title. Failed queries are not printed. */
#ifndef CONCLAVE_REASONS_H
#define CONCLAVE_REASONS_H

#include "frame/cli.h"
#include "client/report/quality.h"
#include "voting/ballot_draft.h"

#define REASONS_BALLOTS 200u

struct reasons {
    struct cli *cli;
    json_t *poll;            /* answer to poll.get; owned */
    json_t *ballots;         /* answer to ballot.list; owned */
    size_t proposals_left;   /* how many proposals may still be read */
    bool is_hint;            /* only hints are needed, so a query may take a second at most */
    bool asked;              /* the poll and the ballots were asked for */
    enum conclave_code code; /* result of the last failed query, or OK */
};

struct reason_measures {
    struct quality quality;
    unsigned percent;                /* 0: no similar reason */
    char member[LIMIT_ID_BYTES + 1]; /* who has the similar reason */
};

/* `poll` is the answer to poll.get, or NULL to ask for it later. At most `proposals` texts of
 * proposals are read. The user's key must be loaded, and cli->client open. */
void reasons_open(struct reasons *reasons, struct cli *cli, json_t *poll, size_t proposals,
                  bool is_hint);
void reasons_close(struct reasons *reasons);

/* Returns a question of the poll (poll.get in JSON), or NULL. */
const json_t *reasons_question(const json_t *poll, const char *id);

/* Measures the reason of an answer. Returns false if the poll does not have the question, or cannot
 * be read. */
bool reasons_measure(struct reasons *reasons, const char *poll, const struct draft_answer *answer,
                     struct reason_measures *measures) MUST_USE;

/* Writes the most important finding as advice to the voter, or "" if there is none. */
#define REASONS_HINT_BYTES 256u
void reasons_hint(const struct reason_measures *measures, char text[REASONS_HINT_BYTES]);

/* Appends a line with a hint for each reason of the ballot that has a finding. Does nothing with
 * --json or --quiet. `poll` is as for reasons_open. Returns 0, or the exit status if the user's key
 * cannot be used. */
int reasons_tell(struct cli *cli, const struct draft *draft, json_t *poll, struct buffer *hints)
    MUST_USE;

/* vote --check: shows the measures of all reasons, without sending the ballot. Takes the reference
 * to `warnings` (warnings.h). Returns the exit status. */
int reasons_check(struct cli *cli, const struct draft *draft, json_t *warnings) MUST_USE;

#endif
