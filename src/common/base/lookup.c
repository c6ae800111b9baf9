/* See lookup.h. */
#include "common/base/lookup.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "common/base/assert.h"
#include "common/base/clock.h"
#include "common/base/portable.h"

#define NAMES_MAX 32u /* limits both the remembered names and the threads */

/* A name that was looked up. `host` does not change while a thread runs for it. */
struct name {
    char host[LOOKUP_HOST_BYTES];
    uint64_t begun, ended; /* numbers of the last lookups that began and ended */
    uint64_t begun_ms;
    pid_t process; /* the process that has the thread, which a child of fork does not inherit */
    struct lookup_result result;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* guards the next two */
static struct name names[NAMES_MAX];
static uint64_t last_number;

static void fail(struct lookup_result *result, const char *why)
{
    result->count = 0;
    (void)snprintf(result->why, sizeof result->why, "%s", why);
}

/* Calls getaddrinfo, and returns its result. */
static int resolve(const char *host, int flags, struct lookup_result *result)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = flags};
    struct addrinfo *found;
    int rv = getaddrinfo(host, NULL, &hints, &found);
    if (rv != 0) {
        fail(result, rv == EAI_AGAIN ? LOOKUP_NO_ANSWER : gai_strerror(rv));
        return rv;
    }
    result->count = 0;
    for (const struct addrinfo *at = found; at != NULL && result->count < LOOKUP_ADDRESSES;
         at = at->ai_next) {
        ASSERT(at->ai_addrlen <= sizeof result->addresses[0]);
        memcpy(&result->addresses[result->count++], at->ai_addr, at->ai_addrlen);
    }
    freeaddrinfo(found);
    return 0;
}

static void *run(void *context)
{
    struct name *name = context;
    struct lookup_result result = {0};
    portable_name_thread("lookup");
    int rv = resolve(name->host, 0, &result);
    (void)pthread_mutex_lock(&lock);
    bool answered = rv == 0 || rv == EAI_NONAME || rv == EAI_NODATA;
    if (answered || name->result.count == 0) {
        name->result = result;
    }
    name->ended = name->begun;
    (void)pthread_mutex_unlock(&lock);
    return NULL;
}

/* Starts the thread with all signals blocked, so that it never runs the program's handlers. */
static bool start_thread(struct name *name)
{
    sigset_t all, before;
    pthread_t thread;
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_SETMASK, &all, &before);
    bool started = pthread_create(&thread, NULL, run, name) == 0;
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (started) {
        (void)pthread_detach(thread);
    }
    return started;
}

static bool is_running(const struct name *name)
{
    return name->ended < name->begun && name->process == getpid();
}

static struct name *find(const char *host)
{
    for (unsigned i = 0; i < NAMES_MAX; i++) {
        if (strcmp(names[i].host, host) == 0) {
            return &names[i];
        }
    }
    return NULL;
}

/* Replaces the name that was looked up longest ago. Returns NULL if all names have a thread. */
static struct name *add(const char *host)
{
    struct name *oldest = NULL;
    for (unsigned i = 0; i < NAMES_MAX; i++) {
        if (!is_running(&names[i]) && (oldest == NULL || names[i].begun < oldest->begun)) {
            oldest = &names[i];
        }
    }
    if (oldest != NULL) {
        *oldest = (struct name){0};
        (void)snprintf(oldest->host, sizeof oldest->host, "%s", host);
    }
    return oldest;
}

/* Returns the number of the lookup that runs for `host`, or 0 if none could be started. */
static uint64_t start(const char *host)
{
    struct name *name = find(host);
    name = name != NULL ? name : add(host);
    if (name == NULL) {
        return 0;
    }
    if (!is_running(name)) {
        if (!start_thread(name)) {
            return 0;
        }
        name->begun = ++last_number;
        name->begun_ms = monotonic_now_ms();
        name->process = getpid();
    }
    return name->begun;
}

void lookup_begin(struct lookup *lookup, const char *host, uint16_t port)
{
    ASSERT(lookup != NULL && host != NULL && host[0] != '\0' && strlen(host) < LOOKUP_HOST_BYTES);
    *lookup = (struct lookup){.port = port};
    (void)snprintf(lookup->host, sizeof lookup->host, "%s", host);
    struct lookup_result *result = &lookup->result;
    if (strcasecmp(host, "localhost") == 0) {
        result->addresses[result->count++].v4 =
            (struct sockaddr_in){.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
        result->addresses[result->count++].v6 =
            (struct sockaddr_in6){.sin6_family = AF_INET6, .sin6_addr = in6addr_loopback};
    } else if (resolve(host, AI_NUMERICHOST, result) != 0) {
        fail(result, "too many lookups are under way"); /* stands unless a lookup answers */
        (void)pthread_mutex_lock(&lock);
        lookup->number = start(host);
        (void)pthread_mutex_unlock(&lock);
    }
}

/* Takes the result of the lookup if it has ended, or the last addresses if it is slow. */
static void collect(struct lookup *lookup)
{
    const struct name *name = find(lookup->host);
    if (name == NULL) { /* other names have replaced it */
        lookup->number = 0;
        return;
    }
    bool slow = monotonic_now_ms() - name->begun_ms >= LOOKUP_PATIENCE_MS;
    if (name->ended >= lookup->number || (slow && name->result.count > 0)) {
        lookup->result = name->result;
        lookup->number = 0;
    }
}

bool lookup_ready(struct lookup *lookup)
{
    ASSERT(lookup != NULL);
    if (lookup->number != 0) {
        (void)pthread_mutex_lock(&lock);
        collect(lookup);
        (void)pthread_mutex_unlock(&lock);
    }
    for (unsigned i = 0; i < lookup->result.count; i++) {
        union lookup_address *address = &lookup->result.addresses[i];
        if (address->any.sa_family == AF_INET) {
            address->v4.sin_port = htons(lookup->port);
        } else {
            address->v6.sin6_port = htons(lookup->port);
        }
    }
    return lookup->number == 0;
}
