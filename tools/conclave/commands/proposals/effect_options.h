/* The options of `proposal submit` and `proposal revise` that give a proposal effects. */
#ifndef CONCLAVE_EFFECT_OPTIONS_H
#define CONCLAVE_EFFECT_OPTIONS_H

#include "shell/frame/cli.h"

/* clang-format off */
#define WRITTEN_EFFECT_OPTIONS                                                                   \
    {.name = "remove", .argument = "GROUP=MEMBER", .repeatable = true,                           \
     .help =                                                                                     \
         "If enacted, remove members from a group: leader=ada, council=ada,bob or council=all"}, \
    {.name = "add", .argument = "GROUP=MEMBER", .repeatable = true,                              \
     .help = "If enacted, add members to a group, after those of --remove have left"},           \
    {.name = "revoke", .argument = "MEMBER", .repeatable = true,                                 \
     .help = "If enacted, end a membership and its keys for good"},                              \
    {.name = "effects", .argument = "FILE",                                                      \
     .help = "If enacted, run the commands in this YAML or JSON list, such as "                  \
             "[{member.update: {id: bob, weight: 2}}], after --remove and --add"}

#define EFFECT_OPTIONS                                                                           \
    WRITTEN_EFFECT_OPTIONS,                                                                      \
    {.name = "member", .argument = "ID",                                                         \
     .help = "The member whom the fixed effects of the track concern ($member)"}
/* clang-format on */

/* Returns the name of one of these options, or of --no-effects, that was given. NULL: none. */
const char *effect_options_given(const struct cli *cli);

/* Writes the fields `effects` and `member`, if options give them. Returns 0 or the exit status. */
int effect_options_write(struct cli *cli, struct body *body) MUST_USE;

#endif
