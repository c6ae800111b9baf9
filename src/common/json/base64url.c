/* See base64url.h. */
#include "common/json/base64url.h"

/* Maps each base64url digit to its value plus 1, and every other byte to 0. */
static const uint8_t digits[256] = {
    ['A'] = 1,  ['B'] = 2,  ['C'] = 3,  ['D'] = 4,  ['E'] = 5,  ['F'] = 6,  ['G'] = 7,  ['H'] = 8,
    ['I'] = 9,  ['J'] = 10, ['K'] = 11, ['L'] = 12, ['M'] = 13, ['N'] = 14, ['O'] = 15, ['P'] = 16,
    ['Q'] = 17, ['R'] = 18, ['S'] = 19, ['T'] = 20, ['U'] = 21, ['V'] = 22, ['W'] = 23, ['X'] = 24,
    ['Y'] = 25, ['Z'] = 26, ['a'] = 27, ['b'] = 28, ['c'] = 29, ['d'] = 30, ['e'] = 31, ['f'] = 32,
    ['g'] = 33, ['h'] = 34, ['i'] = 35, ['j'] = 36, ['k'] = 37, ['l'] = 38, ['m'] = 39, ['n'] = 40,
    ['o'] = 41, ['p'] = 42, ['q'] = 43, ['r'] = 44, ['s'] = 45, ['t'] = 46, ['u'] = 47, ['v'] = 48,
    ['w'] = 49, ['x'] = 50, ['y'] = 51, ['z'] = 52, ['0'] = 53, ['1'] = 54, ['2'] = 55, ['3'] = 56,
    ['4'] = 57, ['5'] = 58, ['6'] = 59, ['7'] = 60, ['8'] = 61, ['9'] = 62, ['-'] = 63, ['_'] = 64};

/* Returns the 24 bits of four digits, or a greater number if one of them is invalid. */
static uint32_t decode_group(const uint8_t text[4])
{
    return (digits[text[0]] - 1u) << 18 | (digits[text[1]] - 1u) << 12 |
           (digits[text[2]] - 1u) << 6 | (digits[text[3]] - 1u);
}

static void store_group(uint8_t bytes[3], uint32_t group)
{
    bytes[0] = (uint8_t)(group >> 16);
    bytes[1] = (uint8_t)(group >> 8);
    bytes[2] = (uint8_t)group;
}

bool base64url_decode(struct slice text, struct buffer *bytes)
{
    size_t groups = text.size / 4;
    size_t rest = text.size % 4;
    uint8_t last[4] = {'A', 'A', 'A', 'A'};
    uint32_t all_bits = 0;
    uint8_t *to = buffer_reserve(bytes, 3 * groups + 3);
    if (to == NULL || rest == 1) {
        return false;
    }
    for (size_t i = 0; i < groups; i++) {
        uint32_t group = decode_group(text.data + 4 * i);
        store_group(to + 3 * i, group);
        all_bits |= group;
    }
    for (size_t i = 0; i < rest; i++) {
        last[i] = text.data[4 * groups + i];
    }
    uint32_t group = decode_group(last);
    size_t size = 3 * groups + (rest == 0 ? 0 : rest - 1);
    store_group(to + 3 * groups, group);
    if ((all_bits | group) >> 24 != 0 || to[size] != 0) { /* bits after the last byte must be 0 */
        return false;
    }
    bytes->size += size;
    return true;
}
