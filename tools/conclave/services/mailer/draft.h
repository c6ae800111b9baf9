/* A mail that is being written. Only compose.c and its parts include this. */
#ifndef MAILER_DRAFT_H
#define MAILER_DRAFT_H

#include "services/mailer/mailbox.h"

struct draft {
    struct mailer *mailer;
    struct scope *scope;
    struct answer fields, letter;
    struct answer member;   /* the answer of member.get */
    struct answer todo;     /* the member's list, once it was needed */
    struct answer restored; /* that field of cluster.get */
    const char *group;      /* the cluster's name */
    const char *privacy;    /* the address of its privacy notice, or "" */
    uint64_t now_ms;
    bool has_texts; /* the group lets mails carry the texts of members */
    size_t quoted_bytes;
    bool has_failed; /* a query was not answered */
    struct mime_mail *mail;
    struct builder text; /* stays empty if there is nothing to say */
    const char *token;   /* for unsubscribing; "": the mail is a warning */
};

/* Returns the answer to the last query, and records if the cluster did not give one. */
static inline struct answer checked(struct draft *draft, struct answer answer)
{
    if (answer.json == NULL && !mailer_found_nothing(draft->mailer)) {
        draft->has_failed = true;
    }
    return answer;
}

#define ask(draft_, ...) checked(draft_, mailer_ask((draft_)->mailer, (draft_)->scope, __VA_ARGS__))

static inline const char *safe(struct answer answer, const char *path)
{
    return scope_safe(answer.scope, answer_text(answer, path));
}

/* Adds a paragraph. Links stand on lines of their own, where mail programs find their ends. */
static inline void say(struct draft *draft, const char *text, const char *page)
{
    builder_format(&draft->text, "%s\n", text);
    if (page != NULL) {
        builder_format(&draft->text, "%s%s\n", draft->mailer->site, page);
    }
    builder_add(&draft->text, "\n");
}

/* Returns whether this mail may have a further text of a proposal or a comment. */
bool draft_may_quote(const struct draft *draft);

/* Appends such a text to a paragraph. Each line begins with ">", so that the text cannot imitate
 * the lines that the mailer writes. */
void draft_quote(struct draft *draft, struct builder *paragraph, const char *text);

/* These add an item of a letter if it is still of interest. They return the subject of a mail with
 * only this item, or NULL. `listed` is the item as the to-do list has it now. */
const char *compose_meeting(struct draft *draft, struct answer item, struct answer listed);
const char *compose_event(struct draft *draft, struct answer item);
const char *compose_vote(struct draft *draft, struct answer listed, bool is_reminder);
const char *compose_result(struct draft *draft, struct answer item);
const char *compose_receipt(struct draft *draft, struct answer item);

/* Returns whether the mail with a vote's result has already told this member what the notice says:
 * that a proposal has passed and taken effect. */
bool compose_result_has_told(struct draft *draft, struct answer notice);

/* Tells the roll of a later deadline, and those who have voted of an option that was withdrawn. */
const char *compose_change(struct draft *draft, struct answer item);

/* Tells the member's status if it has changed. */
void compose_status(struct draft *draft);

#endif
