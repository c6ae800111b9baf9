/* See match.h. */
#include "governance/query/match.h"

#include <string.h>
#include <utf8proc.h>

#include "common/base/sha256.h"
#include "common/codec/utf8.h"
#include "governance/text/withheld.h"

#define PARTS_MAX      18u   /* the longest decomposition, of U+FDFA */
#define FOLDED_GROWTH  12u   /* its 3 bytes become 33 */
#define OBJECT_WORK    64u   /* loading a record costs as much as searching this many bytes */
#define HITS_MAX       4096u /* of one object, so that they fit into a page */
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

/* Returns what people type for a case-folded character that Unicode does not decompose, or NULL.
 * The table is sorted by code. foldedText of the pages has the same table. */
static const char *plain_spelling(utf8proc_int32_t code)
{
    static const struct {
        utf8proc_int32_t code;
        const char *plain;
    } spellings[] = {
        {U'æ', "ae"}, {U'ð', "d"}, {U'ø', "o"}, {U'þ', "th"}, {U'đ', "d"},
        {U'ħ', "h"},  {U'ı', "i"}, {U'ł', "l"}, {U'ŋ', "n"},  {U'œ', "oe"},
        {U'ŧ', "t"},  {U'ʻ', "'"}, {U'ʼ', "'"}, {U'‘', "'"},  {U'’', "'"},
    };
    for (size_t i = 0; i < sizeof spellings / sizeof *spellings && spellings[i].code <= code; i++) {
        if (spellings[i].code == code) {
            return spellings[i].plain;
        }
    }
    return nullptr;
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
        const char *plain = plain_spelling(parts[i]);
        if (plain != nullptr) {
            while (*plain != '\0') {
                folded[written++] = (uint8_t)*plain++;
            }
        } else if (!is_optional(parts[i])) {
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

/* Folds and splits the words. Returns false if there are too many. */
static bool open_words(struct match *match, const struct query *query, struct slice words)
{
    *match = (struct match){.query = query};
    buffer_init(&match->words, FOLDED_GROWTH * LIMIT_RATIONALE_BYTES);
    buffer_init(&match->folded, FOLDED_GROWTH * LIMIT_COMMAND_BYTES);
    buffer_init(&match->hits, LIMIT_PAGE_BYTES);
    fold(words, &match->words);
    for (size_t start = 0, end = 0; start < match->words.size; start = ++end) {
        while (end < match->words.size && match->words.data[end] != ' ') {
            end++;
        }
        if (end > start && match->word_count == MATCH_WORDS_MAX) {
            return false;
        }
        if (end > start) {
            match->word[match->word_count++] = slice_of(match->words.data + start, end - start);
        }
    }
    return true;
}

enum conclave_code match_open(struct match *match, const struct query *query, const char *field,
                              struct slice words)
{
    bool are_few = open_words(match, query, words);
    if (words.size > LIMIT_TITLE_BYTES) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "%s has more than %u bytes", field,
                            LIMIT_TITLE_BYTES);
    }
    TRY(match->words.status);
    if (!are_few) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "search for at most %u words",
                            MATCH_WORDS_MAX);
    }
    return match->word_count > 0
               ? CONCLAVE_OK
               : query_refuse(query, CONCLAVE_BAD_REQUEST, "%s has nothing to search for", field);
}

enum conclave_code match_open_hits(struct match *match, const struct query *query,
                                   struct slice words, bool is_phrase)
{
    bool are_few = open_words(match, query, words);
    match->lists_hits = true;
    match->is_literal = match->word_count == 0;
    if (words.size > 0 && (is_phrase || !are_few || match->is_literal)) {
        match->word[0] = match->is_literal ? words : buffer_slice(&match->words);
        match->word_count = 1;
    }
    return match->words.status;
}

void match_close(struct match *match)
{
    buffer_close(&match->words);
    buffer_close(&match->folded);
    buffer_close(&match->hits);
}

void match_begin(struct match *match)
{
    match->missing = (1u << match->word_count) - 1;
    match->work += OBJECT_WORK;
    match->hits_have_all = false;
    match->hits.size = match->hit_count = 0;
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
    if (match->is_literal) {
        buffer_append(&match->folded, text.data, text.size);
    } else {
        fold(text, &match->folded);
    }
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
    return match_add_shown(match, text, "", false);
}

static void list_hit(struct match *match, struct slice text, const char *field, bool is_binary)
{
    uint8_t digest[SHA256_BYTES];
    struct buffer excerpt;
    buffer_init(&excerpt, 2 * EXCERPT_BYTES);
    if (!is_binary) {
        match_excerpt(match, text, &excerpt);
    }
    sha256(text, digest);
    struct codec_map map = codec_map_begin(&match->hits);
    pair_text(&match->hits, "field", field);
    pair_bytes(&match->hits, "digest", slice_of(digest, sizeof digest));
    pair_string(&match->hits, "excerpt", buffer_slice(&excerpt));
    codec_map_end(map);
    match->hit_count++;
    if (match->failure == CONCLAVE_OK) {
        match->failure = excerpt.status == CONCLAVE_OK ? match->hits.status : excerpt.status;
    }
    buffer_close(&excerpt);
}

bool match_add_shown(struct match *match, struct slice text, const char *field, bool is_binary)
{
    uint32_t missing_before = match->missing;
    match->missing = (1u << match->word_count) - 1;
    bool has_any = find(match, text) != MATCH_NOWHERE;
    bool has_all = match_is_complete(match);
    match->missing &= missing_before;
    if (has_all && !match->hits_have_all) {
        match->hits_have_all = true;
        match->hits.size = match->hit_count = 0;
    }
    if (match->lists_hits && match->hit_count < HITS_MAX &&
        (match->hits_have_all ? has_all : has_any)) {
        list_hit(match, text, field, is_binary);
    }
    return has_any;
}

void match_write_hits(const struct match *match, uint64_t entry, struct slice author,
                      struct slice kind, struct buffer *item)
{
    if (match->hit_count > 0 && match->failure == CONCLAVE_OK) {
        pair_u64(item, "entry", entry);
        pair_string(item, "author", author);
        pair_string(item, "kind", kind);
        codec_write_text(item, "texts");
        codec_write_array(item, match->hit_count);
        codec_write_raw(item, buffer_slice(&match->hits));
    }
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
