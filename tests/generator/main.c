/* conclave-generate: plays seeded histories of all commands and queries, and checks each of them.
 * See history.h. */
#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/logger.h"
#include "generator/history.h"
#include "support/scratch.h"

#define JOBS_MAX 64u

static const char usage[] =
    "usage: conclave-generate [OPTION...]\n\n"
    "  --seed N      the first seed (default 1)\n"
    "  --seeds N     the number of histories (default 1)\n"
    "  --commands N  the commands of each history (default 1000)\n"
    "  --jobs N      histories that run at the same time (default 1)\n"
    "  --all-kinds   fail if a command is never accepted, or a query never answered\n"
    "  --all-limits  fail if a field never has one of its values at the limits,\n"
    "                or a kind of effect never runs\n"
    "  --bound       skip the seeds whose histories adopt no constitution\n"
    "  --keep-going  go on after a history with a fault\n"
    "  --verbose     print every command, reply, event and query\n\n"
    "The files of a history with a fault stay below TMPDIR.\n"
    "Exit status: 0 no fault, 1 a fault, 2 wrong use, 3 not all kinds or limits.\n";

struct run {
    uint64_t seed, seeds, commands, jobs;
    bool all_kinds, all_limits, bound, keep_going, verbose;
    uint64_t faults;
    struct counts sum;
    struct counts *counts; /* one for each job, shared with its process */
    struct job {
        pid_t pid; /* 0: free */
        uint64_t seed;
        char directory[SCRATCH_PATH_BYTES];
    } running[JOBS_MAX];
};

static bool parse_number(const char *text, uint64_t least, uint64_t most, uint64_t *number)
{
    char *end;
    errno = 0;
    *number = strtoull(text, &end, 10);
    return errno == 0 && end != text && *end == '\0' && *number >= least && *number <= most;
}

static bool parse_options(struct run *run, int argc, char **argv)
{
    static const struct option options[] = {
        {"seed", required_argument, NULL, 's'},     {"seeds", required_argument, NULL, 'n'},
        {"commands", required_argument, NULL, 'c'}, {"jobs", required_argument, NULL, 'j'},
        {"all-kinds", no_argument, NULL, 'a'},      {"all-limits", no_argument, NULL, 'l'},
        {"bound", no_argument, NULL, 'b'},          {"keep-going", no_argument, NULL, 'k'},
        {"verbose", no_argument, NULL, 'v'},        {NULL, 0, NULL, 0}};
    bool valid = true;
    for (int option; valid && (option = getopt_long(argc, argv, "", options, NULL)) != -1;) {
        run->all_kinds |= option == 'a';
        run->all_limits |= option == 'l';
        run->bound |= option == 'b';
        run->keep_going |= option == 'k';
        run->verbose |= option == 'v';
        valid = option == 's'   ? parse_number(optarg, 0, INT64_MAX, &run->seed)
                : option == 'n' ? parse_number(optarg, 1, UINT32_MAX, &run->seeds)
                : option == 'c' ? parse_number(optarg, 1, 100000, &run->commands)
                : option == 'j' ? parse_number(optarg, 1, JOBS_MAX, &run->jobs)
                                : option != '?';
    }
    return valid && optind == argc;
}

static void start_job(struct run *run, size_t place, uint64_t seed)
{
    struct job *job = &run->running[place];
    job->seed = seed;
    scratch_make(job->directory);
    run->counts[place] = (struct counts){0};
    (void)fflush(stdout);
    job->pid = fork();
    ASSERT(job->pid >= 0);
    if (job->pid == 0) {
        const struct history_options options = {.seed = seed,
                                                .commands = (uint32_t)run->commands,
                                                .verbose = run->verbose,
                                                .directory = job->directory};
        history_play(&options, &run->counts[place]);
        exit(0);
    }
}

/* Waits until a job ends, and returns its place. */
static size_t finish_job(struct run *run)
{
    int status;
    size_t place = 0;
    pid_t pid = wait(&status);
    ASSERT(pid > 0);
    while (run->running[place].pid != pid) {
        place++;
    }
    struct job *job = &run->running[place];
    job->pid = 0;
    counts_add(&run->sum, &run->counts[place]);
    if (status == 0) {
        scratch_remove(job->directory);
        return place;
    }
    run->faults++;
    printf("FAULT%s%s, files in %s: conclave-generate --seed %" PRIu64 " --commands %" PRIu64
           " --verbose\n",
           WIFSIGNALED(status) ? " by the signal " : "",
           WIFSIGNALED(status) ? strsignal(WTERMSIG(status)) : "", job->directory, job->seed,
           run->commands);
    return place;
}

static void play_all(struct run *run)
{
    size_t busy = 0;
    for (uint64_t i = 0, seed = run->seed; i < run->seeds; i++, seed++) {
        while (run->bound && !history_adopts(seed)) {
            seed++;
        }
        size_t place = busy < run->jobs ? busy++ : finish_job(run);
        if (run->faults > 0 && !run->keep_going) {
            busy--;
            break;
        }
        start_job(run, place, seed);
    }
    for (; busy > 0; busy--) {
        (void)finish_job(run);
    }
}

int main(int argc, char **argv)
{
    static struct run run = {.seed = 1, .seeds = 1, .commands = 1000, .jobs = 1};
    if (!parse_options(&run, argc, argv)) {
        (void)fputs(usage, stderr);
        return 2;
    }
    size_t bytes = run.jobs * sizeof *run.counts;
    /* cppcheck-suppress invalidFunctionArg ; -1 is right for anonymous memory */
    run.counts = mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    ASSERT(run.counts != MAP_FAILED && auth_init() == CONCLAVE_OK);
    logger_configure(LOGGER_WARN, LOGGER_LOGFMT, 0);
    ASSERT(unsetenv("CONCLAVE_CLUSTER") == 0); /* `conclave verify` would expect this cluster */
    counts_init();
    play_all(&run);
    bool complete = true;
    if (run.faults == 0 || run.keep_going) {
        counts_print(&run.sum);
        complete &= !run.all_kinds || counts_have_all_kinds(&run.sum);
        complete &= !run.all_limits || counts_have_all_limits(&run.sum);
    }
    if (run.faults > 0) {
        printf("histories with a fault: %" PRIu64 " of %" PRIu64 "\n", run.faults,
               run.faults + run.sum.histories);
        return 1;
    }
    return complete ? 0 : 3;
}
