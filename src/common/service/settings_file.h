/* Reads settings from an INI file. */
#ifndef SERVICE_SETTINGS_FILE_H
#define SERVICE_SETTINGS_FILE_H

#include "common/service/settings.h"

/* Sets the settings that the file contains. Stops at the first wrong line, and returns CONFIG with
 * `error` set ("FILE:LINE: problem"). */
enum conclave_code settings_read_file(const char *path, struct settings *settings,
                                      struct settings_error *error) MUST_USE;

/* Reads the file of a running program again, for a reload. Logs each setting that has changed and
 * so needs a restart, or the file's error. */
void settings_log_changes(const struct settings *running);

#endif
