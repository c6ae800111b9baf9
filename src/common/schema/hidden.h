/* Sealed and secret polls: the commands of their trustees, queries and events. See schema.h, and
 * docs/reference/HIDDEN.md for the protocol. */
#ifndef SCHEMA_HIDDEN_H
#define SCHEMA_HIDDEN_H

#include "common/schema/schema.h"

#define HIDDEN_POLL(F) F(poll, ID, REQUIRED, 0, 0, "The poll")
#define HIDDEN_ATTEMPT(F) \
    HIDDEN_POLL(F) \
    F(attempt, NUMBER, REQUIRED, 1, UINT32_MAX, "The attempt at the poll's key")

#define TRUSTEE_JOIN(F) \
    HIDDEN_ATTEMPT(F) \
    F(words, BYTES, REQUIRED, 32, 1024, "Its certificate, and the hash of its coefficients") \
    F(salt, BYTES, OPTIONAL, 32, 32, "For a sealed poll: the salt of its seed")

#define TRUSTEE_DEAL(F) \
    HIDDEN_ATTEMPT(F) \
    F(words, BYTES, REQUIRED, 32, 4096, "Its coefficients, signatures, and a box for each trustee")

#define TRUSTEE_CONFIRM(F) \
    HIDDEN_ATTEMPT(F) \
    F(words, BYTES, REQUIRED, 32, 1024, \
      "The public key of its key share, a proof and a signature") \
    F(terms, BYTES, REQUIRED, 1, LIMIT_BALLOT_BYTES, "The poll's terms, packed")

#define TRUSTEE_COMPLAIN(F) \
    HIDDEN_ATTEMPT(F) \
    F(seed, BYTES, REQUIRED, 32, 32, "Its seed of this attempt, which the complaint ends")

#define TRUSTEE_SHARE(F) \
    HIDDEN_POLL(F) \
    F(round, NUMBER, REQUIRED, 1, 2, "The round that has closed") \
    F(share, BYTES, REQUIRED, 32, 32, "Its key share for that round")

#define TRUSTEE_MIX(F) \
    HIDDEN_POLL(F) \
    F(step, NUMBER, REQUIRED, 0, LIMIT_TRUSTEES, "The number of shuffles before this one") \
    F(words, BYTES, REQUIRED, 32, LIMIT_COMMAND_BYTES, "The shuffled rankings, with the proof")

#define TRUSTEE_PART(F) \
    HIDDEN_POLL(F) \
    F(words, BYTES, REQUIRED, 32, LIMIT_COMMAND_BYTES, \
      "For each ciphertext a decryption factor and two proofs")

#define TRUSTEE_RESULT(F) \
    HIDDEN_POLL(F) \
    F(result, BYTES, REQUIRED, 1, LIMIT_COMMAND_BYTES, \
      "The hash of the box, its void ballots, the sums and the rankings, packed")

#define HIDDEN_SAMPLE_WORD "'hex:5866666666666666666666666666666666666666666666666666666666666666'"

#define HIDDEN_COMMANDS(C) \
    C(trustee_complain, TRUSTEE_COMPLAIN, "trustee.complain", STATE_VERSION_5, TRUSTEES, \
      .summary = "Prove that another trustee dealt a false key share", \
      .details = "The next attempt leaves out whoever lied: the dealer or the author.", \
      .example = "{'poll': 'lunch', 'attempt': 1, 'seed': " HIDDEN_SAMPLE_WORD "}") \
    C(trustee_confirm, TRUSTEE_CONFIRM, "trustee.confirm", STATE_VERSION_5, TRUSTEES, \
      .summary = "Confirm a key share, and sign the terms of a hidden poll", \
      .details = "Ballots can be cast when all trustees of the attempt have confirmed.", \
      .example = "{'poll': 'lunch', 'attempt': 1, 'words': " HIDDEN_SAMPLE_WORD \
                 ", 'terms': 'hex:90'}") \
    C(trustee_deal, TRUSTEE_DEAL, "trustee.deal", STATE_VERSION_5, TRUSTEES, \
      .summary = "Deal the key shares of a hidden poll", \
      .example = "{'poll': 'lunch', 'attempt': 1, 'words': " HIDDEN_SAMPLE_WORD "}") \
    C(trustee_join, TRUSTEE_JOIN, "trustee.join", STATE_VERSION_5, TRUSTEES, \
      .summary = "Join an attempt at a hidden poll's key", \
      .example = "{'poll': 'lunch', 'attempt': 1, 'words': " HIDDEN_SAMPLE_WORD "}") \
    C(trustee_mix, TRUSTEE_MIX, "trustee.mix", STATE_VERSION_5, TRUSTEES, \
      .summary = "Shuffle the rankings of a secret poll", \
      .details = "Each trustee can send one for each step.", \
      .example = "{'poll': 'lunch', 'step': 0, 'words': " HIDDEN_SAMPLE_WORD "}") \
    C(trustee_part, TRUSTEE_PART, "trustee.part", STATE_VERSION_5, TRUSTEES, \
      .summary = "Take part in the decryption of a secret poll's count", \
      .example = "{'poll': 'lunch', 'words': " HIDDEN_SAMPLE_WORD "}") \
    C(trustee_result, TRUSTEE_RESULT, "trustee.result", STATE_VERSION_5, TRUSTEES, \
      .summary = "Report the count of a secret poll", \
      .details = "Equal results of a majority of the trustees decide the poll.", \
      .example = "{'poll': 'lunch', 'result': 'hex:90'}") \
    C(trustee_share, TRUSTEE_SHARE, "trustee.share", STATE_VERSION_5, TRUSTEES, \
      .summary = "Publish a key share of a sealed poll after its close", \
      .details = \
          "With the key shares of a majority of the trustees, every node opens the ballots.", \
      .example = "{'poll': 'lunch', 'round': 1, 'share': " HIDDEN_SAMPLE_WORD "}")

#define POLL_KEY(F) F(id, ID, REQUIRED, 0, 0, "The poll")

#define POLL_CEREMONY(F) \
    F(id, ID, REQUIRED, 0, 0, "The poll") \
    F(round, NUMBER, OPTIONAL, 1, 2, "The round; default: the latest")

#define POLL_BOX(F) \
    F(id, ID, REQUIRED, 0, 0, "The poll") \
    F(after, ID, OPTIONAL, 0, 0, "Start after this member") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define POLL_STEPS(F) \
    F(id, ID, REQUIRED, 0, 0, "The poll") \
    F(after, TEXT, OPTIONAL, 0, 0, "Start after the item with this `id`") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define TRUSTEE_WORK(F) \
    F(trustee, ID, REQUIRED, 0, 0, "The trustee") \
    F(after, ID, OPTIONAL, 0, 0, "Start after this poll") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define HIDDEN_QUERIES(Q) \
    Q(poll_box, POLL_BOX, "poll.box", .path = "polls/{id}/box", \
      .details = "The last hidden ballot of each member, in the order of admission. A sealed " \
                 "one is listed until it is opened, and a secret one for ever.", \
      .example = "{'id': 'lunch'}") \
    Q(poll_ceremony, POLL_CEREMONY, "poll.ceremony", .path = "polls/{id}/ceremony", \
      .details = "What the trustees have sent in the latest attempt at the poll's key.", \
      .example = "{'id': 'lunch'}") \
    Q(poll_key, POLL_KEY, "poll.key", .path = "polls/{id}/key", \
      .details = "What a client checks before it encrypts a ballot. The error is `preparing` " \
                 "until the trustees have made the key.", \
      .example = "{'id': 'lunch'}") \
    Q(poll_rankings, POLL_STEPS, "poll.rankings", .path = "polls/{id}/rankings", \
      .details = "The rankings of a decided secret poll, in shuffled order, for a recount.", \
      .example = "{'id': 'lunch'}") \
    Q(poll_steps, POLL_STEPS, "poll.steps", .path = "polls/{id}/steps", \
      .details = "What the trustees have sent to count a secret poll, in the order of the log.", \
      .example = "{'id': 'lunch'}") \
    Q(trustee_work, TRUSTEE_WORK, "trustee.work", .path = "trustees/{trustee}/work", \
      .details = "The hidden polls that have this trustee, and have not ended.", \
      .example = "{'trustee': 'tr1'}")

#define POLL_READY(F) \
    HIDDEN_POLL(F) \
    F(round, NUMBER, REQUIRED, 0, 0, "1, or 2 for the revision") \
    F(closes_at, TIME, REQUIRED, 0, 0, "When the round closes")

#define POLL_OPENING(F) \
    HIDDEN_POLL(F) \
    F(round, NUMBER, REQUIRED, 0, 0, "1, or 2 for the revision")

#define TRUSTEE_STEP(F) \
    HIDDEN_POLL(F) \
    F(trustee, ID, REQUIRED, 0, 0, "The trustee; empty for a new attempt") \
    F(kind, WORD, REQUIRED, 0, 0, \
      "attempt, join, deal, confirm, complain, share, mix, part or result")

#define HIDDEN_EVENTS(E) \
    E(poll_opening, POLL_OPENING, "poll.opening", \
      "a hidden poll takes no more ballots, and waits for its trustees") \
    E(poll_ready, POLL_READY, "poll.ready", "a hidden poll has its key, and takes ballots") \
    E(poll_revealed, HIDDEN_POLL, "poll.revealed", \
      "the first ballots of a poll with two rounds are public") \
    E(trustee_step, TRUSTEE_STEP, "trustee.step", "the work of a poll's trustees has advanced")

HIDDEN_COMMANDS(SCHEMA_BODY)
HIDDEN_QUERIES(SCHEMA_PARAMS)
HIDDEN_EVENTS(SCHEMA_EVENT)

#endif
