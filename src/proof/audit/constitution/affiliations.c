/* See affiliations.h. */
#include "proof/audit/constitution/affiliations.h"

#include "common/codec/utf8.h"

uint32_t audit_affiliation_at(const struct audit_person *person, uint64_t moment)
{
    const struct audit_declaration *declaration = person->declared;
    while (declaration != NULL && declaration->moment > moment) {
        declaration = declaration->earlier;
    }
    return declaration == NULL ? 0 : declaration->affiliation;
}

static bool within(uint32_t letter, uint32_t first, uint32_t last)
{
    return letter >= first && letter <= last;
}

/* Converts a letter of ASCII, Latin-1, Latin Extended-A, basic Greek or Cyrillic to lower case. */
static uint32_t lower(uint32_t letter)
{
    if (within(letter, 'A', 'Z') || (within(letter, 0xc0, 0xde) && letter != 0xd7) ||
        within(letter, 0x391, 0x3ab) || within(letter, 0x410, 0x42f)) {
        return letter + 0x20;
    }
    if (within(letter, 0x100, 0x12f) || within(letter, 0x132, 0x137) ||
        within(letter, 0x14a, 0x177)) {
        return letter | 1;
    }
    if (within(letter, 0x139, 0x148) || within(letter, 0x179, 0x17e)) {
        return letter + letter % 2;
    }
    return within(letter, 0x400, 0x40f) ? letter + 0x50 : letter == 0x3c2 ? 0x3c3 : letter;
}

enum conclave_code audit_affiliation_declare(struct audit_people *people,
                                             struct audit_person *person, struct slice text,
                                             uint64_t locked_until_ms)
{
    if (text.size > LIMIT_AFFILIATION_BYTES) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct audit_declaration *made = paged_allocate(people->heap, 1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *made = (struct audit_declaration){.moment = ++people->declarations,
                                       .locked_until_ms = locked_until_ms,
                                       .earlier = person->declared,
                                       .next = people->first_declaration};
    person->declared = people->first_declaration = made;
    memcpy(made->text, text.data, text.size);
    size_t count = 0;
    uint32_t letter;
    size_t size;
    while (text.size > 0 && (size = codec_utf8_decode(text, &letter)) > 0) {
        text = slice_of(text.data + size, text.size - size);
        if (letter != ' ') {
            made->letters[count++] = lower(letter);
        }
    }
    if (count == 0) {
        return CONCLAVE_OK;
    }
    const struct slice key = slice_of(made->letters, count * sizeof letter);
    const struct audit_declaration *first = audit_index_find(&people->affiliations, key);
    size_t known = people->affiliations.count;
    if (people->original != NULL) {
        first = first != NULL ? first : audit_index_find(&people->original->affiliations, key);
        known += people->original->affiliations.count;
    }
    made->affiliation = first != NULL ? first->affiliation : (uint32_t)known + 1;
    return first != NULL ? CONCLAVE_OK
                         : audit_index_put(&people->affiliations, people->heap, made, key);
}
