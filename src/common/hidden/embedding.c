/* See embedding.h. */
#include "common/hidden/embedding.h"

#include <conclave/limits.h>
#include <sodium.h>

/* One candidate in 16 is in the group. A search that stopped at the first would show the counter by
 * its duration, and so betray the ranking. We always try this many, which is enough for all but one
 * ranking in 3,900. */
#define CANDIDATES 128u

struct point embedding_make(const uint8_t *bytes, uint32_t count)
{
    ASSERT(count > 0 && count <= LIMIT_SECRET_RANKED);
    struct point candidate = {{0}}, chosen = CURVE_IDENTITY;
    for (uint32_t i = 0; i < count; i++) {
        candidate.bytes[count - i] |= (uint8_t)(bytes[i] << 6);
        candidate.bytes[count - i + 1] |= (uint8_t)(bytes[i] >> 2);
    }
    const struct point decoy = curve_base(scalar_of(1));
    unsigned found = 0;
    while (found == 0) {
        for (uint32_t i = 0; i < CANDIDATES; i++) {
            /* The decoy stands in for each candidate whose check would end early. The word 0 is a
             * point of order 4. */
            unsigned is_identity = curve_equal(candidate, CURVE_IDENTITY);
            unsigned is_zero = (unsigned)sodium_is_zero(candidate.bytes, CURVE_WORD_BYTES);
            unsigned is_tested = (unsigned)curve_is_on_curve(candidate) & ~is_identity & ~is_zero;
            struct point tested = decoy;
            curve_copy_if(is_tested != 0, &tested, &candidate, sizeof tested);
            unsigned fits = ((unsigned)curve_is_in_subgroup(tested) & is_tested) | is_identity;
            curve_copy_if((fits & ~found) != 0, &chosen, &candidate, sizeof chosen);
            found |= fits;
            sodium_increment(candidate.bytes, CURVE_WORD_BYTES);
        }
    }
    return chosen;
}

bool embedding_read(struct point point, uint8_t *bytes, uint32_t count)
{
    ASSERT(count > 0 && count <= LIMIT_SECRET_RANKED);
    for (uint32_t i = 0; i < count; i++) {
        bytes[i] = (uint8_t)(point.bytes[count - i] >> 6 | point.bytes[count - i + 1] << 2);
    }
    return point.bytes[count + 1] >> 6 == 0 &&
           sodium_is_zero(point.bytes + count + 2, CURVE_WORD_BYTES - count - 2) == 1;
}
