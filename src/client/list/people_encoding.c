/* Decodes a list that a program has saved in an older code page. */
#include <string.h>

#include "client/list/people.h"
#include "common/codec/utf8.h"

#define SAMPLES      3u
#define SAMPLE_BYTES 12u /* on each side of a doubtful byte */

static const char *const encodings[] = {"windows-1252", "macintosh",    "windows-1250",
                                        "windows-1251", "windows-1254", "windows-1256",
                                        "cp850"};

bool people_is_encoding(const char *name)
{
    for (size_t i = 0; i < sizeof encodings / sizeof encodings[0]; i++) {
        if (strcmp(name, encodings[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns the position of the first byte that may not be Windows-1252, or the size. A byte is safe
 * if the Central European and Turkish code pages agree, or in a typical pair of Portuguese or
 * Spanish. Other scripts have runs of such bytes. */
static size_t find_doubtful(struct slice text)
{
    static const char alike[] = "\xc1\xc2\xc4\xc7\xc9\xcd\xd3\xd6\xda\xdc\xdf\xe1\xe2\xe4\xe7\xe9"
                                "\xeb\xed\xee\xf3\xf4\xf6\xfa\xfc";
    static const char pairs[] = "\343o\343e\365e\352s\352n\361a\361e\361o\226 ";
    size_t run = 0;
    for (size_t i = 0; i < text.size; i++) {
        run = text.data[i] < 0x80 ? 0 : run + 1;
        bool is_euro = text.data[i] == 0x80 && (i + 1 == text.size || text.data[i + 1] < 'A');
        if (run > 2 ||
            (run > 0 && !is_euro && strchr(alike, text.data[i]) == NULL &&
             (i + 1 == text.size || memmem(pairs, sizeof pairs, text.data + i, 2) == NULL))) {
            return i;
        }
    }
    return text.size;
}

static void add_readings(struct slice text, size_t at, struct answer readings)
{
    static const char ends[] = ",;\"\t\r\n";
    struct builder values = builder_begin(readings.scope);
    for (size_t i = 0; i < SAMPLES && at < text.size; i++, at = find_doubtful(text)) {
        size_t begin = at;
        size_t end = at;
        while (begin > 0 && at - begin < SAMPLE_BYTES &&
               strchr(ends, text.data[begin - 1]) == NULL) {
            begin--;
        }
        while (end < text.size && end - at < SAMPLE_BYTES && strchr(ends, text.data[end]) == NULL) {
            end++;
        }
        builder_add_item(&values, ", ",
                         scope_copy(readings.scope, slice_of(text.data + begin, end - begin)));
        text = slice_of(text.data + end, text.size - end);
    }
    struct answer seen = answer_own(readings.scope, json_object());
    for (size_t i = 0; i < sizeof encodings / sizeof encodings[0]; i++) {
        struct saved_text_problem problem;
        struct buffer sample;
        buffer_init(&sample, 4 * values.size + 1);
        buffer_append(&sample, values.text, values.size);
        const char *spelled = saved_text_convert(&sample, encodings[i], &problem)
                                  ? scope_copy(readings.scope, buffer_slice(&sample))
                                  : "";
        if (spelled[0] != '\0' && answer_field(seen, spelled).json == NULL) {
            (void)json_object_set_new(seen.json, spelled, json_true());
            (void)json_array_append_new(readings.json, json_pack("{s:s, s:s}", "encoding",
                                                                 encodings[i], "sample", spelled));
        }
        buffer_close(&sample);
    }
}

bool people_decode(struct buffer *contents, const char *encoding, struct answer readings,
                   struct saved_text_problem *problem)
{
    struct slice text = buffer_slice(contents);
    if (saved_text_is_workbook(text)) {
        *problem = (struct saved_text_problem){
            .text = "this is a spreadsheet file: save it as CSV (UTF-8)"};
        return false;
    }
    if (saved_text_utf16_form(text) == NULL && !codec_utf8_valid(text) &&
        memchr(text.data, '\0', text.size) == NULL) {
        size_t at = find_doubtful(text);
        if (encoding == NULL && at < text.size) {
            add_readings(text, at, readings);
        } else if (!saved_text_convert(contents, encoding == NULL ? "windows-1252" : encoding,
                                       problem)) {
            return false;
        }
    }
    return saved_text_decode(contents, problem);
}
