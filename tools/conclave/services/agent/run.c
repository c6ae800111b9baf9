/* See run.h.
 *
 * The happy path is: create and lock the run's file -> start the guard -> start the command -> wait
 * for it -> end its process group -> kill the guard -> delete the file.
 *
 * The failure modes are:
 * - This process is killed. The guard, a shell in another process group, then reads the end of its
 *   pipe, and ends the command's group. Unlike a signal for the parent's death, this is portable
 *   and reaches grandchildren.
 * - A successor starts before the guard has finished, or the guard was killed too. The command and
 *   the guard have inherited the lock, so the successor finds the file locked, and waits until the
 *   lock is free or the group whose number is in the file is empty. It sends no signal: a daemon
 *   that has left the group can hold the lock for days, while the number is reused. */
#include "services/agent/run.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "services/notify/service.h"

#define GRACE_MS 5000u /* between SIGTERM and SIGKILL; the guard's script has it too */

/* The descriptors of the child processes, as in the scripts. */
#define PIPE_FD 3
#define LOCK_FD 4

/* Reads the command's process group from the pipe, and waits for the end of the pipe. Then ends the
 * group. */
static const char guard_script[] =
    "trap '' HUP INT TERM; read -r group || exit; read -r _\n"
    "kill -s TERM -- \"-$group\" 2>/dev/null || exit\n"
    "for _ in 1 2 3 4 5; do sleep 1; kill -s 0 -- \"-$group\" 2>/dev/null || exit; done\n"
    "kill -s KILL -- \"-$group\"";

/* The command's process reports its own number before it becomes the command, so there is no moment
 * at which it runs unguarded. The shell does not interpret the command's words. */
static const char start_script[] = "echo $$ >&4 && echo $$ >&3 && exec \"$@\" 3>&-";

/* Sends a signal to the command's process group, and waits up to GRACE_MS until the group is empty.
 * Returns whether it is. */
static bool signal_group(struct program *leader, int number)
{
    ASSERT(leader->id > 1);
    uint64_t end_ms = monotonic_now_ms() + GRACE_MS;
    (void)kill(-leader->id, number);
    for (unsigned round = 0; monotonic_now_ms() < end_ms; round++) {
        (void)program_has_ended(leader); /* a zombie would count as a member of the group */
        if (kill(-leader->id, 0) != 0) {
            return true;
        }
        program_pause(round);
    }
    return false;
}

/* Returns the process group in the run's file, or 0. */
static pid_t read_group(int fd)
{
    char text[16] = "";
    long number = pread(fd, text, sizeof text - 1, 0) > 0 ? strtol(text, NULL, 10) : 0;
    return number > 1 && number <= INT32_MAX ? (pid_t)number : 0;
}

pid_t run_find_orphans(const char *path)
{
    pid_t group = 0;
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return 0;
    }
    /* A locked file without a number belongs to a command that is just starting. */
    for (unsigned round = 0; flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK &&
                             (group = read_group(fd)) == 0 && !service_is_stopping();
         round++) {
        program_pause(round);
    }
    (void)close(fd);
    return group != 0 && kill(-group, 0) == 0 ? group : 0;
}

/* Moves a descriptor above those that a child gets, and closes it on exec. Returns it, or -1. */
static int move_up(int fd)
{
    int moved = fd < 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, (int)PROGRAM_FILES);
    int cause = errno;
    if (fd >= 0) {
        (void)close(fd);
    }
    errno = cause;
    return moved;
}

struct run_files {
    int lock;
    int pipe[2];
};

/* Returns the problem, or NULL. */
static const char *open_files(struct scope *scope, const char *path, struct run_files *files)
{
    (void)unlink(path); /* a daemon from an earlier run may still have the old file locked */
    files->lock = move_up(open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    if (files->lock < 0 || flock(files->lock, LOCK_EX | LOCK_NB) != 0) {
        return scope_format(scope, "%s: %s", path, strerror(errno));
    }
    if (pipe(files->pipe) == 0) {
        files->pipe[0] = move_up(files->pipe[0]);
        files->pipe[1] = move_up(files->pipe[1]);
    }
    return files->pipe[0] < 0 || files->pipe[1] < 0
               ? scope_format(scope, "no pipe can be made: %s", strerror(errno))
               : NULL;
}

static const char *start_guard(struct scope *scope, const struct run_files *files,
                               struct program *guard)
{
    const struct program_options options = {
        .words = (const char *const[]){"/bin/sh", "-c", guard_script, NULL},
        .variables = (const char *const[]){NULL},
        .files = {files->pipe[0], STDERR_FILENO, [LOCK_FD] = files->lock}};
    return program_start(scope, &options, guard);
}

static const char *start_command(struct scope *scope, const struct program_options *command,
                                 const struct run_files *files, struct program *program)
{
    static const char *const shell[] = {"/bin/sh", "-c", start_script, "conclave agent"};
    const size_t first = sizeof shell / sizeof shell[0];
    size_t count = 0;
    while (command->words[count] != NULL) {
        count++;
    }
    const char **words = scope_allocate(scope, first + count + 1, sizeof *words);
    if (words == NULL) {
        return "out of memory";
    }
    memcpy(words, shell, sizeof shell);
    memcpy(words + first, command->words, count * sizeof *words);
    struct program_options options = *command;
    options.words = words;
    options.files[STDOUT_FILENO] = STDERR_FILENO;
    options.files[PIPE_FD] = files->pipe[1];
    options.files[LOCK_FD] = files->lock;
    return program_start(scope, &options, program);
}

static struct run_result await(struct scope *scope, struct program *program, run_tick *tick,
                               void *context)
{
    struct run_result result = {.problem = NULL};
    for (unsigned round = 0; !program_has_ended(program); round++) {
        result.was_stopped = service_is_stopping();
        result.was_late = monotonic_now_ms() >= program->end_ms;
        if (result.was_stopped || result.was_late) {
            break;
        }
        program_pause(round);
        tick(context);
    }
    if (!signal_group(program, SIGTERM)) {
        (void)signal_group(program, SIGKILL);
    }
    program_kill(program);
    program->was_late = result.was_late;
    result.problem = result.was_stopped ? "`conclave agent` was stopped"
                                        : program_problem(scope, program);
    return result;
}

struct run_result run_command(struct scope *scope, const struct program_options *command,
                              const char *path, run_tick *tick, void *context)
{
    struct run_files files = {-1, {-1, -1}};
    struct program guard = {.id = 0};
    struct program program = {.id = 0};
    const char *problem = open_files(scope, path, &files);
    problem = problem != NULL ? problem : start_guard(scope, &files, &guard);
    problem = problem != NULL ? problem : start_command(scope, command, &files, &program);
    struct run_result result = {.problem = problem};
    if (problem == NULL) {
        result = await(scope, &program, tick, context);
    }
    if (guard.id != 0) {
        program_kill(&guard);
    }
    const int opened[] = {files.lock, files.pipe[0], files.pipe[1]};
    for (size_t i = 0; i < sizeof opened / sizeof opened[0]; i++) {
        if (opened[i] >= 0) {
            (void)close(opened[i]);
        }
    }
    (void)unlink(path);
    return result;
}
