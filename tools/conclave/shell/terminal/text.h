/* Text on a terminal: the locale, and the functions of common/codec/text.h. */
#ifndef CONCLAVE_TEXT_H
#define CONCLAVE_TEXT_H

#include "common/codec/text.h"

/* Sets the locale so that wcwidth knows Unicode. Returns whether the user's own locale is UTF-8. */
bool text_start(void);

#endif
