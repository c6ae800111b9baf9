/* See program.h. The input is in a file without a name, so that a program that does not read it can
 * neither block this one nor end it by SIGPIPE. */
#include "shell/frame/program.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/portable.h"

/* Returns a file with these contents, opened at its beginning, or -1 with errno. */
static int make_input(struct slice input)
{
    int fd = portable_open_anonymous();
    size_t written = 0;
    while (fd >= 0 && written < input.size) {
        ssize_t size = write(fd, input.data + written, input.size - written);
        if (size < 0 && errno != EINTR) {
            int cause = errno;
            (void)close(fd);
            errno = cause;
            return -1;
        }
        written += size < 0 ? 0 : (size_t)size;
    }
    if (fd >= 0) {
        (void)lseek(fd, 0, SEEK_SET);
    }
    return fd;
}

/* Returns whether one of the variables has the name of `variable`, which is NAME=value. */
static bool has_name(const char *const *variables, const char *variable)
{
    size_t size = strcspn(variable, "=") + 1;
    while (*variables != NULL && strncmp(*variables, variable, size) != 0) {
        variables++;
    }
    return *variables != NULL;
}

/* Returns the additional variables, and those of this process that have other names. No name may
 * occur twice, because a shell would use its last value, and getenv its first. */
static const char **join_variables(struct scope *scope, const char *const *variables)
{
    size_t count = 0;
    size_t used = 0;
    while (environ[count] != NULL) {
        count++;
    }
    while (variables[used] != NULL) {
        used++;
    }
    const char **joined = scope_allocate(scope, count + used + 1, sizeof *joined);
    if (joined == NULL) {
        return NULL;
    }
    memcpy(joined, variables, used * sizeof *joined);
    for (size_t i = 0; i < count; i++) {
        if (!has_name(variables, environ[i])) {
            joined[used++] = environ[i];
        }
    }
    return joined;
}

/* Starts the program with the default handling of signals. In the background, it gets a process
 * group of its own, so that Ctrl-C does not end it. Returns 0 or an errno. */
static int start(const char *const *words, const char *const *variables,
                 const int files[PROGRAM_FILES], bool is_background, pid_t *child)
{
    posix_spawnattr_t attributes;
    posix_spawn_file_actions_t actions;
    sigset_t handled;
    sigset_t none;
    (void)sigemptyset(&none);
    (void)sigemptyset(&handled);
    (void)sigaddset(&handled, SIGINT);
    (void)sigaddset(&handled, SIGTERM);
    int cause = posix_spawnattr_init(&attributes);
    if (cause != 0) {
        return cause;
    }
    cause = posix_spawn_file_actions_init(&actions);
    if (cause == 0) {
        (void)posix_spawnattr_setsigdefault(&attributes, &handled);
        (void)posix_spawnattr_setsigmask(&attributes, &none);
        (void)posix_spawnattr_setpgroup(&attributes, 0);
        int group = is_background ? POSIX_SPAWN_SETPGROUP : 0;
        (void)posix_spawnattr_setflags(
            &attributes, (short)(POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK | group));
        cause = posix_spawn_file_actions_adddup2(&actions, files[0], STDIN_FILENO);
        for (int i = 1; i < (int)PROGRAM_FILES && cause == 0; i++) {
            cause = files[i] > 0 ? posix_spawn_file_actions_adddup2(&actions, files[i], i) : 0;
        }
        if (cause == 0) {
            cause = posix_spawnp(child, words[0], &actions, &attributes, (char **)(uintptr_t)words,
                                 (char **)(uintptr_t)variables);
        }
        (void)posix_spawn_file_actions_destroy(&actions);
    }
    (void)posix_spawnattr_destroy(&attributes);
    return cause;
}

/* Returns why a program failed, or NULL. `cause` is the errno of its start, and `status` comes from
 * waitpid. */
static const char *explain(struct scope *scope, const char *program, int cause, int status)
{
    if (cause != 0) {
        return scope_format(scope, "%.200s cannot be run: %s", program, strerror(cause));
    }
    if (WIFSIGNALED(status)) {
        return scope_format(scope, "signal %d ended it", WTERMSIG(status));
    }
    return WEXITSTATUS(status) == 0
               ? NULL
               : scope_format(scope, "it ended with exit status %d%s", WEXITSTATUS(status),
                              WEXITSTATUS(status) == 127 ? ", as if a program was not found" : "");
}

const char *program_start(struct scope *scope, const struct program_options *options,
                          struct program *program)
{
    ASSERT(options->words != NULL && options->words[0] != NULL && options->variables != NULL);
    int files[PROGRAM_FILES];
    pid_t child = 0;
    bool has_input = options->files[0] <= 0;
    memcpy(files, options->files, sizeof files);
    files[0] = has_input ? make_input(options->input) : files[0];
    int cause = files[0] < 0 ? errno : 0;
    if (cause == 0) {
        const char **joined = join_variables(scope, options->variables);
        cause = joined == NULL
                    ? ENOMEM
                    : start(options->words, joined, files, !options->is_foreground, &child);
    }
    if (has_input && files[0] >= 0) {
        (void)close(files[0]);
    }
    *program = (struct program){.id = cause == 0 ? child : 0,
                                .timeout_ms = options->timeout_ms,
                                .end_ms = monotonic_now_ms() + options->timeout_ms};
    return explain(scope, options->words[0], cause, 0);
}

bool program_has_ended(struct program *program)
{
    ASSERT(program->id > 0);
    program->has_ended = program->has_ended || waitpid(program->id, &program->status, WNOHANG) != 0;
    return program->has_ended;
}

void program_kill(struct program *program)
{
    if (!program_has_ended(program)) {
        (void)kill(-program->id, SIGKILL);
        (void)kill(program->id, SIGKILL); /* it may have left its group */
        while (waitpid(program->id, &program->status, 0) < 0 && errno == EINTR) {
        }
        program->has_ended = true;
    }
}

bool program_enforce_timeout(struct program *program)
{
    if (!program_has_ended(program) && monotonic_now_ms() >= program->end_ms) {
        program->was_late = true;
        program_kill(program);
    }
    return program->has_ended;
}

void program_pause(unsigned round)
{
    (void)poll(NULL, 0, round < 100 ? (int)round + 1 : 100);
}

void program_wait(struct program *program)
{
    for (unsigned round = 0; !program_enforce_timeout(program); round++) {
        program_pause(round);
    }
}

const char *program_problem(struct scope *scope, const struct program *program)
{
    ASSERT(program->has_ended);
    return program->was_late ? scope_format(scope, "it did not end within %s",
                                            scope_duration(scope, program->timeout_ms))
                             : explain(scope, "", 0, program->status);
}

const char *program_take_output(struct scope *scope, int fd)
{
    if (fd < 0) {
        return "";
    }
    off_t size = lseek(fd, 0, SEEK_END);
    char *text = size < 0 ? NULL : scope_allocate(scope, (size_t)size + 1, 1);
    bool is_read = text != NULL && pread(fd, text, (size_t)size, 0) == size;
    (void)close(fd);
    return is_read ? text : "";
}

const char *program_ask(struct scope *scope, const char *const *words, struct slice input,
                        const char **output)
{
    ASSERT(words != NULL && words[0] != NULL && output != NULL);
    pid_t child = 0;
    int status = 0;
    int input_fd = make_input(input);
    int output_fd = input_fd < 0 ? -1 : portable_open_anonymous();
    const int files[PROGRAM_FILES] = {input_fd, output_fd};
    int cause = output_fd < 0 ? errno
                              : start(words, (const char *const *)environ, files, false, &child);
    while (cause == 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    *output = program_take_output(scope, output_fd);
    if (input_fd >= 0) {
        (void)close(input_fd);
    }
    return explain(scope, words[0], cause, status);
}
