/* The refusals about parts of entries that are set aside. refusals.h has the format. */
#ifndef CODEC_REFUSALS_HALT_H
#define CODEC_REFUSALS_HALT_H

#define REFUSALS_OF_HALTS(X)                                                               \
    X(COMMAND_SET_ASIDE, "command_set_aside", SET_ASIDE, WITH_ENTRY,                       \
      "the nodes could not apply this command in entry {entry}, and a chair has set it "   \
      "aside: it had no effect. Do not send the same again before the nodes are upgraded") \
    X(NOT_HALTED, "not_halted", BAD_VALUE, WITH_ENTRY,                                     \
      "nothing was set aside by this command: the nodes are not halted at that part of "   \
      "entry {entry}")

#endif
