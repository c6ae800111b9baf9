/* See copies.h. */
#include "client/report/rationales/copies.h"

#include "common/base/memory.h"
#include "client/report/rationales/quality.h"
#include "client/report/rationales/rationales.h"

bool copies_find(const json_t *ballots, const char *question, copies_found *found, void *context)
{
    ASSERT(question != NULL && found != NULL);
    size_t count = json_array_size(ballots);
    size_t added = 0;
    struct quality_texts *texts = quality_texts_new();
    /* For each reason in `texts`, the index of its ballot. */
    size_t *places = memory_allocate((count + 1) * sizeof *places);
    bool good = texts != NULL && places != NULL;
    for (size_t i = 0; good && i < count; i++) {
        struct slice reason = slice_of_text(rationales_find(json_array_get(ballots, i), question));
        if (reason.size > 0) {
            places[added++] = i;
            good = quality_texts_add(texts, reason);
        }
    }
    for (size_t i = 0; good && i < added; i++) {
        unsigned percent;
        const json_t *ballot = json_array_get(ballots, places[i]);
        struct slice reason = slice_of_text(rationales_find(ballot, question));
        size_t first = quality_texts_similar(texts, reason, i, &percent);
        if (first < i) {
            good = found(context, places[i], places[first], percent);
        }
    }
    quality_texts_free(texts);
    memory_free(places);
    return good;
}
