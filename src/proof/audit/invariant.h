/* The rules of a constitution that the auditor checks. A fault names the rule that the log breaks.
 * Programs can rely on the names (docs/reference/PROCEDURE.md). */
#ifndef AUDIT_INVARIANT_H
#define AUDIT_INVARIANT_H

#define AUDIT_INVARIANTS(I)                                                                  \
    I(CAUSE, "cause",                                                                        \
      "each change of the rules, a group or a member had a power or a vote behind it")       \
    I(STEPS, "steps", "each enacted revision took every step of its track")                  \
    I(EFFECTS, "effects", "its effects were those that the voters saw, and all ran once")    \
    I(LEAST_TIME, "least_time", "no step ended before its least time")                       \
    I(ROLL, "roll", "each roll had the holders of its groups")                               \
    I(SEATS, "seats", "no group exceeded its seats, and nobody outstayed a term")            \
    I(NO_FORCE, "no_force", "straw polls and restores changed nothing")                      \
    I(AMENDABLE, "amendable", "each file named the one before it, and could be amended")     \
    I(PROGRESS, "progress", "no undecided proposal was left without a deadline or an owner") \
    I(NOTICES, "notices", "each act that needs a notice had exactly one")

enum audit_invariant {
    AUDIT_INVARIANT_NONE, /* the fault is not about a constitution */
#define AUDIT_INVARIANT_CONSTANT(constant_, name_, text_) AUDIT_INVARIANT_##constant_,
    AUDIT_INVARIANTS(AUDIT_INVARIANT_CONSTANT)
#undef AUDIT_INVARIANT_CONSTANT
    AUDIT_INVARIANT_COUNT
};

/* Return the name of a rule, and what a log that keeps it proves. Both are "" for NONE. */
const char *audit_invariant_name(enum audit_invariant invariant);
const char *audit_invariant_text(enum audit_invariant invariant);

#endif
