/* The steps of `conclave invite`, which `conclave constitution found` takes too. The functions
 * return 0 or the exit status. */
#ifndef CONCLAVE_INVITE_H
#define CONCLAVE_INVITE_H

#include "commands/people/link.h"

struct inviting {
    struct cli *cli;
    struct answer rows; /* as for invite_list_read */
    struct link_form form;
    struct answer people;  /* those who get a link */
    struct answer weights; /* for weights_change */
    size_t newcomers;      /* how many of them member.invite takes; historic members follow */
    uint64_t until_ms;     /* 0: the cluster's default */
    json_t *warnings;      /* the caller releases them */
    bool has_mailer;       /* false once it has failed */
    size_t invited;
};

/* Reads the options and the list. The caller has set `cli`, and perhaps `rows`. */
int invite_prepare(struct inviting *inviting) MUST_USE;

/* Finds what invite_all would fail for, and changes nothing. */
int invite_check(const struct inviting *inviting) MUST_USE;

/* Changes the weights of members, invites the people, and mails, saves or prints their links. */
int invite_all(struct inviting *inviting) MUST_USE;

#endif
