// The parts of hidden_poll.tsx, which are loaded only for a sealed or secret poll.
import { lazy } from './lazy.tsx';

const load = () => import('./hidden_poll.tsx');

export const Progress = lazy(async () => (await load()).Progress);
export const Trustees = lazy(async () => (await load()).Trustees);
export const HiddenAnswers = lazy(async () => (await load()).HiddenAnswers);
export const NoBallot = lazy(async () => (await load()).NoBallot);
export const Opened = lazy(async () => (await load()).Opened);
export const Revisions = lazy(async () => (await load()).Revisions);
