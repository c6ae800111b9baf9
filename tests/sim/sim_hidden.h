/* Runs with trustees, and with sealed and secret polls beside the ordinary ones.
 *
 * Trustees run the core of `conclave trustee` on the committed log. They are slow, crash, and fall
 * silent at any step. Fewer than a majority lie instead (support/hidden_play.h). Voters send valid,
 * void and copied ballots, and open ones as old clients do. Most commands go through a node's
 * client port, and the others past it, as through a lying node.
 *
 * The model knows what each ballot contains and which commands are lies, so it needs no
 * cryptography. It follows the events of sim_replay.h, and checks them against
 * docs/reference/HIDDEN.md. The auditor checks all proofs meanwhile.
 *
 *   H1  A ballot is accepted if and only if the rules allow it. The last one of each member is
 *       counted once, unless it is void. A revision counts only if it is valid and was opened.
 *   H2  A poll ends without a count only after its time for that is over. It does get its key and
 *       its count if `need` of its trustees are honest.
 *   H3  Answers and events show nothing but turnout until the ballots are opened. Those of a secret
 *       poll never show a ballot.
 *   H4  No share is asked for or accepted before the close, or in a cancelled poll. Unless a chair
 * has closed it, a trustee waits for the true deadline. No part is made for fewer than `least`
 * valid ballots. H5  A key needs `need` seats, all of which have confirmed it. A complaint unseats
 * a liar. H6  A client port lets no open ballot, false proof, or early share into the log, and
 * turns no valid ballot away for one of these reasons.
 *
 * - sim_hidden.c: the model
 * - sim_hidden_players.c: the chair, trustees and voters
 * - sim_hidden_send.c: sends their commands
 * - sim_hidden_query.c: checks the answers of nodes */
#ifndef TESTS_SIM_HIDDEN_H
#define TESTS_SIM_HIDDEN_H

#include "proof/trustee/turn.h"
#include "sim/sim_model.h"
#include "sim/sim_op.h"
#include "support/hidden_play.h"

#define SIM_HIDDEN_POLLS  4u
#define SIM_HIDDEN_VOTERS 3u /* members who are voting at one time */

enum sim_phase {
    SIM_PREPARING,
    SIM_TAKING_BALLOTS,
    SIM_OPENING,
    SIM_ENDED
};

/* What a player knows about a command that it has signed. */
struct sim_intent {
    uint64_t hash;
    bool by_port;          /* it is sent only to client ports */
    bool is_false;         /* a trustee's lie, or a ballot that must turn out void */
    bool is_refused;       /* a ballot with a wrong size */
    struct buffer answers; /* of a ballot, packed */
};

struct sim_hidden_poll {
    struct sim_poll poll; /* has the answers of the ballots that were opened */
    bool is_secret, is_final;
    uint64_t least, open_within_ms, second_for_ms;
    enum sim_phase phase;
    uint64_t round;
    uint64_t waits_since_ms; /* the close, or the start of the second round */
    uint64_t ready_ms;       /* world time at which this round got its key */
    uint64_t complaints;

    /* Of the present round. Bit i of a set stands for trustee i. */
    uint64_t attempt;                   /* of the latest join */
    unsigned joined, confirmed, helped; /* `helped`: has sent its true share or result */
    uint8_t key[32];
    struct sim_cast {
        uint64_t number; /* 0: the member has no ballot */
        size_t intent;
    } casts[SIM_MEMBERS];

    uint64_t closed_rounds;
    bool is_closed_by_chair; /* the present round */
    uint64_t first_index;    /* the entry that has its poll.open */
    uint64_t opened_index;   /* the entry with the first round's last share; 0: none yet */
    uint64_t public_index;   /* the entry that published a count; 0: none yet */
    uint64_t ended_index;
    const char *uncounted; /* the outcome, if it has ended without a count */
};

/* One command of a player, from its first attempt to its answer. */
struct sim_errand {
    struct sim_op *op; /* NULL: there is none */
    size_t intent;
    unsigned tries, node;
    uint64_t life;          /* of the node */
    uint64_t caller, token; /* one of them while an answer is awaited */
    uint64_t wake_ms;       /* of the next attempt, or the next command; or the end of the wait */
};

struct sim_trustee {
    bool is_faulty, is_liar;
    struct sim_errand errand;
    /* By poll: */
    enum hidden_lie lies[SIM_HIDDEN_POLLS];  /* while the key is made */
    const char *silent_at[SIM_HIDDEN_POLLS]; /* a kind of command, or NULL */
    bool is_silent[SIM_HIDDEN_POLLS];
    struct trustee_notes notes[SIM_HIDDEN_POLLS];        /* on its disk */
    struct trustee_counting countings[SIM_HIDDEN_POLLS]; /* in its memory */
};

struct sim_hidden {
    struct sim_random random;
    bool is_played;
    bool equal_weights; /* all members weigh 1, as secret polls need */
    bool rests;         /* the players begin nothing new */
    unsigned trustee_count, need;
    struct sim_trustee trustees[SIM_TRUSTEES];
    struct sim_errand chair, voters[SIM_HIDDEN_VOTERS];
    unsigned opened; /* polls that the chair has tried to open */
    struct buffer body;
    struct sim_intent *intents;
    size_t intent_count, intent_capacity;

    unsigned added; /* a bit for each trustee that the log has */
    bool is_named;
    struct sim_hidden_poll polls[SIM_HIDDEN_POLLS];
    unsigned poll_count;
};

/* --- sim_hidden.c --- */

/* Call it after sim_constitution_open, because no run has both. */
void sim_hidden_open(struct sim *sim, uint64_t seed);
void sim_hidden_close(struct sim *sim);

/* Returns a number above SIM_NOBODY for the id of a trustee, and otherwise SIM_NOBODY. */
unsigned sim_hidden_author(struct sim *sim, struct slice id);

/* Returns the result of the current command, or NULL if it concerns no trustee or hidden poll. */
const char *sim_hidden_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                              const msgpack_object *body);

/* Gives the model an event of the current entry. */
void sim_hidden_follow(struct sim *sim, const msgpack_object *event);

/* Checks that a trustee that does not lie may make this command. */
void sim_hidden_check_step(struct sim *sim, struct sim_hidden_poll *hidden,
                           const struct hidden_step *step);

/* Returns true if a poll is past its deadline, but not closed yet. */
bool sim_hidden_awaits_close(const struct sim *sim);

/* Returns a poll that has not ended although honest trustees can end it, or NULL. */
const struct sim_hidden_poll *sim_hidden_unfinished(const struct sim *sim);

/* --- sim_hidden_players.c --- */

void sim_hidden_players_open(struct sim *sim);

/* Lets every player act. Called after each step. */
void sim_hidden_run(struct sim *sim);

/* Returns true, and lets the players rest, once all polls are finished and all commands too. */
bool sim_hidden_finish(struct sim *sim);

/* --- sim_hidden_send.c --- */

/* Signs the prepared body as a new command of this actor, and takes over the intent. */
void sim_errand_begin(struct sim *sim, struct sim_errand *errand, unsigned actor, const char *kind,
                      struct sim_intent intent);

/* Sends the command, and checks its answer. Returns true if the player may begin another one. */
bool sim_errand_run(struct sim *sim, struct sim_errand *errand);

/* --- sim_hidden_query.c --- */

/* Checks what a node that is up shows of a poll. */
void sim_hidden_check_node(struct sim *sim, unsigned node, const struct sim_hidden_poll *hidden);

#endif
