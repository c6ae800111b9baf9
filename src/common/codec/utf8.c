/* The grammar of RFC 3629, section 4, as a table by first byte. */
#include "common/codec/utf8.h"

#include "common/base/assert.h"

/* The bytes that may follow a first byte: their number, and the range of the second byte. All later
 * bytes are in 80..BF. */
struct utf8_rule {
    uint8_t first_min;
    uint8_t first_max;
    uint8_t tail_bytes;
    uint8_t second_min;
    uint8_t second_max;
};

static const struct utf8_rule utf8_rules[] = {
    {0x00, 0x7f, 0, 0x00, 0x00}, {0xc2, 0xdf, 1, 0x80, 0xbf}, {0xe0, 0xe0, 2, 0xa0, 0xbf},
    {0xe1, 0xec, 2, 0x80, 0xbf}, {0xed, 0xed, 2, 0x80, 0x9f}, {0xee, 0xef, 2, 0x80, 0xbf},
    {0xf0, 0xf0, 3, 0x90, 0xbf}, {0xf1, 0xf3, 3, 0x80, 0xbf}, {0xf4, 0xf4, 3, 0x80, 0x8f},
};

static const struct utf8_rule *find_rule(uint8_t first)
{
    for (size_t i = 0; i < sizeof utf8_rules / sizeof utf8_rules[0]; i++) {
        if (first >= utf8_rules[i].first_min && first <= utf8_rules[i].first_max) {
            return &utf8_rules[i];
        }
    }
    return NULL;
}

/* Returns whether the text is ASCII, as most texts are. Reads eight or four bytes at once. The last
 * read may overlap the one before. */
static inline bool is_ascii(struct slice text)
{
    const uint8_t *data = text.data;
    uint64_t bits = 0, word = 0;
    if (text.size >= sizeof word) {
        for (size_t i = 0; i < text.size - sizeof word; i += sizeof word) {
            memcpy(&word, data + i, sizeof word);
            bits |= word;
        }
        memcpy(&word, data + text.size - sizeof word, sizeof word);
        bits |= word;
    } else if (text.size >= sizeof(uint32_t)) {
        uint32_t first, last;
        memcpy(&first, data, sizeof first);
        memcpy(&last, data + text.size - sizeof last, sizeof last);
        bits = first | last;
    } else {
        for (size_t i = 0; i < text.size; i++) {
            bits |= data[i];
        }
    }
    return (bits & UINT64_C(0x8080808080808080)) == 0;
}

bool codec_utf8_valid(struct slice text)
{
    if (is_ascii(text)) {
        return true;
    }
    size_t i = 0;
    while (i < text.size) {
        const struct utf8_rule *rule = find_rule(text.data[i]);
        if (rule == NULL || rule->tail_bytes > text.size - i - 1) {
            return false;
        }
        for (size_t tail = 1; tail <= rule->tail_bytes; tail++) {
            uint8_t byte = text.data[i + tail];
            uint8_t min = tail == 1 ? rule->second_min : 0x80;
            uint8_t max = tail == 1 ? rule->second_max : 0xbf;
            if (byte < min || byte > max) {
                return false;
            }
        }
        i += 1u + rule->tail_bytes;
    }
    return true;
}

bool codec_ascii_valid(struct slice text)
{
    return is_ascii(text);
}

struct slice codec_utf8_whole(struct slice text)
{
    size_t start = text.size;
    while (start > 0 && text.size - start < 3 && (text.data[start - 1] & 0xc0u) == 0x80u) {
        start--;
    }
    if (start == 0 || text.data[start - 1] < 0xc0u) {
        return text;
    }
    uint8_t lead = text.data[start - 1];
    size_t wanted = lead >= 0xf0u ? 4 : lead >= 0xe0u ? 3 : 2;
    return slice_of(text.data, text.size - (start - 1) < wanted ? start - 1 : text.size);
}

size_t codec_utf8_decode(struct slice text, uint32_t *code_point)
{
    ASSERT(code_point != NULL);
    static const uint32_t least[] = {0, 0, 0x80, 0x800, 0x10000};
    if (text.size == 0) {
        return 0;
    }
    uint8_t first = text.data[0];
    if (first < 0x80) {
        *code_point = first;
        return 1;
    }
    size_t size = first >= 0xf0 && first < 0xf8   ? 4
                  : first >= 0xe0 && first < 0xf0 ? 3
                  : first >= 0xc0 && first < 0xe0 ? 2
                                                  : 0;
    if (size == 0 || text.size < size) {
        return 0;
    }
    uint32_t value = first & (0xffu >> (size + 1));
    for (size_t i = 1; i < size; i++) {
        if ((text.data[i] & 0xc0u) != 0x80u) {
            return 0;
        }
        value = value << 6 | (text.data[i] & 0x3fu);
    }
    if (value < least[size] || value > 0x10ffff || (value >= 0xd800 && value <= 0xdfff)) {
        return 0;
    }
    *code_point = value;
    return size;
}
