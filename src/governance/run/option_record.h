/* The keys of the records about options (workflow/attached/option.h). */
#ifndef GOVERNANCE_OPTION_RECORD_H
#define GOVERNANCE_OPTION_RECORD_H

#include "governance/state/keys.h"

enum option_part {
    OPTION_SPONSOR = 1, /* option u32, revision u32, member u32: empty */
    OPTION_NOMINATION,  /* main proposal u32, member id: number of the latest nomination u32 */
    OPTION_DECLINED,    /* main proposal u32, member id: empty */
    OPTION_TIE,         /* poll u32: struct option_tie */
    OPTION_SPONSORED    /* member u32: empty; this member has been a sponsor */
};

static inline void option_key(struct key *key, enum option_part part, uint32_t number)
{
    key_begin(key, KEY_OPTION);
    key_u8(key, (uint8_t)part);
    key_u32(key, number);
}

#endif
