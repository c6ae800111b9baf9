/* The kinds of commands that can be effects. Only files in this folder include this header. */
#ifndef GOVERNANCE_EFFECT_KIND_H
#define GOVERNANCE_EFFECT_KIND_H

#include "governance/state/labels.h"

enum effect_flag {
    EFFECT_ONLY_FIXED = 1u << 0,
    EFFECT_ONLY_WRITTEN = 1u << 1,
    EFFECT_HEAVY = 1u << 2, /* may read all members, so a proposal has at most one of its kind */
    EFFECT_SHOWS_TEXT = 1u << 3, /* queries read a text from the command (query_command) */
    EFFECT_ON_MEMBER = 1u << 4,  /* its field `id` is a member */
    EFFECT_OWN_NOTICE = 1u << 5, /* its handler adds the notice */
    EFFECT_SINCE_6 = 1u << 6,    /* exists from STATE_VERSION_6 on */
    EFFECT_ATTACHES =
        1u << 7 /* not a command, so it has no handler (workflow/attached/attached.h) */
};

struct effect_kind {
    const char *name;
    enum conclave_code (*apply)(struct machine_context *context, const struct command *command);
    uint32_t powers; /* bit i: the power i (enum power) allows some commands of this kind */
    uint32_t flags;  /* enum effect_flag */
};

struct effect {
    struct slice name;
    const struct effect_kind *kind; /* NULL: such a command cannot be an effect */
    const msgpack_object *body;     /* a map */
};

/* Returns the kind with this name, or NULL. */
const struct effect_kind *effect_kind_find(struct slice name);

/* Returns whether a state machine version has this kind, which may be NULL. */
bool effect_kind_exists(uint32_t state_version, const struct effect_kind *kind);

/* Reads an effect. Returns false unless `map` has one pair, of a text and a map. */
bool effect_read(const msgpack_object *map, struct effect *effect);

/* Returns whether `may` lists the effect's command, or a power that covers it. */
bool effect_within(const struct effect *effect, const struct labels *may);

/* Returns a text field of the effect's body, or an empty slice. */
struct slice effect_text(const struct effect *effect, const char *field);

/* Returns how many members the effect names by their ids. */
uint32_t effect_count_members(const struct effect *effect);

/* Parses the stored effects of a revision, each of which effect_read accepts with its kind. The
 * root of `tree` is an array, also for no effects. The caller closes the tree after success. */
enum conclave_code effects_parse(struct slice packed, struct codec_tree *tree) MUST_USE;

#endif
