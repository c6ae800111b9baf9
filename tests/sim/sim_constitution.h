/* Runs in which the chair adopts a constitution, while polls and proposals are under way.
 *
 * From then on members use groups, effects, amendments and straw polls, with or without the right
 * to. The model still decides nonces, keys, nodes, delegations and ballots, and it closes and
 * counts every poll. It takes all other results, and the rolls, from sim_replay.h, where the
 * auditor checks them. That includes the outcomes of votes with conditions or options.
 *
 * A further call lasts 30 days, so all clocks leap forward when one has its ballots. They also leap
 * over the first wait of a recovery. Some runs have one more leap, so that missed votes span 30
 * days and elections are repeated.
 *
 * - sim_constitution.c: follows the events
 * - sim_constitution_file.c, sim_constitution_commands.c: random files and commands
 * - sim_enactments.c: checks that each node has all effects of an enactment once, or none */
#ifndef TESTS_SIM_CONSTITUTION_H
#define TESTS_SIM_CONSTITUTION_H

#include "common/base/numbers.h"
#include "sim/sim_outage.h"

#define SIM_SECOND_CALL_MS (30u * DAY_MS)
#define SIM_MOTIONS        (2u * SIM_PROPOSALS)

/* The start of the id of each proposal whose author wrote its effects. The first and the last of
 * them call the meetings ID-first and ID-last, which nothing else calls. */
#define SIM_MARKED "act-"

/* A proposal under the constitution, as the events and answers show it. */
struct sim_motion {
    char id[SIM_NAME];
    unsigned author, co_owner, offered_to;
    char step[SIM_NAME], kind[SIM_NAME]; /* of its active step; empty: there is none */
    uint64_t due_ms;
    bool undecided, returned, stuck; /* a postponed proposal counts as stuck */
    bool awaits_call, has_floor;     /* in a presided meeting */
    bool takes;                      /* members can attach proposals to it */
    uint64_t enacted_index;          /* 0: it was not enacted */
};

struct sim_constitution {
    struct sim_random random;
    bool is_played;                    /* the chair adopts a constitution in this run */
    uint64_t adopt_ms;                 /* not before this time */
    uint64_t file_seed;                /* the files of a run are variations of one */
    uint64_t meeting_ms;               /* when the weekly meeting of the files first begins */
    uint64_t affiliated, attending;    /* bit m is set once member m has drafted that command */
    uint64_t version;                  /* of the file in force; 0: none */
    uint8_t sha256[32];                /* its hash */
    unsigned names;                    /* ids that were made up */
    uint64_t comments, tasks, notices; /* the latest numbers */
    struct sim_motion motions[SIM_MOTIONS];
    unsigned motion_count;
    const struct sim_poll *call; /* the poll for which the clocks will leap, or NULL */
    uint64_t leap_at_ms;
    unsigned leaps;
    struct sim_outage outage;
    bool skips_month;      /* the clocks will leap after a vote of the panel */
    uint64_t wait_step_ms; /* the longest leap that does not look like an outage */
    uint64_t wait_ends_ms; /* the end of the run's first wait of a recovery; 0: there was none */
    uint64_t wait_leap_at_ms;
    /* The motions whose `enact` step has ended, in the order of the log. */
    struct sim_attempt {
        uint64_t index;
        const struct sim_motion *motion;
    } * attempts;
    size_t attempt_count, attempt_capacity;
    struct {
        uint64_t life;
        size_t attempts; /* how many were checked in this life of the node */
    } checked[SIM_NODES + 1];
};

void sim_constitution_open(struct sim *sim, uint64_t seed);
void sim_constitution_close(struct sim *sim);

/* Returns true if the model has a constitution in force. */
static inline bool sim_is_bound(const struct sim *sim)
{
    return sim->constitution->version > 0;
}

/* Gives the model the events of the current entry, up to the end of its first `commands`
 * commands. */
void sim_constitution_follow(struct sim *sim, uint32_t commands);

/* Returns the result of the current command, or NULL if the model decides it. */
const char *sim_constitution_decide(struct sim *sim, const msgpack_object *kind,
                                    const msgpack_object *body);

/* Returns the result that sim_replay.h has for the current command. */
const char *sim_constitution_code(const struct sim *sim);

/* Plans a leap to the end of a recovery's wait, if that is the first of the run. */
void sim_constitution_plan_leap(struct sim *sim, uint64_t until_ms, uint64_t step_ms);

/* Lets the clocks leap, and checks new enactments. Called after each step. */
void sim_constitution_run(struct sim *sim);

/* Returns the earliest time at which effects may run, or UINT64_MAX. */
uint64_t sim_constitution_next_enactment(const struct sim *sim);

/* --- sim_constitution_file.c --- */

/* Returns the body of a constitution.apply in the notation of unit/support/machine_json.h. Some
 * files must be refused. The caller frees the text. */
char *sim_constitution_file(struct sim *sim);

/* --- sim_constitution_commands.c. These functions replace `body`, and return its kind. --- */

/* Writes the first adoption. Returns NULL if the chair does not want it now. */
const char *sim_constitution_adopt(struct sim *sim, struct buffer *body);

/* Writes a random command of a member, by the number in the model. */
const char *sim_constitution_command(struct sim *sim, struct buffer *body, unsigned member);

/* Appends a valid answer to the question of a poll that has a slate. */
void sim_constitution_choose(struct sim *sim, struct buffer *body, const struct sim_poll *poll);

/* --- sim_enactments.c --- */

/* Checks the enactments that each node has applied since the last call, or since its start. */
void sim_enactments_check_new(struct sim *sim);

/* Checks all proposals and their notices on a node that has applied the whole log. */
void sim_enactments_check_all(struct sim *sim, unsigned node);

#endif
