/* conclave: the command line of a Conclave cluster. */
#include <stdio.h>

#include "common/auth/process.h"
#include "commands/commands.h"
#include "common/base/bundle.h"
#include "common/tls/tls.h"

int main(int argc, char **argv)
{
    if (auth_process_protect() != CONCLAVE_OK) {
        (void)fputs("conclave: the process could not be kept from dumping its memory\n", stderr);
        return 1;
    }
    if (!tls_start_for_command()) {
        (void)fputs("conclave: OpenSSL does not start\n", stderr);
        return 1;
    }
    bundle_start();
    return cli_main(argc, argv);
}
