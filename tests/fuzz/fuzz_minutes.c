/* Fuzzes the reader of minutes kept by hand (tools/conclave/minutes*.c). Accepted minutes must have
 * valid, unique ids and answers that can be counted. Everything else must be reported as a problem
 * with a text.
 *
 * fuzz: -max_len=900 -entropic=0
 */
#include "tools/conclave/import/minutes/minutes.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/codec/envelope.h"
#include "fuzz/harness.h"

#define FILES 5u

static const char *const names[FILES] = {"proposals.json", "votes/a.json", "votes/b.json",
                                         "voting_chain.json", "results.json"};
static struct fuzz_file files[FILES];
static char path[sizeof "/dev/shm/conclave-fuzz-XXXXXX"];

static void name_of(char full[128], const char *name)
{
    int size = snprintf(full, 128, "%s/%s", path, name);
    ASSERT(size > 0 && size < 128);
}

static void clean_up(void)
{
    char full[128];
    for (unsigned i = 0; i < FILES; i++) {
        name_of(full, names[i]);
        (void)unlink(full);
    }
    name_of(full, "votes");
    (void)rmdir(full);
    (void)rmdir(path);
}

/* Makes a directory in memory if a file system for that exists: each run looks up nine names. */
void fuzz_open(void)
{
    char full[128];
    ASSERT(auth_init() == CONCLAVE_OK);
    bool memory = access("/dev/shm", W_OK | X_OK) == 0;
    (void)snprintf(path, sizeof path, "%s/conclave-fuzz-XXXXXX", memory ? "/dev/shm" : "/tmp");
    ASSERT(mkdtemp(path) != NULL);
    name_of(full, "votes");
    ASSERT(mkdir(full, 0700) == 0);
    for (unsigned i = 0; i < FILES; i++) {
        name_of(full, names[i]);
        files[i].descriptor = open(full, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        ASSERT(files[i].descriptor >= 0);
        fuzz_file_begin(&files[i]);
    }
    ASSERT(atexit(clean_up) == 0);
}

static void look_at_ballot(const struct minutes *minutes, const struct minutes_ballot *ballot)
{
    ASSERT(envelope_id_valid(slice_of_text(ballot->voter)));
    ASSERT(ballot->answer_count > 0 && ballot->answer_count <= minutes->question_count);
    for (uint32_t i = 0; i < ballot->answer_count; i++) {
        const struct minutes_answer *answer = &ballot->answers[i];
        ASSERT(answer->question < minutes->question_count && answer->choice != MINUTES_UNREAD);
        ASSERT((answer->choice == MINUTES_SCORED) ==
               (answer->score >= MINUTES_SCORE_MIN && answer->score <= MINUTES_SCORE_MAX));
        ASSERT(i == 0 || answer->question != ballot->answers[0].question);
    }
}

static void look_at(const struct minutes *minutes)
{
    for (uint32_t i = 0; i < minutes->question_count; i++) {
        const struct minutes_question *question = &minutes->questions[i];
        const char *status;
        ASSERT(envelope_id_valid(slice_of_text(question->id)));
        ASSERT(minutes_question_at(minutes, question->id) == (int)i);
        ASSERT(question->pass.numerator <= question->pass.denominator);
        (void)minutes_published(minutes, i, &status);
        ASSERT(status != NULL);
    }
    for (size_t j = 0; j < minutes->ballot_count; j++) {
        look_at_ballot(minutes, &minutes->ballots[j]);
        ASSERT(j == 0 || strcmp(minutes->ballots[0].voter, minutes->ballots[j].voter) != 0);
    }
    size_t i;
    json_t *item;
    json_array_foreach(minutes->problems, i, item)
    {
        ASSERT(json_string_length(json_object_get(item, "text")) > 0);
    }
    ASSERT(minutes->unread == json_array_size(minutes->problems));
    json_decref(minutes_published_elsewhere(minutes));
}

/* Input: the files, separated by zero bytes. */
void fuzz_run(struct slice input)
{
    for (unsigned i = 0; i < FILES; i++) {
        const uint8_t *end = input.size == 0 ? NULL : memchr(input.data, 0, input.size);
        size_t size = end == NULL ? input.size : (size_t)(end - input.data);
        fuzz_file_write(&files[i], fuzz_take_bytes(&input, size));
        (void)fuzz_take(&input);
    }
    struct minutes minutes;
    enum conclave_code code = minutes_open(&minutes, path, NULL, NULL, 0);
    ASSERT(code == CONCLAVE_OK || code == CONCLAVE_BAD_REQUEST);
    ASSERT(code == CONCLAVE_OK || json_array_size(minutes.problems) > 0);
    look_at(&minutes);
    minutes_close(&minutes);
}

void fuzz_seeds(void)
{
    static const char scores[] =
        "[{\"id\":\"p1\",\"title\":\"T\",\"category\":\"c\"}]\0"
        "{\"model\":\"a\",\"timestamp\":\"t\",\"weights\":[{\"proposal_id\":\"p1\",\"weight\":7,"
        "\"comment\":\"x\",\"veto\":true}]}\0"
        "{\"model\":\"b\",\"weights\":[]}\0"
        "[{\"index\":0,\"timestamp\":\"t\",\"previous_hash\":null,\"type\":\"vote\",\"model\":"
        "\"a\","
        "\"vote_file\":\"a.json\",\"vote_file_hash\":\"00\",\"hash\":\"00\"}]\0"
        "{\"approved\":[{\"id\":\"p1\",\"score\":70}]}";
    static const char answers[] =
        "{\"proposals\":[{\"id\":\"p1\",\"threshold\":\"60%\"}]}\0"
        "{\"model_id\":\"a\",\"proposals\":[{\"proposal_id\":\"p1\",\"vote\":\"SUPPORT\"}]}\0"
        "{\"model_id\":\"b\",\"proposals\":[{\"proposal_id\":\"p1\",\"vote\":\"REJECT\"}]}\0"
        "{\"chain\":[]}\0{\"results\":[{\"proposal_id\":\"p1\",\"status\":\"approved\"}]}";
    fuzz_seed("scores", slice_of(scores, sizeof scores - 1));
    fuzz_seed("answers", slice_of(answers, sizeof answers - 1));
}
