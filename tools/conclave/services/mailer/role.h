/* Decides which of an assembly's mailers is active, from what each says of itself. The function is
 * pure. There is no election: two mailers that cannot hear each other are both active, which may
 * repeat a mail, and their records are merged later (mirror.h).
 *
 * A mailer is ready if it has all records of the mailers that it hears, and they can call it. The
 * ready mailer with the lowest node id is active. It begins only after the former one has ended. */
#ifndef MAILER_ROLE_H
#define MAILER_ROLE_H

#include <stddef.h>
#include <stdint.h>

#define ROLE_SILENT_MS   6000u  /* a mailer that was silent for so long is not waited for */
#define ROLE_TAKEOVER_MS 20000u /* longer than the restart of a mailer or a node */

enum mailer_role {
    MAILER_IDLE,    /* the assembly has no mail */
    MAILER_BEHIND,  /* sends nothing, because its records may be old */
    MAILER_STANDBY, /* sends only the letters that need a link which it has */
    MAILER_ACTIVE
};

/* What is known of another host's mailer. Times are monotonic, and 0 is never. */
struct role_peer {
    uint64_t node;      /* 0: this entry is not in use */
    uint64_t heard_ms;  /* its last message */
    uint64_t ready_ms;  /* its last message that said it was ready */
    uint64_t called_ms; /* its last call */
    uint64_t tried_ms;  /* when the last call to it began that has ended */
    bool is_active;
    bool has_more; /* it has records for this mailer */
};

struct role {
    uint64_t node;
    uint64_t began_ms;   /* when this mailer started, or returned from an absence */
    uint64_t decided_ms; /* the last call of role_decide */
    uint64_t ready_ms;   /* when it was last ready */
    bool had_quorum, is_ready;
    enum mailer_role role;
};

/* Updates all fields but `node`, for a mailer that has the settings for mail. Call it at least once
 * a second. `has_quorum` says whether the cluster answers this mailer's queries. */
void role_decide(struct role *own, const struct role_peer *peers, size_t count, bool has_quorum,
                 uint64_t now_ms);

#endif
