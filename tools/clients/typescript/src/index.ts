// What the package exports. The web pages import the modules themselves.
export type * as Api from './answers.ts';
export { Conclave, type Accepted, type Joining, type Options, type Query } from './conclave.ts';
export type { EventType, Following } from './events.ts';
export type { Item, ListRoute, Route } from './gateway.ts';
export { Key } from './key.ts';
export { Problem, type Restored } from './problem.ts';
export type { Place } from './receipts.ts';
export type { Kind } from './sign.ts';
export { keyOfText, keyText, type Signer } from './signer.ts';
export { NotProven } from './verify/checks.ts';
export { isSignedBy, verifyReceipt, type Expectations, type Proof } from './verify/receipt.ts';
export { KeyNeeded } from './verify/signers.ts';
export type { Answer, Voting } from './voting.ts';
