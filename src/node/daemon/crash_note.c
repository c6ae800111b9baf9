/* See crash_note.h. */
#include "node/daemon/crash_note.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/logger.h"
#include "node/daemon/data_dir.h"

/* SIGBUS is left out, because it means that the disk of a mapped file has failed. */
static const int crash_signals[] = {SIGSEGV, SIGABRT, SIGFPE, SIGILL};
#define SIGNAL_COUNT (sizeof crash_signals / sizeof crash_signals[0])

/* The content of the file. Only the same program reads it, so the layout may change. */
struct note {
    uint64_t program[3]; /* size and modification time of the program file */
    struct replica_crash last;
};

static struct {
    bool installed;
    char path[DATA_DIR_PATH_BYTES + 16];
    struct note note;
    struct sigaction before[SIGNAL_COUNT];
    uint8_t stack[64u * 1024u]; /* for the handler, because the crash may be a stack overflow */
} crash;

/* Writes the note, and lets the signal end the process as it would have. If the note cannot be
 * written, the node crashes again at its next start. */
static void on_crash(int number)
{
    struct replica_crash *last = &crash.note.last;
    const uint64_t entry_before = last->place.entry;
    if (replica_applying(&last->place)) {
        last->again = last->place.entry == entry_before;
        int file = open(crash.path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
        if (file >= 0) {
            if (write(file, &crash.note, sizeof crash.note) > 0) {
                (void)fsync(file);
            }
            (void)close(file);
        }
    }
    for (size_t i = 0; i < SIGNAL_COUNT; i++) {
        (void)sigaction(crash_signals[i], &crash.before[i], NULL);
    }
    (void)raise(number);
}

static void install(void)
{
    const stack_t stack = {.ss_sp = crash.stack, .ss_size = sizeof crash.stack};
    const struct sigaction action = {.sa_handler = on_crash, .sa_flags = SA_ONSTACK};
    int rv = sigaltstack(&stack, NULL);
    ASSERT(rv == 0);
    for (size_t i = 0; i < SIGNAL_COUNT; i++) {
        rv = sigaction(crash_signals[i], &action, &crash.before[i]);
        ASSERT(rv == 0);
    }
    crash.installed = true;
}

struct replica_crash crash_note_open(const char *data_dir)
{
    const struct replica_crash none = {.again = false};
    struct stat program;
    struct note note;
    if (stat("/proc/self/exe", &program) != 0) {
        LOG_WARN("cannot identify this program: after a crash it will not start halted",
                 FIELD_TEXT("reason", strerror(errno)));
        return none;
    }
    crash.note.program[0] = (uint64_t)program.st_size;
    crash.note.program[1] = (uint64_t)program.st_mtim.tv_sec;
    crash.note.program[2] = (uint64_t)program.st_mtim.tv_nsec;
    (void)snprintf(crash.path, sizeof crash.path, "%s/CRASHED", data_dir);
    if (!crash.installed) {
        install();
    }
    int file = open(crash.path, O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return none;
    }
    bool ours = read(file, &note, sizeof note) == (ssize_t)sizeof note &&
                memcmp(note.program, crash.note.program, sizeof note.program) == 0 &&
                note.last.place.part.kind <= PART_INTERNAL;
    (void)close(file);
    crash.note.last = ours ? note.last : none;
    return crash.note.last;
}
