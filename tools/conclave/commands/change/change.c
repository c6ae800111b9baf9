/* See change.h. */
#include "commands/change/change.h"

#include "commands/change/rules.h"

static const struct args_option propose_options[] = {
    {.name = "title",
     .argument = "TEXT",
     .help = "The title (default: the first commit's subject)"},
    {.name = "category",
     .argument = "NAME",
     .help = "A category that it needs besides those of its paths"},
    {.name = "check", .help = "Show the category and its reasons, without submitting anything"},
    ARGS_END};

static const struct args_option check_options[] = {
    {.name = "wait", .argument = "DURATION", .help = "Wait this long while the decision is open"},
    {.name = "merged",
     .help =
         "The range is a part of the protected branch: check each change that was merged in it"},
    {.name = "export", .argument = "FILE", .help = "Use this export, and ask no server"},
    {.name = "category",
     .argument = "NAME",
     .help = "A category that it needs besides those of its paths"},
    {.name = "cluster",
     .argument = "ID",
     .help = "The id of the expected cluster (default: that in " RULES_FILE
             ", or else CONCLAVE_CLUSTER, or that of the context)"},
    {.name = "anchor",
     .argument = "FILE",
     .help = "A receipt that you trust (default: " RULES_ANCHOR_FILE ")"},
    ARGS_END};

static const struct command change_commands[] = {
    {.verb = "propose",
     .summary = "Propose a range of commits, or revise that proposal",
     .usage = "ID BRANCH..HEAD [--title TEXT] [--category NAME] [--check]",
     .details = "BRANCH is the protected branch, whose tip HEAD must contain. The proposal has the "
                "commits' messages, every changed file, and the diff. The changed paths choose its "
                "category, by the branch's file " RULES_FILE ". Without that file, give "
                "--category. A file that is binary, or does not fit into 64 KiB, is named as not "
                "shown, and needs the strictest category.",
     .examples = "conclave change propose logs origin/main..HEAD --check\n"
                 "conclave change propose logs origin/main..HEAD\n",
     .options = propose_options,
     .words_min = 2,
     .words_max = 2,
     .run = change_run_propose},
    {.verb = "check",
     .summary = "Prove that a vote has approved a range of commits, and say so by the exit status",
     .usage = "BRANCH..HEAD [--merged] [--wait DURATION | --export FILE]",
     .details = "Succeeds only if a proposal in force has shown exactly this change, in a category "
                "that covers all its paths, and has passed a vote under the constitution. A rebase "
                "that leaves the changed files alone keeps the decision. It serves once. The "
                "rules, the cluster's id and the trust anchor come from BRANCH. Unless it has an "
                "export, the command needs a key, with which it proves that the state is fresh. "
                "The exit statuses are those of `conclave decision check`, and 3 means that nobody "
                "has proposed the change.",
     .examples = "conclave change check origin/main..HEAD\n"
                 "conclave change check deployed..origin/main --merged\n",
     .options = check_options,
     .words_min = 1,
     .words_max = 1,
     .run = change_run_check},
};

const struct command_group cli_group_change = {"change", "Vote on changes in git", change_commands,
                                               COUNT_OF(change_commands)};
