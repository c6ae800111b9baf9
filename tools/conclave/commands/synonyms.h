/* The words of other tools, and what they mean here. guess.c applies them. */
#ifndef CONCLAVE_SYNONYMS_H
#define CONCLAVE_SYNONYMS_H

enum synonym_kind {
    SYNONYM_END,
    SYNONYM_NOUN,    /* `meant` replaces the first word: a group, or a whole command */
    SYNONYM_COMMAND, /* `meant` is a whole command, which replaces a noun and its verb */
    SYNONYM_VERB,    /* `meant` has verbs, of which the first that the group has is taken */
    /* `meant` has options, of which the first that the command has is taken. "--a=b" supplies the
     * value, "WORD" turns the value into an argument, and any other word is itself the argument. */
    SYNONYM_OPTION
};

/* The texts are lists of words, separated by spaces. The first row that fits is taken. */
struct synonym {
    enum synonym_kind kind;
    const char *nouns; /* the groups to which the row applies; NULL: all */
    const char *typed;
    const char *meant;
};

extern const struct synonym synonyms[];

#endif
