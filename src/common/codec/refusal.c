/* See refusal.h. */
#include "common/codec/refusal.h"

#include <inttypes.h>
#include <stdio.h>
#include <time.h>

#include "common/base/duration.h"
#include "common/codec/reader.h"
#include "common/codec/utf8.h"
#include "common/codec/writer.h"

#define YEAR_10000_S 253402300800u

enum detail_type {
    TEXT,
    INTEGER,
    NUMBER,
    BYTE,
    TIME,
    DURATION
};

enum {
#define X(upper, name, type) DETAIL_##upper,
    REFUSAL_DETAILS(X)
#undef X
};

static const struct detail {
    const char *name;
    enum detail_type type;
    size_t offset; /* in struct refusal_details */
} all_details[] = {
#define X(upper, name, type) {#name, type, offsetof(struct refusal_details, name)},
    REFUSAL_DETAILS(X)
#undef X
};

#define DETAILS (sizeof all_details / sizeof all_details[0])

/* One bit for each detail. A row combines these bits to list the details that its refusal has. */
enum {
    WITH_NOTHING = 0,
#define X(upper, name, type) WITH_##upper = UINT64_C(1) << DETAIL_##upper,
    REFUSAL_DETAILS(X)
#undef X
};

static const struct row {
    const char *name;
    const char *sentence;
    uint64_t details; /* a bit set of WITH_* */
    enum conclave_code code;
} rows[] = {
    {"", "", WITH_NOTHING, CONCLAVE_INTERNAL},
#define X(reason, name, code, details, sentence) {name, sentence, details, CONCLAVE_##code},
#include "common/codec/refusals/all.def"
#undef X
};

enum conclave_code refusal_code(enum refusal_reason reason)
{
    ASSERT(reason > REFUSAL_NONE && reason < REFUSAL_COUNT);
    return rows[reason].code;
}

const char *refusal_name(enum refusal_reason reason)
{
    ASSERT(reason < REFUSAL_COUNT);
    return rows[reason].name;
}

enum refusal_reason refusal_from_name(struct slice name)
{
    for (enum refusal_reason reason = REFUSAL_NONE + 1; reason < REFUSAL_COUNT; reason++) {
        if (slice_is_text(name, rows[reason].name)) {
            return reason;
        }
    }
    return REFUSAL_NONE;
}

/* --- Details as MessagePack --- */

static struct slice cut_text(struct slice text)
{
    size_t size = text.size < REFUSAL_TEXT_BYTES ? text.size : REFUSAL_TEXT_BYTES;
    return size == 0 ? slice_of_text("") : codec_utf8_whole(slice_of(text.data, size));
}

static void pack_value(struct buffer *buffer, const struct detail *detail, const void *value)
{
    struct slice text;
    int64_t integer;
    uint64_t number;
    if (detail->type == TEXT) {
        memcpy(&text, value, sizeof text);
        codec_write_string(buffer, cut_text(text));
    } else if (detail->type == INTEGER) {
        memcpy(&integer, value, sizeof integer);
        codec_write_i64(buffer, integer);
    } else {
        memcpy(&number, value, sizeof number);
        codec_write_u64(buffer, number);
    }
}

void refusal_pack(struct refusal *refusal, enum refusal_reason reason,
                  const struct refusal_details *details)
{
    ASSERT(refusal != NULL && details != NULL);
    ASSERT(reason > REFUSAL_NONE && reason < REFUSAL_COUNT);
    uint64_t wanted = rows[reason].details;
    struct buffer buffer = {.data = refusal->details,
                            .capacity = sizeof refusal->details,
                            .limit = sizeof refusal->details,
                            .status = CONCLAVE_OK};
    codec_write_map(&buffer, (uint32_t)__builtin_popcountll(wanted));
    for (size_t i = 0; i < DETAILS; i++) {
        if ((wanted & UINT64_C(1) << i) != 0) {
            codec_write_text(&buffer, all_details[i].name);
            pack_value(&buffer, &all_details[i], (const uint8_t *)details + all_details[i].offset);
        }
    }
    ASSERT(buffer.status == CONCLAVE_OK);
    refusal->reason = reason;
    refusal->size = (uint32_t)buffer.size;
}

enum conclave_code refusal_unpack(const msgpack_object *map, struct refusal_details *details)
{
#define CODEC_OF_TEXT     CODEC_STRING
#define CODEC_OF_INTEGER  CODEC_I64
#define CODEC_OF_NUMBER   CODEC_U64
#define CODEC_OF_BYTE     CODEC_U64
#define CODEC_OF_TIME     CODEC_U64
#define CODEC_OF_DURATION CODEC_U64
    static const struct codec_field fields[] = {
#define X(upper, name, type) \
    {#name, CODEC_OF_##type, false, offsetof(struct refusal_details, name), 0, 0},
        REFUSAL_DETAILS(X)
#undef X
    };
    ASSERT(map != NULL && details != NULL);
    struct codec_error error;
    *details = (struct refusal_details){.got = 0};
    return codec_decode_map(map, fields, DETAILS, false, details, &error);
}

/* --- Sentences --- */

/* A text under construction, always terminated. */
struct sentence {
    char *text;
    size_t size;
    size_t used;
};

static void add_bytes(struct sentence *sentence, const void *bytes, size_t size)
{
    size_t room = sentence->size - 1 - sentence->used;
    size = size < room ? size : room;
    if (size > 0) {
        memcpy(sentence->text + sentence->used, bytes, size);
    }
    sentence->used += size;
    sentence->text[sentence->used] = '\0';
}

static void add_time(struct sentence *sentence, uint64_t time_ms)
{
    char text[32];
    struct tm parts;
    time_t seconds = (time_t)(time_ms / 1000u);
    if (time_ms / 1000u < YEAR_10000_S && gmtime_r(&seconds, &parts) != NULL) {
        size_t size = strftime(text, sizeof text, "%Y-%m-%d %H:%M:%SZ", &parts);
        add_bytes(sentence, text, size);
    } else {
        /* cppcheck-suppress uninitvar ; snprintf fills it */
        add_bytes(sentence, text, (size_t)snprintf(text, sizeof text, "%" PRIu64, time_ms));
    }
}

static void add_value(struct sentence *sentence, const struct detail *detail, const void *value,
                      enum refusal_style style)
{
    char number[DURATION_BYTES];
    struct slice text;
    int64_t integer;
    uint64_t count;
    if (detail->type == TEXT) {
        memcpy(&text, value, sizeof text);
        text = cut_text(text);
        /* A sentence is a C string, so a text in it ends at a NUL. */
        add_bytes(sentence, text.data, strnlen((const char *)text.data, text.size));
        return;
    }
    memcpy(&integer, value, sizeof integer);
    memcpy(&count, value, sizeof count);
    if (detail->type == TIME && style == REFUSAL_FOR_PEOPLE) {
        add_time(sentence, count);
        return;
    }
    if (detail->type == DURATION && style == REFUSAL_FOR_PEOPLE) {
        duration_words(count, number);
    } else if (detail->type == INTEGER) {
        (void)snprintf(number, sizeof number, "%" PRId64, integer);
    } else {
        (void)snprintf(number, sizeof number, detail->type == BYTE ? "0x%02" PRIx64 : "%" PRIu64,
                       count);
    }
    add_bytes(sentence, number, strlen(number));
}

static const struct detail *find_detail(struct slice name)
{
    size_t i = 0;
    while (i < DETAILS && !slice_is_text(name, all_details[i].name)) {
        i++;
    }
    ASSERT(i < DETAILS); /* every name in a sentence is a detail */
    return &all_details[i];
}

void refusal_write(char *text, size_t size, const char *sentence,
                   const struct refusal_details *details, enum refusal_style style)
{
    ASSERT(text != NULL && size > 0 && sentence != NULL && details != NULL);
    struct sentence written = {.text = text, .size = size};
    text[0] = '\0';
    for (const char *at = sentence; *at != '\0';) {
        size_t plain = strcspn(at, "{");
        add_bytes(&written, at, plain);
        at += plain;
        if (*at == '{') {
            size_t name = strcspn(at, "}") - 1;
            const struct detail *detail = find_detail(slice_of(at + 1, name));
            add_value(&written, detail, (const uint8_t *)details + detail->offset, style);
            at += name + 2;
        }
    }
    text[codec_utf8_whole(slice_of_text(text)).size] = '\0';
}

void refusal_write_sentence(char *text, size_t size, enum refusal_reason reason,
                            const struct refusal_details *details)
{
    ASSERT(reason > REFUSAL_NONE && reason < REFUSAL_COUNT);
    refusal_write(text, size, rows[reason].sentence, details, REFUSAL_FOR_PEOPLE);
}
