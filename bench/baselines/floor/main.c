/* Starts the processes of conclave-floor, which floor.h describes. `bench/run compare` runs it. */
#include "floor.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define SECONDS_MAX 3600

/* Returns 0 unless the text is a number from 1 to `max`. */
static unsigned parse_number(const char *text, unsigned max)
{
    char *end;
    unsigned long number = strtoul(text, &end, 10);
    return *end == '\0' && number <= max ? (unsigned)number : 0;
}

static bool parse(struct settings *settings, int argc, char **argv)
{
    if (argc != 5) {
        return false;
    }
    settings->clients = parse_number(argv[1], CLIENTS_MAX);
    settings->connections = settings->clients < CONNECTIONS_MAX ? settings->clients
                                                                : CONNECTIONS_MAX;
    settings->seconds = parse_number(argv[2], SECONDS_MAX);
    settings->followers_check = strcmp(argv[3], "every_node") == 0;
    settings->directory = argv[4];
    return settings->clients > 0 && settings->seconds > 0 &&
           (settings->followers_check || strcmp(argv[3], "receiver") == 0);
}

/* Returns true in a new process, which ends at the latest with this one. */
static bool is_new_process(void)
{
    pid_t pid = fork();
    if (pid < 0 || (pid == 0 && prctl(PR_SET_PDEATHSIG, SIGKILL) != 0)) {
        fail("fork");
    }
    return pid == 0;
}

int main(int argc, char **argv)
{
    static struct settings settings;
    if (!parse(&settings, argc, argv)) {
        (void)fputs("usage: conclave-floor CLIENTS SECONDS every_node|receiver EMPTY_DIRECTORY\n",
                    stderr);
        return 2;
    }
    if (sodium_init() < 0 || crypto_sign_keypair(settings.public_key, settings.secret_key) != 0) {
        fail("libsodium");
    }
    int followers[FOLLOWERS];
    for (unsigned i = 0; i < FOLLOWERS; i++) {
        followers[i] = wire_listen();
        if (is_new_process()) {
            follower_run(&settings, 1 + i, followers[i]);
            _exit(0);
        }
    }
    int leader = wire_listen();
    if (is_new_process()) {
        leader_run(&settings, leader, followers);
        _exit(0);
    }
    clients_run(&settings, leader);

    int status;
    bool good = true;
    while (wait(&status) > 0) {
        good = good && status == 0;
    }
    return good ? 0 : 1;
}
