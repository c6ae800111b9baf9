// The constitution in force, or an earlier version of it.
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { list } from '../lib/pages.ts';
import { useConstitution } from '../lib/reader.ts';
import { Time } from '../lib/time.tsx';
import { pageOf } from '../lib/todo.ts';
import { Member } from '../parts/comment.tsx';
import { Markdown } from '../parts/markdown.tsx';
import { Heading, Loaded, Section, Table } from '../parts/parts.tsx';
import { PolicyCard, TrackCard } from '../parts/rule_cards.tsx';

const Adopted = ({ by, proposal, decision, time }: Api.Constitution) => (
  <>
    adopted <Time at={time} /> by{' '}
    {decision ? (
      <a href={pageOf(`decision/${decision}`)}>the vote on {proposal}</a>
    ) : (
      by && <Member id={by} />
    )}
  </>
);

function Versions({ shown, latest }: { shown: string; latest: string }) {
  const versions = useLoaded(`constitutions up to ${latest}`, () =>
    list('constitution/versions', {}, 'id'),
  );
  return (
    <Section title="Versions">
      <Loaded from={versions}>
        {(items) => (
          <ul class="list">
            {[...items].reverse().map((each) => (
              <li>
                {each.version === shown ? (
                  <b>Version {each.version}</b>
                ) : (
                  <a href={`/constitution?version=${each.version}`}>Version {each.version}</a>
                )}
                , <Adopted {...each} />
              </li>
            ))}
          </ul>
        )}
      </Loaded>
    </Section>
  );
}

const Groups = ({ file, words }: Api.ConstitutionGetAnswer) => (
  <Section title="Groups">
    <ul class="list">
      {Object.entries(file.groups ?? {}).map(([id, { title }]) => (
        <li class="row spread">
          <a href={`/${pathOf('groups', id)}`}>{title ? `${title} (${id})` : id}</a>
          <span class="quiet small">{words?.groups[id].size}</span>
        </li>
      ))}
    </ul>
  </Section>
);

const Powers = ({ words }: Api.ConstitutionGetAnswer) => (
  <Section title="Powers">
    <p>Their holders can act alone. Everything else needs a proposal that is enacted.</p>
    <Table
      caption="Powers and their holders"
      columns={['What', 'Who']}
      rows={Object.values(words?.powers ?? {}).map(({ allows, holders }) => [allows, holders])}
    />
  </Section>
);

function File({ answer, latest }: { answer: Api.ConstitutionGetAnswer; latest: string }) {
  const { file, words, version } = answer;
  return (
    <>
      <p class="lead">
        {file.title}, version {version}, <Adopted {...answer} />. It binds everybody.
      </p>
      {version !== latest && (
        <p class="note warn">
          This version is no longer in force. <a href="/constitution">Read version {latest}</a>
        </p>
      )}
      {file.text && (
        <Section title="Text">
          <Markdown text={file.text} />
        </Section>
      )}
      <div class="cards">
        {Object.keys(file.groups ?? {}).length > 0 && <Groups {...answer} />}
        <Powers {...answer} />
      </div>
      <h2>Tracks</h2>
      {file.default_category && (
        <p>A proposal without a category has the category {file.default_category}.</p>
      )}
      <div class="cards">
        {Object.entries(file.tracks ?? {}).map(([id, track]) => (
          <TrackCard id={id} track={track} words={words?.tracks[id]} />
        ))}
      </div>
      <h2>Rules</h2>
      <div class="cards">
        {Object.entries(file.policies ?? {}).map(([id, policy]) => (
          <PolicyCard id={id} policy={policy} words={words?.policies[id]} />
        ))}
      </div>
      <Versions shown={version} latest={latest} />
      <p class="quiet small">
        Its meetings are in the <a href="/calendar">calendar</a>. To amend it, edit what{' '}
        <code>conclave constitution show</code> prints, and submit it with{' '}
        <code>conclave constitution propose</code>.
      </p>
    </>
  );
}

function Version({ version, latest }: { version: string; latest: string }) {
  const answer = useAnswer('constitution', { version });
  return <Loaded from={answer}>{(found) => <File answer={found} latest={latest} />}</Loaded>;
}

const None = () => (
  <>
    <p class="note warn">
      This cluster has no constitution, so its chairs can overrule everything.
    </p>
    <p>
      Any chair can admit members, change the <a href="/policies">rules and tracks</a>, and end a
      vote. A constitution binds everybody. A chair writes one with{' '}
      <code>conclave constitution new</code>.
    </p>
  </>
);

export function Constitution({ search }: { search: URLSearchParams }) {
  const cluster = useConstitution();
  return (
    <>
      <Heading
        title="Constitution"
        actions={
          cluster.value?.constitution && (
            <a class="button" href="/notices">
              Notices
            </a>
          )
        }
      />
      <Loaded from={cluster}>
        {({ constitution }) =>
          constitution ? (
            <Version
              version={search.get('version') ?? constitution.version}
              latest={constitution.version}
            />
          ) : (
            <None />
          )
        }
      </Loaded>
    </>
  );
}
