// The names of receipts' files, which are the same as on the command line.

type Place = { index: string | number; position: string | number };

export const receiptFile = (ballot: { poll: string; member: string } & Place) =>
  `${ballot.poll}.${ballot.member}.${ballot.index}-${ballot.position}.tlog-proof`;
