/* Measures the reasons of a ballot before it is sent, for the hints of `conclave vote` and for
 * `vote --check`.
 *
 * The first measurement asks the cluster for the poll, and for the first REASONS_BALLOTS ballots to
 * find similar reasons of other voters. The text of a proposal needs another query, which is only
 * sent if a reason mentions nothing of the proposal's title. Failed queries are not printed. */
#ifndef CONCLAVE_REASONS_H
#define CONCLAVE_REASONS_H

#include "shell/frame/cli.h"
#include "client/report/rationales/quality.h"
#include "shared/ballots/ballot_draft.h"

#define REASONS_BALLOTS 200u

struct reasons {
    struct cli *cli;
    struct answer poll;      /* answer of poll.get; its scope owns all other answers and texts */
    struct answer ballots;   /* answer of ballot.list */
    size_t proposals_left;   /* how many proposals may still be read */
    bool is_hint;            /* only hints are needed, so a query may take a second at most */
    bool asked;              /* the queries for the poll and the ballots have been sent */
    enum conclave_code code; /* result of the last failed query, or OK */
};

struct reason_measures {
    struct quality quality;
    unsigned percent;   /* similarity to another voter's reason; 0: no similar reason */
    const char *member; /* the voter who gave the similar reason */
};

/* `poll` is the answer to poll.get, which is asked for later if it is missing. At most `proposals`
 * texts of proposals are read. The user's key must be loaded, and cli->client open. */
void reasons_open(struct reasons *reasons, struct cli *cli, struct answer poll, size_t proposals,
                  bool is_hint);

/* Returns a question of the poll (poll.get), which is missing if the poll has none with this id. */
struct answer reasons_question(struct answer poll, const char *id);

/* Measures the reason of an answer. Returns false if the poll does not have the question, or cannot
 * be read. */
bool reasons_measure(struct reasons *reasons, const char *poll, const struct draft_answer *answer,
                     struct reason_measures *measures) MUST_USE;

/* Returns the most important finding as advice to the voter, or "" if there is none. */
const char *reasons_hint(struct scope *scope, const struct reason_measures *measures) MUST_USE;

/* Sets `hints` to a line for each reason of the ballot that has a finding, escaped for the
 * terminal. There are none with --json or --quiet. `poll` is as for reasons_open. Returns 0, or the
 * exit status if the user's key cannot be used. */
int reasons_tell(struct cli *cli, const struct draft *draft, struct answer poll, const char **hints)
    MUST_USE;

/* Runs vote --check, which shows the measures of all reasons without sending the ballot. Takes
 * ownership of `warnings` (warnings.h). Returns the exit status. */
int reasons_check(struct cli *cli, const struct draft *draft, json_t *warnings) MUST_USE;

#endif
