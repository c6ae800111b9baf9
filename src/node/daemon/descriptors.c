/* See the header. */
#include "node/daemon/descriptors.h"

#include <conclave/limits.h>
#include <errno.h>
#include <string.h>
#include <sys/resource.h>

#include "common/base/assert.h"
#include "common/base/logger.h"
#include "node/daemon/clients.h"
#include "node/monitoring/http.h"

/* Descriptors for both stores, the journal, the log file, event loops (about 40), recovery,
 * archives and a scrub. */
#define FILES_RESERVE 96u
/* Descriptors for a connection to and one from each peer, and for their replacements. */
#define PEERS_RESERVE (4u * LIMIT_NODES)
#define RESERVE       (FILES_RESERVE + PEERS_RESERVE + MONITORING_CONNECTIONS)
#define LISTENERS     2u
#define CLIENTS_MIN   16u

/* Descriptors needed if every kind of connection is at its limit. */
#define WANTED (RESERVE + LISTENERS * LIMIT_HALF_OPEN + CLIENTS_TURNED_AWAY + LIMIT_CONNECTIONS)

static uint32_t at_most(uint64_t value, uint32_t most)
{
    return value < most ? (uint32_t)value : most;
}

void descriptors_share(uint64_t allowed, struct descriptors *shares)
{
    ASSERT(shares != NULL);
    *shares = (struct descriptors){
        .allowed = allowed,
        .turned_away = at_most(allowed / 16, CLIENTS_TURNED_AWAY),
        .half_open = at_most(allowed / 16, LIMIT_HALF_OPEN),
    };
    uint64_t taken = RESERVE + LISTENERS * shares->half_open + shares->turned_away;
    shares->clients = at_most(allowed > taken ? allowed - taken : 0, LIMIT_CONNECTIONS);
    if (shares->clients < CLIENTS_MIN) {
        shares->clients = CLIENTS_MIN;
    }
}

void descriptors_open(struct descriptors *shares)
{
    struct rlimit limit;
    int rv = getrlimit(RLIMIT_NOFILE, &limit);
    ASSERT(rv == 0);
    if (limit.rlim_cur < WANTED) {
        struct rlimit raised = limit;
        raised.rlim_cur = limit.rlim_max < WANTED ? limit.rlim_max : WANTED;
        if (setrlimit(RLIMIT_NOFILE, &raised) == 0) {
            limit = raised;
        } else {
            LOG_WARN("cannot raise the limit of open files", FIELD_TEXT("error", strerror(errno)));
        }
    }
    descriptors_share(limit.rlim_cur, shares);
    if (shares->clients < LIMIT_CONNECTIONS) {
        LOG_WARN("the process may open few files: it serves fewer clients at once",
                 FIELD_U64("allowed", shares->allowed), FIELD_U64("wanted", WANTED),
                 FIELD_U64("clients", shares->clients));
    }
}
