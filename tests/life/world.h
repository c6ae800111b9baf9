/* What the members know: what they want, what they did, and what the cluster has announced. It has
 * nothing from the file but names, so the checks can rely on it. */
#ifndef TESTS_LIFE_WORLD_H
#define TESTS_LIFE_WORLD_H

#include "life/cluster.h"
#include "sim/sim_random.h"

#define GROUPS_MAX  16u
#define MATTERS_MAX 192u
#define NAME_BYTES  (LIMIT_ID_BYTES + 1)
#define EVERYBODY   (~(member_set)0)
#define HIGH_WEIGHT 1000u

#define TAKING_PART_MIN 2u  /* fate leaves at least so many */
#define REPEATS_MAX     32u /* of one proposal, by its author */

/* What a proposal is for. */
enum aim {
    AIM_TEXT,
    AIM_ADMIT,
    AIM_SUSPEND,
    AIM_REINSTATE,
    AIM_EXPEL,
    AIM_WEIGH,
    AIM_RECOVER,
    AIM_AMEND,
    AIM_EASE, /* lifts all conditions on the seats of a group, and has them filled anew */
    AIM_APPOINT,
    AIM_REPLACE, /* empties a group, and appoints the subject */
    AIM_RECALL,
    AIM_DISSOLVE,
    AIM_CALL_ELECTION,
    AIM_ELECTION,
    AIM_NOMINATION,
    AIM_RIVAL,
    AIM_MOTION,
    AIM_COUNT
};

struct wish {
    enum aim aim;
    unsigned subject; /* a member, or NOBODY */
    unsigned group;
    unsigned weight;
    const char *retitled; /* the track whose title an amendment sets; NULL: the file's title */
};

/* Members who are in none of these sets do nothing. */
struct sides {
    member_set pro, contra, abstaining;
};

/* A proposal that has not ended. */
struct matter {
    char id[NAME_BYTES]; /* empty: the slot is free */
    char main[NAME_BYTES];
    const char *track;
    struct wish wish;
    member_set author;

    /* What the members intend. */
    struct sides opinion;
    uint64_t look_ms;  /* when they next attend to it */
    bool is_drill;     /* they act at once, and never give up */
    bool is_fierce;    /* opponents also use vetoes, concerns and a manager's rights */
    bool is_abandoned; /* it was under way when the history ended */
    bool has_attached; /* they have had their chance to attach proposals */
    unsigned concern;  /* the number of the comment with which they have raised one */
    unsigned repeats;
    bool is_called_off; /* by its author or a manager */

    /* Its latest review or vote. */
    char poll[NAME_BYTES]; /* while it is open */
    member_set body;       /* the holders of the announced groups at its beginning */
    member_set roll;
    member_set in_office; /* the holders of wish.group at its beginning */
    struct sides cast;
    uint64_t call;
    bool is_deciding;       /* it is still running */
    bool is_counted_review; /* the review has conditions */
    bool is_withheld, was_unreadable;

    /* Its whole course. */
    member_set supporters; /* the author, and all who approved or whose vote counted for it */
    member_set critic;     /* who has an open concern */
    member_set elected;    /* the announced winners of an election */
    member_set seated, appointed; /* in wish.group: in any way, and without an election */

    bool has_vote, has_broad_support, is_adopted, is_qualified;
    bool was_unenacted; /* the result of its vote said that it was not in force */
};

struct group {
    member_set holders, inactive;
    member_set successors; /* elected, and not seated yet */
};

struct roster {
    member_set active, suspended, applicants, retired, revoked;
    struct group groups[GROUPS_MAX];
};

struct world {
    struct sim_random random;
    struct roster roster;
    struct roster before; /* as it was before the latest entry */
    unsigned roster_changes;
    bool has_ended;    /* the members attend to nothing any more */
    bool is_unsettled; /* the roster has changed since the clock last moved on */

    unsigned member_count;
    member_set silent, keyless, unjoined;
    member_set departing; /* officers have recorded their departure */
    uint64_t weights[MEMBERS_MAX];

    unsigned group_count;
    const char *group_names[GROUPS_MAX];
    bool has_voted[GROUPS_MAX];
    unsigned vain_elections[GROUPS_MAX]; /* in a row */

    /* The latest amendment that was enacted. */
    char amendment[NAME_BYTES];
    const char *retitled;

    /* What has happened since the present drill began. */
    struct {
        bool is_running;
        bool has_passed;
        bool had_four_fifths; /* of a roll in favour, but not all */

        member_set supporters; /* of the proposal that has passed */
        uint64_t call;         /* in which it has passed */
        member_set seated[GROUPS_MAX];
    } drill;

    unsigned serial, withholdings, comments;
    unsigned matter_count; /* slots that were ever used */
    struct matter matters[MATTERS_MAX];
};

extern struct world world;

#define matters_foreach(matter_)                                                     \
    for (struct matter *matter_ = world_next_matter(world.matters); matter_ != NULL; \
         matter_ = world_next_matter(matter_ + 1))

/* Adds a matter. If `id` is NULL, it gets a new one. */
struct matter *world_add_matter(const char *id, struct wish wish);
struct matter *world_find_matter(const char *id);
struct matter *world_next_matter(struct matter *from);
const char *world_aim_name(enum aim aim);

/* Returns the members who would act if they were asked: they have joined, have a key, and have not
 * gone silent or left. The second function leaves out applicants and the suspended. */
member_set world_reachable(void);
member_set world_taking_part(void);

/* Returns those who take part, and face no proposal to suspend or expel them. */
member_set world_staying(void);

unsigned world_group(const char *name);

/* Return the active holders of a group, or of a list of groups. An empty list means all members. */
member_set world_holders(const struct roster *roster, const char *name);
member_set world_body(const struct roster *roster, const msgpack_object *names);

uint64_t world_weight(member_set members);

/* A drill is an experiment from the present state. Its end undoes it. */
void world_begin_drill(const char *title);
void world_end_drill(void);

/* --- Chance --- */

unsigned draw(uint64_t bound);
bool chance(unsigned percent);
member_set draw_members(member_set from, unsigned count); /* fewer if `from` has fewer */

#endif
