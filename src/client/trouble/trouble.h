/* Finds what an operator must mend: dead hosts and trustees, polls that have lost their trustees,
 * failed backups, filling disks, certificates that are not renewed, stuck mail, a join token that
 * has ended, log time that is ahead, and backups that nobody could restore. It needs no quorum.
 *
 *     struct answer health = trouble_fetch(scope, client, options, 3000);
 *     answer_foreach (trouble, trouble_list(health), "") {
 *         puts(trouble_words(trouble));
 *     }
 *
 * `health` is the object of cluster_json.h with the fields `trustees`, `polls`, `tokens` and
 * `lacks_code`. A trouble is an object of texts: `key`, which stays the same while it lasts,
 * `kind`, and the values of its sentence, such as `node`, `host`, `trustee` and `detail`. The
 * details come from other machines, so escape them.
 */
#ifndef TROUBLE_TROUBLE_H
#define TROUBLE_TROUBLE_H

#include "client/view/cluster_view.h"

/* How long a trouble must last until somebody is told: longer than a reboot. */
#define TROUBLE_PATIENCE_MS 300000u

/* The method with which a member asks a gateway for `health`. Nodes do not have it. */
#define TROUBLE_GATEWAY_METHOD "cluster.health"

/* --- Asking the nodes: fetch.c --- */

/* Asks all nodes, within `timeout_ms`. `options` are those of `client`. The answer is missing only
 * if memory runs out. */
struct answer trouble_fetch(struct scope *scope, struct conclave_client *client,
                            const struct conclave_options *options, uint64_t timeout_ms);

/* Does the same for a view whose nodes have been asked already. */
struct answer trouble_health(struct scope *scope, struct cluster_view *view);

/* --- Judging: trouble.c. These functions are pure. --- */

/* Returns the present troubles as an array, the worst first. A missing `health` has none. */
struct answer trouble_list(struct answer health);

/* Follows the troubles over time. Call it every few seconds. Returns {begun, ended}, two arrays of
 * troubles that somebody should be told of now.
 *
 * A trouble has begun when it has lasted for `patience_ms`. It has ended when it is known to have
 * been absent for a fifth of that time. `alarms` is the memory between calls: a JSON object, at
 * first empty, which may be stored and copied to another host. `now_ms` is wall time. */
struct answer trouble_follow(json_t *alarms, struct answer health, uint64_t now_ms,
                             uint64_t patience_ms);

/* Returns "running", "silent" or "unknown" for the trustee with this id. */
const char *trouble_trustee_state(struct answer health, const char *id);

/* Returns whether an item of trustee.list was a host's trustee, and no present host has it. */
bool trouble_trustee_is_former(struct answer trustee);

/* Returns what the raise of the state machine version waits for, in the form of troubles. They are
 * in trouble_list only when the cluster has been behind for a day. */
struct answer trouble_raise_waits(struct answer health);

/* Returns whether the member of an answer to `member.get` holds the power `nodes`. */
bool trouble_concerns(struct answer member);

/* --- Wording, in the language of the trouble's scope: words.c --- */

/* Returns sentences that say what is wrong, where, and what to do. */
const char *trouble_words(struct answer trouble);

/* Like trouble_list, and adds those sentences to each trouble as `text`. */
struct answer trouble_list_worded(struct answer health);

/* Returns only what is wrong, as for the subject of a mail. It lacks the detail. */
const char *trouble_title(struct answer trouble);

#endif
