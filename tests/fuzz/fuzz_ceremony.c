/* Fuzzes src/common/hidden/pedersen.h: the words of a join, a deal and a confirm. Changed words are
 * refused, except where only a later stage can tell: a false promise then stops the deal, and a
 * false box is blamed on its dealer, never on an honest seat.
 *
 * fuzz: -max_len=128
 */
#include <sodium.h>
#include <stdlib.h>

#include "fuzz/edits.h"
#include "support/keyholders.h"

#define SEATS 3u
#define LIAR  2u

static struct keyholders holders;

void fuzz_open(void)
{
    ASSERT(sodium_init() >= 0);
    keyholders_meet(&holders, SEATS, 2, PEDERSEN_DONE);
}

static struct slice honest_words(uint32_t seat, enum pedersen_stage stage)
{
    return slice_of(holders.words[seat][stage], pedersen_words_size(&holders.ceremony, stage));
}

static void check_blame(const struct pedersen *ceremony)
{
    for (uint32_t seat = 0; seat < LIAR; seat++) {
        bool is_changed = memcmp(ceremony->seats[LIAR].deal.boxes[seat],
                                 holders.ceremony.seats[LIAR].deal.boxes[seat],
                                 PEDERSEN_BOX_BYTES) != 0;
        ASSERT(pedersen_blame(ceremony, seat, holders.seeds[seat]) == (is_changed ? LIAR : seat));
    }
}

static void check_false_promise(struct pedersen *ceremony)
{
    ASSERT(!pedersen_accept(ceremony, LIAR, PEDERSEN_DEAL, honest_words(LIAR, PEDERSEN_DEAL)));
}

/* Input: a byte that selects the stage, then edits of the last seat's words. */
void fuzz_run(struct slice input)
{
    static const size_t proven_bytes[] = {4 * 32, (2 + 4) * 32, 5 * 32};
    enum pedersen_stage stage = (enum pedersen_stage)(fuzz_take(&input) % PEDERSEN_DONE);
    struct pedersen ceremony = holders.ceremony;
    for (uint32_t seat = 0; seat < SEATS; seat++) {
        ceremony.seats[seat].next = (enum pedersen_stage)(stage + (seat != LIAR));
    }
    struct slice honest = honest_words(LIAR, stage);
    size_t size;
    uint8_t *words = edits_apply(honest, input, &size);
    bool accepted = pedersen_accept(&ceremony, LIAR, stage, slice_of(words, size));
    ASSERT(accepted ==
           (size == honest.size && memcmp(words, honest.data, proven_bytes[stage]) == 0));
    if (accepted && stage == PEDERSEN_DEAL) {
        check_blame(&ceremony);
    } else if (accepted && memcmp(words, honest.data, size) != 0) {
        check_false_promise(&ceremony);
    }
    free(words);
}

void fuzz_seeds(void)
{
    edits_seed("join", "0");
    edits_seed("deal", "1");
    edits_seed("confirm", "2");
}
