/* See chance.h. Uses integers only, so that all nodes get the same result. */
#include "client/report/insight/chance.h"

typedef unsigned __int128 wide;

uint64_t chance_share(uint64_t have, uint64_t of)
{
    ASSERT(have <= of && of > 0);
    return (uint64_t)((wide)have * CHANCE_SHARE_ONE / of);
}

uint64_t chance_of(const uint64_t *shares, size_t count, uint64_t same, uint64_t *work)
{
    ASSERT(same <= count);
    size_t most = count - (size_t)same; /* the most questions on which the pair may differ */
    uint64_t sum = 0;
    /* work[j] is the probability of j differences among the questions considered so far. */
    work[0] = CHANCE_ONE;
    for (size_t j = 1; j <= most; j++) {
        work[j] = 0;
    }
    for (size_t i = 0; i < count; i++) {
        uint64_t differs = CHANCE_SHARE_ONE - shares[i];
        for (size_t j = i < most ? i + 1 : most; j > 0; j--) {
            work[j] = (uint64_t)(((wide)work[j] * shares[i] + (wide)work[j - 1] * differs) /
                                 CHANCE_SHARE_ONE);
        }
        work[0] = (uint64_t)((wide)work[0] * shares[i] / CHANCE_SHARE_ONE);
    }
    for (size_t j = 0; j <= most; j++) {
        sum += work[j];
    }
    return sum;
}

bool chance_is_rare(uint64_t chance, uint64_t cases)
{
    return (wide)chance * CHANCE_ASSEMBLIES * cases <= CHANCE_ONE;
}
