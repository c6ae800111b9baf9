// How long a test runs. `tests/run --long` sets CONCLAVE_LONG_TESTS=1.

// Returns `inLongRun` in the long tier, else `byDefault`.
export const byTier = (byDefault, inLongRun) => (process.env.CONCLAVE_LONG_TESTS === '1' ? inLongRun : byDefault);
