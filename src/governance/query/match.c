/* See match.h. */
#include "governance/query/match.h"

#include <string.h>
#include <utf8proc.h>

#include "common/codec/utf8.h"
#include "governance/text/withheld.h"

#define PARTS_MAX      18u /* the longest decomposition, of U+FDFA */
#define FOLDED_GROWTH  12u /* its 3 bytes become 33 */
#define OBJECT_WORK    64u /* loading a record costs as much as searching this many bytes */
#define EXCERPT_BEFORE 60u
#define EXCERPT_BYTES  240u
#define ELLIPSIS       "\xe2\x80\xa6"

/* Returns whether writers often leave this mark out. The vowel signs of Indic scripts and the
 * Japanese voicing marks stay, because they tell words apart. */
static bool is_optional(utf8proc_int32_t code)
{
    return (code >= 0x300 && code <= 0x36f) || code == 0x640 ||
           (code >= 0x591 && code <= 0x670 && utf8proc_category(code) == UTF8PROC_CATEGORY_MN);
}

/* Folds the first character of `text`, and removes it. Returns the number of bytes in `folded`. */
static size_t fold_next(struct slice *text, uint8_t folded[4 * PARTS_MAX])
{
    uint32_t code = text->data[0];
    size_t size = code < 0x80 ? 1 : codec_utf8_decode(*text, &code);
    size_t taken = size > 0 ? size : 1;
    *text = slice_of(text->data + taken, text->size - taken);
    if (size == 0 || code < 0x80) {
        folded[0] = size == 0 || code <= ' ' ? ' ' : slice_lower_case((uint8_t)code);
        return 1;
    }
    utf8proc_int32_t parts[PARTS_MAX];
    utf8proc_ssize_t count = utf8proc_decompose_char(
        (utf8proc_int32_t)code, parts, PARTS_MAX,
        UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE, NULL);
    size_t written = 0;
    for (utf8proc_ssize_t i = 0; count <= (utf8proc_ssize_t)PARTS_MAX && i < count; i++) {
        if (!is_optional(parts[i])) {
            written += (size_t)utf8proc_encode_char(parts[i], folded + written);
        }
    }
    return written;
}

static void fold(struct slice text, struct buffer *folded)
{
    uint8_t chunk[1024];
    size_t size = 0;
    while (text.size > 0) {
        size += fold_next(&text, chunk + size);
        if (text.size == 0 || size > sizeof chunk - 4 * PARTS_MAX) {
            buffer_append(folded, chunk, size);
            size = 0;
        }
    }
}

enum conclave_code match_open(struct match *match, const struct query *query, const char *field,
                              struct slice words)
{
    *match = (struct match){.query = query};
    buffer_init(&match->words, FOLDED_GROWTH * LIMIT_TITLE_BYTES);
    buffer_init(&match->folded, FOLDED_GROWTH * LIMIT_COMMAND_BYTES);
    if (words.size > LIMIT_TITLE_BYTES) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "%s has more than %u bytes", field,
                            LIMIT_TITLE_BYTES);
    }
    fold(words, &match->words);
    if (match->words.status != CONCLAVE_OK) {
        return match->words.status;
    }
    for (size_t start = 0, end = 0; start < match->words.size; start = ++end) {
        while (end < match->words.size && match->words.data[end] != ' ') {
            end++;
        }
        if (end > start && match->word_count == MATCH_WORDS_MAX) {
            return query_refuse(query, CONCLAVE_BAD_REQUEST, "search for at most %u words",
                                MATCH_WORDS_MAX);
        }
        if (end > start) {
            match->word[match->word_count++] = slice_of(match->words.data + start, end - start);
        }
    }
    return match->word_count > 0
               ? CONCLAVE_OK
               : query_refuse(query, CONCLAVE_BAD_REQUEST, "%s has nothing to search for", field);
}

void match_close(struct match *match)
{
    buffer_close(&match->words);
    buffer_close(&match->folded);
}

void match_begin(struct match *match)
{
    match->missing = (1u << match->word_count) - 1;
    match->work += OBJECT_WORK;
}

/* Searches a folded text. Returns the offset of the first word, or MATCH_NOWHERE. */
static size_t find_folded(struct match *match, const struct buffer *folded)
{
    size_t first = MATCH_NOWHERE;
    for (uint32_t i = 0; folded->size > 0 && i < match->word_count; i++) {
        const uint8_t *found =
            memmem(folded->data, folded->size, match->word[i].data, match->word[i].size);
        if (found != NULL) {
            size_t offset = (size_t)(found - folded->data);
            first = offset < first ? offset : first;
            match->missing &= ~(1u << i);
        }
    }
    return first;
}

/* Searches a text. Returns the offset of the first word in its folded form, or MATCH_NOWHERE. */
static size_t find(struct match *match, struct slice text)
{
    match->folded.size = 0; /* keeps an earlier failure for match_status */
    fold(text, &match->folded);
    match->work += text.size > match->folded.size ? text.size : match->folded.size;
    return find_folded(match, &match->folded);
}

static size_t letters_of(const struct buffer *folded)
{
    size_t letters = 0;
    for (size_t i = 0; i < folded->size; i++) {
        letters += folded->data[i] != ' ' && folded->data[i] != ',';
    }
    return letters;
}

bool match_is_all_of(struct match *match, const struct match *other)
{
    match_begin(match);
    (void)find_folded(match, &other->folded);
    return match_is_complete(match) && (match->word_count == MATCH_WORDS_MAX ||
                                        letters_of(&match->words) == letters_of(&other->folded));
}

bool match_may_show(struct match *match, struct slice text, struct slice of)
{
    bool withheld;
    enum conclave_code code = query_withheld(match->query, text, of, &withheld);
    match->failure = match->failure == CONCLAVE_OK ? code : match->failure;
    return code == CONCLAVE_OK && !withheld;
}

bool match_add(struct match *match, struct slice text, struct slice of)
{
    if (!match_may_show(match, text, of)) {
        match->work += text.size;
        return false;
    }
    return find(match, text) != MATCH_NOWHERE;
}

void match_add_id(struct match *match, struct slice id)
{
    for (uint32_t i = 0; i < match->word_count; i++) {
        struct slice word = match->word[i];
        size_t same = 0;
        while (same < word.size && same < id.size &&
               slice_lower_case(id.data[same]) == word.data[same]) {
            same++;
        }
        /* The ids of invited members all start with "m-". */
        if (same == word.size && (same > 2 || same == id.size)) {
            match->missing &= ~(1u << i);
        }
    }
}

/* Returns the offset in `text` of the character that has this offset in the folded text. */
static size_t unfold_offset(struct slice text, size_t folded_offset)
{
    uint8_t folded[4 * PARTS_MAX];
    struct slice rest = text;
    size_t start = 0;
    for (size_t passed = 0; rest.size > 0 && passed <= folded_offset;) {
        start = text.size - rest.size;
        passed += fold_next(&rest, folded);
    }
    return start;
}

/* Returns where the excerpt for a word at `offset` starts: after a space if there is one. */
static size_t excerpt_start(struct slice text, size_t offset)
{
    if (offset <= EXCERPT_BEFORE) {
        return 0;
    }
    size_t start = offset - EXCERPT_BEFORE;
    for (size_t at = start; at < offset; at++) {
        if (text.data[at] <= ' ') {
            return at + 1;
        }
    }
    while ((text.data[start] & 0xc0) == 0x80) {
        start++;
    }
    return start;
}

void match_excerpt(struct match *match, struct slice text, struct buffer *excerpt)
{
    size_t found = find(match, text);
    size_t start = found == MATCH_NOWHERE ? 0 : excerpt_start(text, unfold_offset(text, found));
    bool is_cut = text.size - start > EXCERPT_BYTES;
    struct slice part = is_cut ? codec_utf8_whole(slice_of(text.data + start, EXCERPT_BYTES))
                               : slice_of(text.data + start, text.size - start);
    bool wants_space = false;
    bool has_begun = false;
    buffer_append(excerpt, ELLIPSIS, start > 0 ? strlen(ELLIPSIS) : 0);
    for (size_t i = 0; i < part.size; i++) {
        if (part.data[i] <= ' ') {
            wants_space = has_begun;
            continue;
        }
        buffer_append(excerpt, " ", wants_space ? 1 : 0);
        buffer_append(excerpt, &part.data[i], 1);
        wants_space = false;
        has_begun = true;
    }
    buffer_append(excerpt, ELLIPSIS, is_cut ? strlen(ELLIPSIS) : 0);
}
