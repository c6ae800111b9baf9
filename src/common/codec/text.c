/* Makes text from other users safe to print, and measures its width. See text.h. */
#include "common/codec/text.h"

#include <string.h>
#include <wchar.h>

#include "common/base/memory.h"
#include "common/codec/utf8.h"

#define TEXT_SAFE_BYTES_MAX (16u * 1024u * 1024u)

#define NON_JOINER      0x200cu
#define JOINER          0x200du
#define TEXT_STYLE      0xfe0eu /* variation selector 15 */
#define EMOJI_STYLE     0xfe0fu /* variation selector 16 */
#define KEYCAP          0x20e3u
#define BLACK_FLAG      0x1f3f4u
#define SKIN_TONE_FIRST 0x1f3fbu
#define SKIN_TONE_LAST  0x1f3ffu

/* Returns whether a character is a letter in a script that uses joiners: Arabic, Syriac, N'Ko and
 * their neighbours, the scripts of India and South-East Asia, Mongolian, and Arabic presentation
 * forms. */
static bool is_joining_letter(uint32_t code_point)
{
    return (code_point >= 0x0620 && code_point <= 0x109f) ||
           (code_point >= 0x1700 && code_point <= 0x18af) ||
           (code_point >= 0xa800 && code_point <= 0xabff) ||
           (code_point >= 0xfb50 && code_point <= 0xfdff) ||
           (code_point >= 0xfe70 && code_point <= 0xfefc) ||
           (code_point >= 0x10a00 && code_point <= 0x11fff) ||
           (code_point >= 0x1e900 && code_point <= 0x1e95f);
}

static bool is_skin_tone(uint32_t code_point)
{
    return code_point >= SKIN_TONE_FIRST && code_point <= SKIN_TONE_LAST;
}

/* Returns whether a character is in the main Unicode blocks for emoji. The few emoji in other
 * blocks are never joined to others. */
static bool is_pictograph(uint32_t code_point)
{
    return (code_point >= 0x2190 && code_point <= 0x2bff) ||
           (code_point >= 0x1f000 && code_point <= 0x1faff);
}

/* Returns whether a joiner has a visible effect between two characters, as in Persian spelling and
 * in emoji sequences (UAX #31 section 2.3, UTS #51). Elsewhere a joiner is invisible, so two
 * different texts could look the same. */
static bool may_join(uint32_t before, uint32_t joiner, uint32_t after)
{
    bool emoji = is_pictograph(before) || before == EMOJI_STYLE;
    return is_joining_letter(before) || (joiner == JOINER && emoji && is_pictograph(after));
}

/* Returns whether a character selects a form of the one before it, and is itself invisible. */
static bool is_variation_selector(uint32_t code_point)
{
    return (code_point >= 0x180b && code_point <= 0x180f) ||
           (code_point >= 0xfe00 && code_point <= 0xfe0f) ||
           (code_point >= 0xe0100 && code_point <= 0xe01ef);
}

/* Returns whether a character can be drawn both as text and as an emoji. */
static bool has_emoji_style(uint32_t code_point)
{
    static const uint32_t symbols[] = {0xa9,   0xae,   0x203c, 0x2049, 0x2122,
                                       0x2139, 0x3030, 0x303d, 0x3297, 0x3299};
    for (size_t i = 0; i < sizeof symbols / sizeof symbols[0]; i++) {
        if (code_point == symbols[i]) {
            return true;
        }
    }
    return is_pictograph(code_point);
}

static bool is_ideograph(uint32_t code_point)
{
    return (code_point >= 0x3400 && code_point <= 0x9fff) ||
           (code_point >= 0xf900 && code_point <= 0xfaff) ||
           (code_point >= 0x20000 && code_point <= 0x3ffff);
}

/* Returns whether a variation selector can choose a form of the character before it (UTS #37,
 * UTS #51). Emoji, keycaps, Mongolian letters and ideographs each have a few selectors of their
 * own. If all 256 were allowed, each digit or emoji of a text could hide a byte. */
static bool may_select(uint32_t before, uint32_t selector, uint32_t after)
{
    if (selector == TEXT_STYLE || selector == EMOJI_STYLE) {
        bool is_key = (before >= '0' && before <= '9') || before == '#' || before == '*';
        return has_emoji_style(before) || (is_key && selector == EMOJI_STYLE && after == KEYCAP);
    }
    if (selector <= 0x180f) {
        return before >= 0x1820 && before <= 0x18aa;
    }
    return is_ideograph(before) &&
           (selector <= 0xfe02 || (selector >= 0xe0100 && selector <= 0xe011f));
}

/* Returns the length in bytes of the flag emoji of England, Scotland or Wales at the start of
 * `text`, or 0. No other emoji has tag characters. */
static size_t flag_size(struct slice text)
{
    static const char *const flags[] = {
        "\U0001f3f4\U000e0067\U000e0062\U000e0065\U000e006e\U000e0067\U000e007f",
        "\U0001f3f4\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f",
        "\U0001f3f4\U000e0067\U000e0062\U000e0077\U000e006c\U000e0073\U000e007f",
    };
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++) {
        size_t size = strlen(flags[i]);
        if (text.size >= size && memcmp(text.data, flags[i], size) == 0) {
            return size;
        }
    }
    return 0;
}

/* Returns whether a character can control the terminal, is invisible, or changes the direction of
 * text. Invisible characters are those with Unicode's property Default_Ignorable_Code_Point, except
 * variation selectors. */
static bool is_harmful(uint32_t code_point)
{
    static const struct {
        uint32_t first;
        uint32_t last;
    } ranges[] = {
        {0x00, 0x1f},       {0x7f, 0x9f},       {0xad, 0xad},       {0x34f, 0x34f},
        {0x61c, 0x61c},     {0x115f, 0x1160},   {0x17b4, 0x17b5},   {0x200b, 0x200f},
        {0x2028, 0x202e},   {0x2060, 0x206f},   {0x3164, 0x3164},   {0xfeff, 0xfeff},
        {0xffa0, 0xffa0},   {0xfff0, 0xfffc},   {0x1bca0, 0x1bca3}, {0x1d173, 0x1d17a},
        {0xe0000, 0xe00ff}, {0xe01f0, 0xe0fff},
    };
    size_t i = 0;
    while (i < sizeof ranges / sizeof ranges[0] && code_point > ranges[i].last) {
        i++;
    }
    return i < sizeof ranges / sizeof ranges[0] && code_point >= ranges[i].first;
}

/* Returns whether a character must be escaped. `rest` is the text after it. */
static bool needs_escape(uint32_t before, uint32_t code_point, struct slice rest)
{
    bool is_joiner = code_point == NON_JOINER || code_point == JOINER;
    if (!is_joiner && !is_variation_selector(code_point)) {
        return is_harmful(code_point);
    }
    uint32_t after = 0;
    (void)codec_utf8_decode(rest, &after);
    return is_joiner ? !may_join(before, code_point, after)
                     : !may_select(before, code_point, after);
}

/* Appends a number in hexadecimal, with at least so many digits. snprintf would make a text of
 * control characters more than ten times slower than prose. */
static void append_escape(struct buffer *buffer, const char *prefix, uint32_t number,
                          unsigned digits)
{
    while (number >> (4 * digits) != 0) {
        digits++;
    }
    buffer_append_text(buffer, prefix);
    while (digits > 0) {
        digits--;
        buffer_append(buffer, &"0123456789abcdef"[(number >> (4 * digits)) & 0xfu], 1);
    }
}

void text_safe(struct buffer *buffer, struct slice text, enum text_lines lines)
{
    ASSERT(buffer != NULL);
    uint32_t before = 0; /* the previous character, or 0 if it was replaced */
    while (text.size > 0) {
        uint32_t code_point = 0;
        uint32_t kept = 0;
        size_t size = codec_utf8_decode(text, &code_point);
        if (size == 0) {
            append_escape(buffer, "\\x", text.data[0], 2);
            size = 1;
        } else if (code_point == '\n' || code_point == '\t') {
            buffer_append(buffer, lines == TEXT_LINES ? (const void *)text.data : " ", 1);
        } else if (code_point == '\r' && text.size > 1 && text.data[1] == '\n') {
            /* skip the CR, because the following LF ends the line */
        } else if (code_point == BLACK_FLAG && flag_size(text) > 0) {
            size = flag_size(text);
            buffer_append(buffer, text.data, size);
        } else if (needs_escape(before, code_point, slice_of(text.data + size, text.size - size))) {
            bool is_ascii = code_point < 0x80;
            append_escape(buffer, is_ascii ? "\\x" : "\\u", code_point, is_ascii ? 2 : 4);
        } else {
            buffer_append(buffer, text.data, size);
            kept = code_point;
        }
        before = kept;
        text = slice_of(text.data + size, text.size - size);
    }
}

char *text_safe_copy(struct slice text, enum text_lines lines)
{
    struct buffer buffer;
    buffer_init(&buffer, TEXT_SAFE_BYTES_MAX);
    text_safe(&buffer, text, lines);
    buffer_append(&buffer, "", 1);
    if (buffer.status != CONCLAVE_OK) {
        buffer_close(&buffer);
        return NULL;
    }
    return (char *)
        buffer.data; /* buffers allocate with memory_resize, so memory_free can free this */
}

static size_t width_of(uint32_t code_point)
{
    int width = wcwidth((wchar_t)code_point);
    return width < 0 ? 1 : (size_t)width;
}

/* Returns the size in bytes of the first visible character in `text`, and sets `width` to its
 * terminal columns. An emoji sequence is one character, as wide as its first emoji. This is right
 * for terminals that draw the sequence as one picture. Others draw its parts side by side. */
static size_t measure_first(struct slice text, size_t *width)
{
    uint32_t first = 0;
    size_t size = codec_utf8_decode(text, &first);
    *width = size == 0 ? 1 : width_of(first);
    size = size == 0 ? 1 : size;
    while (is_pictograph(first) && size < text.size) {
        struct slice rest = slice_of(text.data + size, text.size - size);
        uint32_t next = 0;
        uint32_t joined = 0;
        size_t next_size = codec_utf8_decode(rest, &next);
        if (next == JOINER) {
            size_t joined_size =
                codec_utf8_decode(slice_of(rest.data + next_size, rest.size - next_size), &joined);
            next_size = is_pictograph(joined) ? next_size + joined_size : 0;
        } else if (next != EMOJI_STYLE && !is_skin_tone(next)) {
            next_size = 0;
        }
        if (next_size == 0) {
            break;
        }
        size += next_size;
    }
    return size;
}

size_t text_width(const char *text)
{
    ASSERT(text != NULL);
    return text_width_of(text, strlen(text));
}

size_t text_width_of(const char *text, size_t size_bytes)
{
    ASSERT(text != NULL);
    size_t width = 0;
    struct slice rest = slice_of(text, size_bytes);
    while (rest.size > 0) {
        size_t more;
        size_t size = measure_first(rest, &more);
        width += more;
        rest = slice_of(rest.data + size, rest.size - size);
    }
    return width;
}

size_t text_fitting(const char *text, size_t columns)
{
    ASSERT(text != NULL);
    size_t width = 0;
    struct slice rest = slice_of_text(text);
    while (rest.size > 0) {
        size_t more;
        size_t size = measure_first(rest, &more);
        if (width + more > columns) {
            break;
        }
        width += more;
        rest = slice_of(rest.data + size, rest.size - size);
    }
    return strlen(text) - rest.size;
}
