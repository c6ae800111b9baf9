/* See seeded.h. */
#include "faults/seeded.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

struct seeded seeded;

__attribute__((constructor)) static void read_environment(void)
{
    static const char *const effects[] = {"error", "assertion", "full", "crash"};
    static char place[16], effect[16], text[64];
    const char *fault = getenv("CONCLAVE_FAULT");
    if (fault == NULL) {
        return;
    }
    int count = sscanf(fault, "%15[a-z],%15[a-z],%63s", place, effect, text);
    for (unsigned i = 0; count >= 2 && i < sizeof effects / sizeof effects[0]; i++) {
        if (strcmp(effect, effects[i]) == 0) {
            seeded = (struct seeded){.place = place, .effect = (enum seeded_effect)i, .text = text};
            return;
        }
    }
    fprintf(stderr, "CONCLAVE_FAULT=%s: expected PLACE,EFFECT,TEXT\n", fault);
    exit(2);
}

/* A failed assertion leaks memory by design (common/base/guard.h). The stack traces of zones end in
 * the MessagePack library, which has no frame pointers, so they cannot show the guard. */
__attribute__((visibility("default"))) const char *__lsan_default_suppressions(
    void);                                    // NOLINT(bugprone-reserved-identifier,cert-dcl*)
const char *__lsan_default_suppressions(void) // NOLINT(bugprone-reserved-identifier,cert-dcl*)
{
    return "leak:guard_run\nleak:msgpack_zone_new\n";
}

static bool is_hit(const char *place, struct slice subject, const struct kv *state)
{
    return seeded.place != NULL && strcmp(place, seeded.place) == 0 &&
           (seeded.text[0] == '\0' ||
            (subject.size > 0 &&
             memmem(subject.data, subject.size, seeded.text, strlen(seeded.text)) != NULL)) &&
           (seeded.afflicts == NULL || seeded.afflicts(state));
}

enum conclave_code seeded_fault(const char *place, struct slice subject,
                                struct kv_transaction *transaction, struct buffer *output)
{
    if (!is_hit(place, subject, transaction->kv)) {
        return CONCLAVE_OK;
    }
    if (transaction->write) { /* the fault leaves half of its work, which must be rolled back */
        enum conclave_code code = kv_put(transaction, slice_of_text("half"), slice_of_text("done"));
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    ASSERT(seeded.effect != SEEDED_ASSERTION);
    if (seeded.effect == SEEDED_CRASH) {
        (void)raise(SIGSEGV);
    }
    if (seeded.effect == SEEDED_FULL) {
        return buffer_reserve(output, output->limit + 1) == NULL ? CONCLAVE_OK : CONCLAVE_INTERNAL;
    }
    return CONCLAVE_CORRUPT;
}
