/* Decides which mails a member gets, and when. A letter is a mail that waits in a mailbox:
 *
 *     id                for the Message-ID
 *     kind              "news", "digest", "invitation", "confirmation", "lost", "request" (to an
 *                       officer, for a recovery), "warning", "alarm", "restored", "report" or
 *                       "status"
 *     key               a second letter with this key is not added while this one waits
 *     since, at         when it was first due, and when its next attempt is
 *     attempts          how often the relay has deferred it
 *     is_sealed         its text was made, so it may have arrived and must not change
 *     items             of news and digests: [{kind, on, id, topic, is_straw}]. `topic` is one of
 *                       mailbox_choices. Besides the kinds of the to-do list, there are "result",
 *                       "receipt", "extended", "withdrawn" and those of events.c
 *     notice            the number of the latest notice in its text
 *     room              of a meeting's summary: {meeting, at}
 *     what, to, about   of warnings. One without `to` becomes a copy for each address when it
 *                       is due
 *     news              of an alarm: what its last attempt said (alarms.h)
 *     choice, next_day  of a report (reports.h), whose key is its period
 *
 * For a member who has chosen summaries, three marks of an item count. With `room`, it waits for
 * the summary of that meeting. With `is_outcome`, it shares a mail with the result that has caused
 * it. With `is_minor`, it waits for the digest.
 *
 * Each sort of news and each kind of warning is limited to some mails a day. So no member can flood
 * another, or use up the allowance of other mails. Further news goes into the digest. */
#ifndef MAILER_LETTERS_H
#define MAILER_LETTERS_H

#include "services/mailer/mailbox.h"

#define LETTERS_OUTCOMES                                                    \
    "outcomes" /* the key of the letter with results and their consequences \
                */

/* Adds a letter, and returns it. If one with this key waits already, returns that one. */
struct answer letter_add(struct mailer *mailer, struct scope *scope, struct mailbox *box,
                         const char *kind, const char *key, uint64_t at_ms);

/* Removes the letters whose `field` has this text. */
void letters_remove(struct mailer *mailer, struct mailbox *box, const char *field,
                    const char *text);

/* Returns when this mailer should send a letter, or DEADLINE_NEVER if it is not the one to do so
 * now. A letter that needs an invitation's link is sent by the host that has the link. */
uint64_t letter_due_ms(const struct mailer *mailer, struct answer fields, struct answer letter);

/* Returns whether a letter goes before news and digests. */
bool letter_is_urgent(struct answer letter);

/* Adds the warning `what` for all addresses of the member. `about` tells it from similar ones. */
void letters_warn(struct mailer *mailer, struct scope *scope, struct mailbox *box, const char *what,
                  const char *about);

/* Warns only `address` that an invitation now goes elsewhere. An officer could otherwise flood the
 * earlier addresses with corrections, and warnings have no link for unsubscribing. */
void letters_warn_invited(struct mailer *mailer, struct scope *scope, struct mailbox *box,
                          const char *address);

/* Replaces a warning without `to` by its copies. */
void letters_address_warning(struct mailer *mailer, struct mailbox *box, struct answer warning);

/* Adds the letters for the items that plan.h has planned. `notice` is the result of notices_told.
 */
void letters_of_todo(struct mailer *mailer, struct mailbox *box, struct answer items,
                     uint64_t notice);

/* Adds an officer's reminder of a poll. */
void letters_remind(struct mailer *mailer, struct scope *scope, struct mailbox *box,
                    const char *poll, bool is_straw);

/* Returns whether the member with this mailbox was reminded within a day. The reminder of a straw
 * poll does not count for a binding vote, or any member could block those. */
bool letters_have_reminded(struct answer fields, bool is_straw, uint64_t now_ms);

struct answer letters_make_item(struct scope *scope, const char *topic, const char *kind,
                                const char *on, const char *id);

/* Returns whether the member with this mailbox has chosen summaries. */
bool letters_want_summaries(const struct mailer *mailer, struct answer fields);

/* Puts an item into a mail of its own or into the digest, as the member has chosen. An item does
 * not wait for a digest that comes after its deadline `due_ms` (0: none). */
void letters_add_news(struct mailer *mailer, struct mailbox *box, struct answer item,
                      uint64_t due_ms);

/* Sets when the summaries of a meeting are sent. Must follow each event of that meeting. */
void letters_plan_summary(struct mailer *mailer, struct answer room);

/* Warns of a recovery or departure when its wait begins, halfway, and a day before its end. */
void letters_follow_wait(struct mailer *mailer, struct mailbox *box, struct answer event);

/* Adds a letter that tells the member's status if it has changed. */
void letters_check_status(struct mailer *mailer, struct scope *scope, struct mailbox *box);

/* Returns whether the letter, or the news in it, has been offered to the relay. */
bool letter_was_tried(struct answer letter);

/* Returns whether the letter is a warning to a former address, and has failed for 30 days. */
bool letter_outlived_address(struct answer fields, struct answer letter, uint64_t now_ms);

/* Bounds the queue while the relay fails. If a letter has failed for 30 days, moves its news into a
 * summary that is due within a day. Deletes such a warning or request only if 20 earlier ones like
 * it wait. Returns true if the letter is gone. */
bool letters_merge_old(struct mailer *mailer, struct mailbox *box, struct answer letter);

/* Moves a digest that waits to the time that the member's settings now give. */
void letters_move_digest(struct mailer *mailer, struct scope *scope, struct mailbox *box);

#endif
