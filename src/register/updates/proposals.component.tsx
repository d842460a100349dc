import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { PageLinks } from '#kit/ui/paged.tsx';
import { Activity } from '#sirene/parts.tsx';
import { formatSiren } from '#sirene/public.ts';
import { contentText } from '../actors/values.component.tsx';
import { ActorLink } from '../core/actor-link.component.tsx';
import { answerWords, proposalKindWords, proposalWords } from './proposals.messages.ts';
import type { DecisionTold, ProposalGroup, ProposalsPage, ToldProposal } from './proposals.queries.ts';
import { mayAccept } from './proposals.rules.ts';

type TableProps = { visit: Visit; group: ProposalGroup; ticked: ReadonlySet<string> };

/** One group of proposals: what is known beside what the reference says, and the three answers for each. */
export function ProposalTable({ visit, group, ticked }: TableProps) {
  const { lang } = visit;
  const w = inLang(proposalWords, lang);
  return (
    <DataTable
      id={`groupe-${group.kind}`}
      caption={`${proposalKindWords[group.kind].name[lang]} (${group.total})`}
      hideCaption
      dense
      rows={group.proposals}
      columns={[
        {
          head: w.colTick,
          cell: ({ key, name }) => (
            <input
              type="checkbox"
              name="take"
              value={key}
              checked={ticked.has(key)}
              aria-label={w.tick(name)}
            />
          ),
        },
        {
          head: w.colActor,
          rowHeader: true,
          cell: (one) => (
            <>
              <ActorLink visit={visit} actor={one} />
              <br />
              <small class="muted">
                <a href={visit.href(`/repertoire/${one.siren}`)}>{formatSiren(one.siren)}</a>
              </small>
            </>
          ),
        },
        { head: w.colKnown, cell: (one) => <KnownText visit={visit} one={one} /> },
        {
          head: w.colSaid,
          text: true,
          cell: (one) => (
            <>
              <SaidText visit={visit} one={one} />{' '}
              {one.beside !== null && one.enters !== null && (
                <small class="muted">
                  <bdi>{w.beside(contentText(one.enters.field, one.beside, lang))}</bdi>
                </small>
              )}
            </>
          ),
        },
        {
          head: w.colSource,
          text: true,
          cell: ({ edition }) => (
            <>
              <span lang="fr">{edition.title}</span>, {formatPartialDate(edition.publishedOn, lang)}
            </>
          ),
        },
        {
          head: w.colDecide,
          cell: (one) => (
            <div class="row">
              {mayAccept(one) && <Answer answer="accepted" label={w.accept} one={one} visit={visit} />}
              <Answer answer="refused" label={w.refuse} one={one} visit={visit} />
              {one.state === 'open' && <Answer answer="later" label={w.later} one={one} visit={visit} />}
            </div>
          ),
        },
      ]}
    />
  );
}

type LineProps = { visit: Visit; one: ToldProposal };

function Answer({ visit, one, answer, label }: LineProps & { answer: string; label: string }) {
  const w = inLang(proposalWords, visit.lang);
  return (
    <button
      class="button"
      data-kind={answer === 'accepted' ? 'secondary' : 'quiet'}
      type="submit"
      name="one"
      value={`${answer} ${one.key}`}
    >
      {label}
      <span class="visually-hidden">{w.forOne(one.name)}</span>
    </button>
  );
}

function KnownText({ visit, one }: LineProps) {
  const { lang } = visit;
  const w = inLang(proposalWords, lang);
  switch (one.kind) {
    case 'ceased':
      return <>{w.active}</>;
    case 'masked':
      return <>{w.full}</>;
    case 'reopened':
      return <>{w.endedOn(formatPartialDate(one.from, lang))}</>;
    case 'activity':
    case 'recoded':
      return <Activity naf={one.nafs?.from ?? null} lang={lang} />;
    default:
      return <bdi>{one.from}</bdi>;
  }
}

function SaidText({ visit, one }: LineProps) {
  const { lang } = visit;
  const w = inLang(proposalWords, lang);
  switch (one.kind) {
    case 'ceased':
      return <>{one.to === null ? w.ceasedUnknown : w.ceasedOn(formatPartialDate(one.to, lang))}</>;
    case 'masked':
      return <>{w.partial}</>;
    case 'reopened':
      return <>{w.active}</>;
    case 'activity':
    case 'recoded':
      return <Activity naf={one.nafs?.to ?? null} lang={lang} />;
    case 'renamed':
      return (
        <>
          <bdi>{one.to}</bdi>{' '}
          <small class="muted">({one.enters?.field === 'name' ? w.asName : w.asOther})</small>
        </>
      );
    default:
      return <bdi>{one.to}</bdi>;
  }
}

const path = '/acteurs/propositions';

interface GroupsProps {
  readonly visit: Visit;
  readonly now: ProposalsPage;
  /** The one group that is shown alone, if any. */
  readonly group: ProposalGroup['kind'] | null;
  readonly ticked: ReadonlySet<string>;
}

/** The tables inside the page's one form: each row has its own buttons. */
export function ProposalGroups({ visit, now, group, ticked }: GroupsProps) {
  return (
    <>
      {now.groups.map((one) => (
        <Group key={one.kind} visit={visit} group={one} alone={group !== null} ticked={ticked} />
      ))}
    </>
  );
}

type GroupProps = { visit: Visit; group: ProposalGroup; alone: boolean; ticked: ReadonlySet<string> };

function Group({ visit, group, alone, ticked }: GroupProps) {
  const { lang } = visit;
  const w = inLang(proposalWords, lang);
  const { name, why } = proposalKindWords[group.kind];
  const total = formatNumber(group.total, lang);
  return (
    <div class="stack" data-gap="small">
      <h2>
        {name[lang]} ({total})
      </h2>
      <p>{why[lang]}</p>
      {group.kind === 'recoded' && (
        <p>
          <input type="hidden" name="recoded" value={group.fingerprint} />
          <button class="button" type="submit" name="answer" value="recoded">
            {w.acceptAll(total)}
          </button>
        </p>
      )}
      <ProposalTable visit={visit} group={group} ticked={ticked} />
      {group.pages > 1 && !alone && (
        <p>
          <a href={visit.href(`${path}?groupe=${group.kind}`)}>{w.wholeGroup(total)}</a>
        </p>
      )}
      {alone && (
        <PageLinks
          visit={visit}
          label={proposalKindWords[group.kind].name[visit.lang]}
          page={group.page}
          pages={group.pages}
          address={(to) => `${path}?groupe=${group.kind}&page=${to}`}
        />
      )}
    </div>
  );
}

type Props = { visit: Visit; decisions: readonly DecisionTold[]; undo: (one: DecisionTold) => VNode };

/** The last answers, each to be taken back; where the profile still shows something else, that is said and can be chosen. */
export function RecentDecisions({ visit, decisions, undo }: Props) {
  const w = inLang(proposalWords, visit.lang);
  if (decisions.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="recentes">
      <h2 id="recentes">{w.recent}</h2>
      <ul class="stack" data-gap="small">
        {decisions.map((one) => (
          <DecisionLine key={one.id} visit={visit} one={one} undo={undo(one)} />
        ))}
      </ul>
    </section>
  );
}

function DecisionLine({ visit, one, undo }: { visit: Visit; one: DecisionTold; undo: VNode }) {
  const { lang } = visit;
  const w = inLang(proposalWords, lang);
  const kind = proposalKindWords[one.kind].name[lang];
  return (
    <li>
      <ActorLink visit={visit} actor={one} />
      {lang === 'fr' ? ' : ' : ': '}
      {w.recentLine(kind, answerWords[one.answer][lang], formatDay(one.at, lang))}.{' '}
      {one.instead !== null && one.field !== null && (
        <>
          <bdi>{w.instead(contentText(one.field, one.instead, lang))}</bdi>{' '}
          <a href={visit.href(`/acteurs/${one.slug}/valeurs/${one.field}`)}>
            {w.choose}
            <span class="visually-hidden">{w.forOne(one.name)}</span>
          </a>
        </>
      )}
      {undo}
    </li>
  );
}
