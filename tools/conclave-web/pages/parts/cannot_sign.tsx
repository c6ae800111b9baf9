// A message for pages that were loaded over plain HTTP from another machine, because browsers do
// not let them sign.

export const CannotSign = () => (
  <div class="note bad stack" role="alert">
    <p>
      <strong>You can read here, but not sign in.</strong> Browsers sign only on pages with an https
      address, or on the machine itself. This page came by plain http from{' '}
      <span class="id">{location.host}</span>.
    </p>
    <p>
      Ask who operates this cluster for its https address. Until then, the command line works:{' '}
      <code>conclave vote</code>.
    </p>
  </div>
);
