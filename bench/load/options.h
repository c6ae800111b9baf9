/* Options of the load generator. options.c has the help text. */
#ifndef BENCH_OPTIONS_H
#define BENCH_OPTIONS_H

#include <stdint.h>

#define OPTIONS_ENDPOINTS 7u
#define OPTIONS_COUNTS    16u /* values of --connections */

enum options_mode {
    MODE_BALLOTS,
    MODE_READS,
    MODE_MIXED
};

enum options_target {
    TARGET_LEADER,
    TARGET_FOLLOWERS,
    TARGET_ALL
};

struct options {
    enum options_mode mode;
    enum options_target target;
    char endpoint_text[512];
    const char *endpoints[OPTIONS_ENDPOINTS];
    unsigned endpoint_count;
    long pids[OPTIONS_ENDPOINTS]; /* process ids of the nodes, in the order of the endpoints */
    unsigned pid_count;
    const char *gateway;         /* the URL to which the ballots are posted; NULL: to the nodes */
    const char *gateway_ca_path; /* NULL: none */
    unsigned gateway_pid;        /* 0: unknown */
    const char *key_path;
    const char *ca_path;   /* NULL: no TLS */
    const char *json_path; /* NULL: none */
    unsigned connections[OPTIONS_COUNTS];
    unsigned connection_count;
    unsigned pipeline;
    unsigned questions;
    unsigned options;      /* options of each question, which the ballots rank; 0: yes or no */
    unsigned seats;        /* of each question with options */
    const char *policy;    /* NULL: simple-majority, or ranked for questions with options */
    const char *hidden;    /* "sealed", "secret" or "no": measure such a poll (hidden.h); or NULL */
    unsigned cast_seconds; /* over which its ballots are spread; 0: as fast as possible */
    unsigned polls;
    unsigned reads_percent; /* share of reads in mixed requests */
    unsigned rate;          /* requests per second of an open loop; 0: a closed loop */
    unsigned voters;
    unsigned requests; /* 0: enough for the measured time */
    unsigned threads;
    unsigned repeat;
    unsigned warm_ms;
    unsigned measure_ms;
};

/* Parses the options. Returns false after printing an error. Sets `help` if the help was requested
 * and printed. */
bool options_parse(struct options *options, int argc, char **argv, bool *help);

#endif
