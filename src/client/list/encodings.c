/* See encodings.h. */
#include "client/list/encodings.h"

#include "client/answer/builder.h"
#include "common/base/numbers.h"
#include "common/codec/saved_text.h"

constexpr size_t SAMPLES = 5;
constexpr size_t SAMPLE_BYTES = 12; /* on each side of a byte beyond ASCII */

/* tools/archive/make bundles their converters. */
static const char *const encodings[] = {"windows-1252", "macintosh",    "windows-1250",
                                        "windows-1251", "windows-1254", "windows-1256",
                                        "cp850"};

bool encodings_is_offered(const char *name)
{
    for (size_t i = 0; i < COUNT_OF(encodings); i++) {
        if (strcmp(name, encodings[i]) == 0) {
            return true;
        }
    }
    return false;
}

static bool ends_sample(uint8_t byte)
{
    return strchr(",;\"\t\r\n", byte) != nullptr;
}

/* Returns the first values that each have a byte beyond ASCII that the earlier ones lack. */
static const char *samples_of(struct scope *scope, struct slice bytes)
{
    struct builder samples = builder_begin(scope);
    for (size_t at = 0, count = 0; at < bytes.size && count < SAMPLES; at++) {
        if (bytes.data[at] < 0x80 || strchr(samples.text, bytes.data[at]) != nullptr) {
            continue;
        }
        size_t begin = at;
        size_t end = at;
        while (begin > 0 && at - begin < SAMPLE_BYTES && !ends_sample(bytes.data[begin - 1])) {
            begin--;
        }
        while (end < bytes.size && end - at < SAMPLE_BYTES && !ends_sample(bytes.data[end])) {
            end++;
        }
        builder_add_item(&samples, ", ",
                         scope_copy(scope, slice_of(bytes.data + begin, end - begin)));
        count++;
    }
    return samples.text;
}

struct answer encodings_offer(struct scope *scope, struct slice bytes)
{
    struct answer readings = answer_own(scope, json_array());
    /* None of the encodings explains a zero byte. */
    const char *samples = memchr(bytes.data, 0, bytes.size) ? "" : samples_of(scope, bytes);
    for (size_t i = 0; samples[0] != '\0' && i < COUNT_OF(encodings); i++) {
        struct saved_text_problem problem;
        [[gnu::cleanup(buffer_close)]] struct buffer text;
        buffer_init(&text, 4 * strlen(samples));
        buffer_append_text(&text, samples);
        if (saved_text_decode(&text, encodings[i], &problem)) {
            (void)json_array_append_new(
                readings.json,
                json_pack("{s:s, s:s%}", "encoding", encodings[i], "sample", text.data, text.size));
        }
    }
    return readings;
}
