/* Says what adopting a constitution would change, and who could do what under it.
 *
 * A file is the `file` of constitution.get or of the effect constitution.apply, in the form of
 * answers. The node has accepted it (constitution.check). All texts may contain what members wrote,
 * which the caller escapes. */
#ifndef CONSTITUTION_PLANNER_H
#define CONSTITUTION_PLANNER_H

#include "client/answer/source.h"

/* Returns a list of sentences with every difference between two files. `before` is missing for the
 * first constitution. Asks the cluster nothing, so it is cheap enough for a ballot form. */
struct answer planner_differences(struct answer before, struct answer after) MUST_USE;

/* Returns the whole plan. Reads all members. The answer is missing after a failed query, or if
 * memory runs out. `proposal` is the amendment that is to carry the file, or "". The plan has:
 *
 *     summary    a sentence
 *     members    the number of active members
 *     changes    sentences: those of planner_differences
 *     consequences  sentences: what happens to chairs, labels and undecided proposals
 *     main_consequences  of a first constitution: how many lead the rest; otherwise 0
 *     alone      sentences: what members can do by hand
 *     tracks     [{track, categories, policy, voters, pass, unopposed, least, at_quorum, block,
 *                exact, words}]
 *     powers     [{powers, track, pass, block, exact, words}]; `track` is null for "by hand"
 *     detours    sentences
 *     warnings   sentences
 *     advice     sentences: the keys that a file with meetings lacks, compared with the templates
 *     flows      [{track, change, use, steps}]: `change` is added, changed or none, `use` has the
 *                sentences of words_track, and `steps` is the result of words_flow
 *     dangers    [{code, subjects, text, amend}], one for each code (dangers.c)
 *     remedies   [{what, group, track, power, needs, time_ms, longest_ms}]: `what` is elect,
 *                recover, remove or amend. It takes at most `time_ms` if `needs` members agree,
 *                and `longest_ms` by further calls, if the amending track finds an author and
 *                sponsors. Both presume no tie, and no other amendment that is waiting
 *     times      the remedies as sentences
 *
 * coalition.h defines the figures. A figure is null if no members can do it, and `least` also if
 * it is unknown. Without `exact`, fewer members than the other figures may be enough. */
struct answer planner_make(struct source *source, struct answer before, struct answer after,
                           const char *proposal) MUST_USE;

/* Likewise, as if the keys of `voters` were members who have joined, and `leaver` ("": nobody) had
 * left. */
struct answer planner_found(struct source *source, struct answer before, struct answer after,
                            struct answer voters, const char *leaver) MUST_USE;

/* Returns [{place, old, new}] for the groups, policies, tracks and steps that both files have: the
 * sentences that describe them, as far as these differ. Such sentences can leave out details.
 * For pages (words_have_names), the list has every difference, because they show nothing else. */
struct answer planner_rewordings(struct answer before, struct answer after) MUST_USE;

/* Returns what an amendment does, in the shape of the gateway's `plan`. `body` is that of the
 * effect constitution.apply. An undecided amendment is shown as it would change the file in force.
 * The answer is missing after a failure. */
struct answer planner_amendment(struct source *source, struct answer body, bool is_undecided)
    MUST_USE;

/* Likewise as a list of sentences for a ballot, or with the analysis if `is_whole`. */
struct answer planner_lines(struct source *source, struct answer body, bool is_whole) MUST_USE;

/* Returns a list with what these effects change in the version of the constitution that they amend.
 * It stays the same after the vote. It is empty for other effects, and missing after a failure. */
struct answer planner_changes(struct source *source, struct answer effects) MUST_USE;

/* Judges the file in force. Returns {dangers, warnings, times}, each a list of texts. The answer is
 * missing after a failure. */
struct answer planner_judge(struct source *source, struct answer file) MUST_USE;

/* Returns a text for each danger of a plan, which also says what to amend. */
struct answer planner_dangers(struct answer plan);

/* Likewise for those dangers and warnings that the file in force, `before`, does not have. Reads
 * all members. The answer is missing after a failure. */
struct answer planner_new_dangers(struct source *source, struct answer before, struct answer plan)
    MUST_USE;

/* Says by when a proposal with these effects must be accepted, so that a meeting that it calls has
 * its notice. Returns "" if it calls none, or if no step needs a notice. */
const char *planner_call_deadline(struct answer file, struct answer effects);

/* Returns the name of the track that has `may: [rules]`, or "". */
const char *planner_amending_track(struct answer file);

/* Returns a plan as a list of sentences: all changes, and then the shortened analysis. */
struct answer planner_summary(struct answer plan);

#endif
