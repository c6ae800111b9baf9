// Where the steps of a track lead (docs/reference/STEPS.md).
import type * as Api from 'conclave-client/answers.ts';

type Steps = Api.TrackMap['steps'];

export const routesOf = (step: Steps[number]) => ('routes' in step ? step.routes : undefined);

/** Returns whether any step has routes. */
export const hasRoutes = (steps: Steps) => steps.some((step) => routesOf(step) !== undefined);

/** Returns the index of the step that follows if a step succeeds, or -1 if none does. */
export function onward(steps: Steps, from: number) {
  const target = routesOf(steps[from])?.[steps[from].kind === 'vote' ? 'passed' : 'done'];
  if (target === undefined) return from + 1 < steps.length ? from + 1 : -1;
  return steps.findIndex(({ name }) => name === target);
}

/** Returns the indexes of the steps from this one on, if each of them succeeds. */
export function wayFrom(steps: Steps, from: number) {
  const way: number[] = [];
  for (let at = from; at in steps && !way.includes(at); at = onward(steps, at)) way.push(at);
  return way;
}

/** Returns the indexes of the steps that follow only if some step does not succeed. */
export function detoursFrom(steps: Steps, from: number) {
  const reached = wayFrom(steps, from);
  const usual = reached.length;
  for (const at of reached)
    for (const target of Object.values(routesOf(steps[at]) ?? {})) {
      const way = wayFrom(
        steps,
        steps.findIndex(({ name }) => name === target),
      );
      reached.push(...way.filter((each) => !reached.includes(each)));
    }
  return reached.slice(usual);
}
