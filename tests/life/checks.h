/* The five expectations of members. No check reads the rules in the file: each judges by world.h,
 * and by the cluster's answers. findings.h lists what they can find. */
#ifndef TESTS_LIFE_CHECKS_H
#define TESTS_LIFE_CHECKS_H

#include "life/findings.h"
#include "life/world.h"

/* 1. What is announced takes effect (check_effects.c). */
void check_effects_of_count(struct matter *matter, const msgpack_object *tally);
void check_effects_of_enactment(const struct matter *matter);
void check_effects_of_failure(const struct matter *matter);
void check_effects_of_election(const struct matter *matter);
void check_effects_for_successors(void);

/* 2. Only an informed majority decides (check_majority.c). `counted` includes carried votes. */
void check_majority_of_count(struct matter *matter, struct sides counted,
                             const msgpack_object *roll);
void check_majority_of_enactment(const struct matter *matter);
void check_majority_can_read(struct matter *matter);
void check_majority_by_hand(member_set officer, bool has_changed_member);

/* 3. Nobody loses a vote, and the absent have no power (check_votes.c). */
void check_votes_of_roll(const struct matter *matter);
void check_votes_of_ballots(const struct matter *matter, member_set voters, member_set refused);
void check_votes_of_count(const struct matter *matter, const msgpack_object *tally,
                          const msgpack_object *roll);
void check_votes_of_act(const char *act, member_set senders, member_set accepted);
void check_votes_of_concern(const struct matter *matter);
void check_votes_of_late_review(const struct matter *matter);
void check_votes_of_rival(const struct matter *rival, bool is_withdrawn);
void check_votes_of_expulsion(const struct matter *matter);
void check_votes_by_hand(unsigned group, member_set holder);

/* 4. There is always a way forward (check_remedies.c). */
void check_remedies_at_founding(void);
void check_remedies_by_drills(struct answer plan);
void check_remedies_of_count(const struct matter *matter);
void check_remedies_all_end(void);

/* 5. The plan's figures are true (check_figures.c). */
void check_figures_by_drills(struct answer plan);

#endif
