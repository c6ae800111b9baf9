// Finds the members who have the names of a list, while an officer is still editing it.
import type * as Api from 'conclave-client/answers.ts';
import { useMemo } from 'preact/hooks';
import { useLoaded } from './answer.ts';
import { memberAddresses, type MemberAddress } from './mail.ts';
import { membersWithNames } from './members.ts';
import { changesMember } from './people.ts';
import { useSettled } from './settled.ts';

const ADDRESSES_MAX = 1000; // of one request

type Known = {
  asked: Set<string>;
  members: Map<string, Api.Member>;
  addresses: Map<string, MemberAddress>;
};

async function lookUp(known: Known, names: string[], hasMailer: boolean) {
  const members = await membersWithNames(names);
  for (let from = 0; hasMailer && from < members.length; from += ADDRESSES_MAX) {
    const ids = members.slice(from, from + ADDRESSES_MAX).map(({ id }) => id);
    // Addresses only tell members of one name apart, so a mailer that is down must stop nobody.
    for (const found of await memberAddresses(ids).catch(() => []))
      known.addresses.set(found.id, found);
  }
  for (const member of members) known.members.set(member.id, member);
  for (const name of names) known.asked.add(name);
}

/** Returns the members found so far with their addresses, and whether all names were looked up. */
export function useNamesakes(names: string[], hasMailer: boolean) {
  const lines = useSettled([...new Set(names)].join('\n'));
  const known = useMemo<Known>(
    () => ({ asked: new Set(), members: new Map(), addresses: new Map() }),
    [hasMailer],
  );
  const { problem } = useLoaded(
    lines ? `namesakes ${hasMailer} ${lines}` : null,
    (_, isOutdated) => {
      const wanted = lines.split('\n').filter((name) => isOutdated || !known.asked.has(name));
      return lookUp(known, wanted, hasMailer);
    },
    changesMember,
  );
  return {
    members: [...known.members.values()],
    addresses: [...known.addresses.values()],
    complete: names.every((name) => known.asked.has(name)),
    problem,
  };
}
