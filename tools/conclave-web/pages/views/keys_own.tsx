// The keys and the delegations of the member who is signed in.
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, isNotFound, pathOf } from '../lib/api.ts';
import { forget, keyText, type Identity } from '../lib/keys.ts';
import { aboutMember } from '../lib/people.ts';
import { navigate } from '../lib/router.ts';
import { fromHex } from '../lib/sign.ts';
import { Time } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { OwnDelegations } from '../parts/delegations.tsx';
import { Input } from '../parts/input.tsx';
import { keysInForce } from '../parts/new_keys.tsx';
import { Badge, Failure, Loaded, Section } from '../parts/parts.tsx';

/** Shows since when a key is in force, which is the time of its log entry. */
export function Since({ index }: { index: string }) {
  const { value } = useLoaded(`since ${index}`, () => get('log/events', { from: index, limit: 1 }));
  const [event] = value?.items ?? [];
  return (
    event?.index === index && (
      <>
        since <Time at={event.time} />
      </>
    )
  );
}

/**
 * Shows a key. `first` is true if the member was admitted with it, and `last` if it is their only
 * one.
 */
function Key({
  entry,
  own,
  first,
  last,
}: {
  entry: Api.MemberKey;
  own: boolean;
  first: boolean;
  last: boolean;
}) {
  const key = fromHex(entry.key);
  const name = entry.name || (first ? 'First key' : 'Key without a name');
  return (
    <li class="stack">
      <div class="row spread">
        <span>
          <strong>{name}</strong> {own && <Badge tone="accent">this browser</Badge>}
        </span>
        <span class="quiet small">
          <Since index={entry.from} />
        </span>
      </div>
      <p class="quiet small id">{keyText(key)}</p>
      {!last && (
        <Act
          label="Remove this key"
          confirm={`Remove “${name}”`}
          danger
          command={() => ({ kind: 'member.remove-key', body: { key } })}
          onDone={own ? forget : undefined}
        >
          <p>
            <strong>
              {own
                ? 'This browser will be signed out for good.'
                : `“${name}” can no longer sign as you.`}
            </strong>{' '}
            The key and its file never work again. Votes that it has signed stay valid.
          </p>
        </Act>
      )}
    </li>
  );
}

function AddDevice() {
  const [request, setRequest] = useState('');
  const open = (event: SubmitEvent) => {
    event.preventDefault();
    navigate(`/keys/add?request=${encodeURIComponent(request)}`);
  };
  return (
    <Section title="Add another device">
      <p>
        On the new device, open this site, choose “Sign in” and then “I am a member on another
        device”. Scan the code that it shows, or paste its link here.
      </p>
      <form class="row bottom" onSubmit={open}>
        <Input
          label="Link or request of the new device"
          value={request}
          change={setRequest}
          required
          spellcheck={false}
        />
        <button>Go on</button>
      </form>
    </Section>
  );
}

function SignOut({ only }: { only: boolean }) {
  const [asked, setAsked] = useState(false);
  return (
    <Section title="Sign out">
      <p>This deletes the key from this browser. Your membership and your votes stay.</p>
      {asked ? (
        <div class="ask bad stack">
          <p>
            <strong>
              {only
                ? 'This is your only key. Have you saved its file?'
                : 'Another device, or your key file, can bring you back.'}
            </strong>
            {only &&
              ' Without the file you can never sign as yourself again: ' +
                'the browser cannot hand out the key later.'}
          </p>
          <div class="row">
            <button class="danger filled" onClick={forget}>
              Sign out, and delete the key here
            </button>
            <button onClick={() => setAsked(false)}>Not now</button>
          </div>
        </div>
      ) : (
        <div>
          <button class="danger" onClick={() => setAsked(true)}>
            Sign out
          </button>
        </div>
      )}
    </Section>
  );
}

/** Shows a warning if the member cannot vote with this browser's key. */
function Trouble({ member, known }: { member: Api.Member; known: boolean }) {
  if (!known)
    return (
      <p class="note bad" role="alert">
        The cluster does not accept the key of this browser: it was removed or replaced. Sign out,
        and sign in with a valid key.
      </p>
    );
  if (member.status === 'suspended')
    return (
      <p class="note warn">You are suspended. You can vote only in polls that were open before.</p>
    );
  return null;
}

export function OwnKeys({ who }: { who: Identity }) {
  const answer = useAnswer('members/{id}', { id: who.member }, aboutMember(who.member));
  const own = keyText(who.publicKey);
  const isUnknown = isNotFound(answer.problem);
  return (
    <>
      <h1 tabindex={-1}>Signed in as {who.member}</h1>
      {isUnknown ? (
        <>
          <Failure
            problem={
              new Error(
                `This cluster has no member ${who.member}. ` +
                  'Ask to be admitted, or sign in with another key file.',
              )
            }
          />
          <SignOut only />
        </>
      ) : (
        <Loaded from={answer}>
          {(member) => {
            const keys = keysInForce(member);
            const isOwn = (entry: Api.MemberKey) => keyText(fromHex(entry.key)) === own;
            return (
              <>
                <Trouble member={member} known={keys.some(isOwn)} />
                <p class="row">
                  <a class="button main" href="/">
                    See what waits for you
                  </a>
                  <a href={`/${pathOf('members', member.id)}`}>Your votes and proposals</a>
                  {!member.powers && member.roles.includes('chair') && (
                    <a href="/chair">For chairs</a>
                  )}
                </p>
                <Section title="Your keys">
                  <p>
                    Each device that signs as you has a key of its own. Remove the key of a lost
                    device at once.
                  </p>
                  <ul class="list">
                    {keys.map((entry) => (
                      <Key
                        key={entry.key}
                        entry={entry}
                        own={isOwn(entry)}
                        first={entry.from === member.index}
                        last={keys.length === 1}
                      />
                    ))}
                  </ul>
                </Section>
                <OwnDelegations member={member} />
                <AddDevice />
                <SignOut only={keys.length < 2} />
              </>
            );
          }}
        </Loaded>
      )}
    </>
  );
}
