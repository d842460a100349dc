import type { ComponentChildren, VNode } from 'preact';
import { Mark } from '#evidence/parts.tsx';
import type { Commitment } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { RowBar } from '#kit/ui/record/parts-bar.tsx';
import { PropertyList } from '#kit/ui/record/properties.tsx';
import { capitalised } from '../core/wording.rules.ts';
import { ballotModes } from '../law/ballot-mode.rules.ts';
import { amendmentStates } from '../model/amendment-state.rules.ts';
import {
  type CountName,
  type Deliberation,
  type DeliberationVersion,
  hasSides,
  isWithoutVote,
  type MarkedCount,
} from '../model/deliberation.rules.ts';
import { SourceTitle } from '../model/source.component.tsx';
import { debateWords } from '../sittings/debate.messages.ts';
import { resultWords } from '../votes/messages.ts';
import { DeliberationDate } from './card.component.tsx';
import { changedLines } from './complete.rules.ts';
import { VoteCounts } from './counts.component.tsx';
import type { AmendmentResult } from './detail.queries.ts';
import { type BlockLine, blockLinesOf, headerBlock, printedLines } from './figures.rules.ts';
import { blockWords, deliberationWords, outcomeWords, positionWords } from './messages.ts';

/** A count with its mark; what is not known is said, never shown as zero (GRE-03). */
export function Counted({ visit, count }: { visit: Pick<Visit, 'lang'>; count: MarkedCount }) {
  const w = inLang(deliberationWords, visit.lang);
  return (
    <>
      {count.value === null ? (
        <span class="unknown">{w.unknown}</span>
      ) : (
        <span class="num">{formatNumber(count.value, visit.lang)}</span>
      )}{' '}
      <Mark visit={visit} mark={count.mark} />
    </>
  );
}

interface Props {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly deliberation: Deliberation;
}

/** What identifies the act: day, number, matter, ballot, sitting; unknown is said. */
export function DeliberationAct({ visit, deliberation }: Props) {
  const w = inLang(deliberationWords, visit.lang);
  const { number, matter, mode, sitting } = deliberation;
  return (
    <Card id="act" title={w.act}>
      <dl class="facts" data-kind="properties">
        <Fact term={w.assembly}>
          <a href={visit.href('/conseil')}>{deliberation.assembly.name}</a>
        </Fact>
        <Fact term={w.date}>
          <DeliberationDate visit={visit} dated={deliberation} />
        </Fact>
        {sitting && (
          <Fact term={w.sitting}>
            <a href={visit.href(`/conseil/seances/${sitting.slug}`)}>
              {w.sittingItem(sitting.title[visit.lang], sitting.rank)}
            </a>
          </Fact>
        )}
        <Fact term={w.number}>
          {number === null ? <span class="unknown">{w.unknown}</span> : number.text}
          {number?.source && (
            <>
              {' '}
              (<SourceTitle source={number.source} />)
            </>
          )}
        </Fact>
        <Fact term={w.matter}>
          {matter === null ? (
            <span class="unknown">{w.unknown}</span>
          ) : (
            `${matter.code} ${matter.name[visit.lang]}`
          )}
        </Fact>
        <Fact term={w.mode}>
          {mode === null ? (
            <span class="unknown">{w.unknown}</span>
          ) : mode === 'noted' ? (
            w.notedMode
          ) : mode === 'no_ballot' ? (
            w.noBallotMode
          ) : (
            ballotModes[mode][visit.lang]
          )}
        </Fact>
      </dl>
    </Card>
  );
}

/** Who presented, which groups spoke and how long it took: « environ » when the source says so (GRE-12). */
export function DeliberationDebate({ visit, deliberation }: Props) {
  const w = inLang(deliberationWords, visit.lang);
  const { rapporteur, minutes, positions } = deliberation;
  const durations = [
    { term: w.presentation, value: minutes.presentation },
    { term: w.total, value: minutes.total },
  ].flatMap(({ term, value }) => (value ? { term, value } : []));
  const stances = (['for', 'reservations', 'against'] as const).map((stance) => {
    const groups = positions.filter(({ position }) => position === stance).map(({ group }) => group);
    return groups.length > 0 && { term: w.spoke[stance], value: groups.join(', ') };
  });
  if (rapporteur === null && durations.length === 0 && !stances.some(Boolean)) return null;
  const properties = [
    rapporteur && {
      term: w.rapporteur,
      value: (
        <>
          <b>{rapporteur.name}</b>
          {rapporteur.capacity && `, ${rapporteur.capacity[visit.lang]}`}
        </>
      ),
    },
    ...durations.map(({ term, value }) => ({
      term,
      value: minutes.precision === 'about' ? w.about(value) : w.exactly(value),
    })),
    ...stances,
  ];
  return (
    <Card id="debate" title={w.debate}>
      <PropertyList properties={properties} />
    </Card>
  );
}

/** The result in words, then the voices that are known; never a count that the source does not give (GRE-02). */
export function DeliberationResult({
  visit,
  deliberation,
  pledges,
  children,
}: Props & { pledges: number; children?: ComponentChildren }) {
  const w = inLang(deliberationWords, visit.lang);
  const { counts, outcome } = deliberation;
  return (
    <Card id="result" title={w.result} link={{ href: '#sources', label: w.sources }}>
      {outcome === 'adopted' && <p>{w.adopted(deliberation.title[visit.lang], pledges)}</p>}
      {(outcome === 'rejected' || outcome === 'not_adopted') && (
        <p>{w.notAdopted(deliberation.title[visit.lang])}</p>
      )}
      <p class="result-verdict">{capitalised(deliberation.wording[visit.lang])}.</p>
      {outcome === 'noted' && <p>{resultWords.noVote[visit.lang]}</p>}
      {outcome === 'appointed' && <p>{isWithoutVote(deliberation) ? w.noBallot : w.noSides}</p>}
      {hasSides(deliberation) && <VoteCounts visit={visit} counts={counts} />}
      {children}
    </Card>
  );
}

const attendance: readonly BlockLine[] = [
  'inOffice',
  'quorum',
  'present',
  'represented',
  'voters',
  'cast',
  'blank',
  'null',
  'notTakingPart',
];

/** The other numbers of the header block of minutes, each with its mark. */
export function DeliberationAttendance({ visit, deliberation }: Props) {
  const w = inLang(deliberationWords, visit.lang);
  const block = headerBlock(deliberation);
  const borne = blockLinesOf(deliberation);
  return (
    <Card id="attendance" title={w.attendance}>
      <dl class="facts" data-kind="properties">
        {printedLines(deliberation.mode, attendance)
          .filter((line) => borne.includes(line))
          .map((line) => (
            <Fact key={line} term={blockWords[line][visit.lang]}>
              <Counted visit={visit} count={block[line]} />
            </Fact>
          ))}
      </dl>
      <p class="muted">
        {w.quorumArticle} {borne.includes('cast') && w.castArticle}
      </p>
    </Card>
  );
}

interface DeliberationThreadProps {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly deliberation: Deliberation;
  readonly promises: readonly Commitment[];
}

/** From the dossier to the vote to the euro, one link each; an amount that is not known is a step that is missing. */
export function DeliberationThread({ visit, deliberation, promises }: DeliberationThreadProps) {
  const w = inLang(deliberationWords, visit.lang);
  const { subject, slug, wording, outcome } = deliberation;
  const cash = promises.find((one) => one.kind === 'cash') ?? null;
  const cents = cash?.now.amountCents ?? null;
  if (subject === null && cash === null && deliberation.standing !== 'historical') return null;
  return (
    <Card id="thread" title={w.thread}>
      <ol class="thread">
        {subject !== null && (
          <li class="thread-step" data-kind="figure">
            <p class="thread-kind">{w.threadFile}</p>
            <p class="thread-name">
              <a href={visit.href(`/sujets/${subject}`)}>{w.threadFileName}</a>
            </p>
          </li>
        )}
        <li class="thread-step" data-kind="vote">
          <p class="thread-kind">
            {isWithoutVote(deliberation) ? outcomeWords[outcome][visit.lang] : w.threadVote}
          </p>
          <p class="thread-name">
            <a href={visit.href(`/conseil/deliberations/${slug}`)}>{capitalised(wording[visit.lang])}</a>
          </p>
        </li>
        {(cash !== null || deliberation.standing === 'historical') && (
          <li class="thread-step" data-kind="euro" data-state={cents === null ? 'missing' : undefined}>
            <p class="thread-kind">{w.threadEuro}</p>
            <p class="thread-name">
              <a href={visit.href(cash === null ? '/engagements' : `/engagements/${cash.id}`)}>
                {cents === null ? (
                  <span class="unknown">{w.threadEuroUnknown}</span>
                ) : (
                  formatAmount(cents, visit.lang)
                )}
              </a>
            </p>
          </li>
        )}
      </ol>
    </Card>
  );
}

type InLang = { readonly visit: Pick<Visit, 'lang'> };

/** Why each version replaced the one before, and what stood there; nothing while there is one only. */
export function DeliberationVersions({ visit, deliberation }: InLang & { deliberation: Deliberation }) {
  const w = inLang(deliberationWords, visit.lang);
  const { versions } = deliberation;
  if (versions.length < 2) return null;
  const steps = versions.slice(1).map((after, index) => ({ before: versions[index] ?? after, after }));
  return (
    <Card id="versions" title={w.versions}>
      <ol class="timeline">
        {steps.toReversed().map(({ before, after }) => (
          <li key={after.version} class="moment" data-certainty="exact">
            <p class="moment-date">
              <time datetime={after.at.toISOString()}>{formatDay(after.at, visit.lang)}</time>
            </p>
            <h3>
              {w.version(after.version)} <span lang="fr">{after.reason}</span>
            </h3>
            <dl class="facts">
              {changedLines(before, after).map((line) => (
                <Fact key={line} term={nameOf(visit, line)}>
                  <del>
                    <span class="visually-hidden">{w.before} </span>
                    <Value visit={visit} line={line} version={before} />
                  </del>{' '}
                  <ins>
                    <span class="visually-hidden">{w.now} </span>
                    <Value visit={visit} line={line} version={after} />
                  </ins>
                </Fact>
              ))}
            </dl>
          </li>
        ))}
      </ol>
    </Card>
  );
}

type Line = 'date' | 'wording' | CountName;

function nameOf({ lang }: InLang['visit'], line: Line): string {
  const w = inLang(deliberationWords, lang);
  if (line === 'date') return w.date;
  return line === 'wording' ? w.result : blockWords[line][lang];
}

function Value({ visit, line, version }: InLang & { line: Line; version: DeliberationVersion }) {
  const w = inLang(deliberationWords, visit.lang);
  if (line === 'wording') return <>{version.wording[visit.lang]}</>;
  if (line !== 'date') return <Counted visit={visit} count={version.counts[line]} />;
  if (version.date === null) return <span class="unknown">{w.unknownDate}</span>;
  return <>{formatPartialDate(version.date, visit.lang)}</>;
}

const tones = {
  for: 'success',
  against: 'error',
  reservations: 'warning',
  not_mentioned: 'blank',
} as const;

const barTones = { for: 'for', against: 'against', reservations: 'signal', not_mentioned: 'light' } as const;

/** What each group said, apart from the vote; seats bear their date (GRE-08) and are never added up (GRE-11). */
export function GroupPositions({
  visit,
  deliberation,
  hasPledges,
}: Props & { readonly hasPledges?: boolean }) {
  const w = inLang(deliberationWords, visit.lang);
  const { positions } = deliberation;
  const isPast = deliberation.standing === 'historical';
  const asOf = positions.find((one) => one.described?.asOf)?.described?.asOf ?? null;
  const largest = Math.max(0, ...positions.map((one) => one.described?.seats ?? 0));
  const seats = asOf === null ? w.seats : w.seatsAsOf(formatPartialDate(asOf, visit.lang));
  return (
    <Card id="positions" title={w.positions}>
      <p class="muted">{w.positionsLead}</p>
      <DataTable
        id="positions-caption"
        caption={w.positionsCaption}
        hideCaption
        dense
        rows={positions}
        columns={[
          { head: isPast ? w.group : w.ownGroup, cell: (one) => one.group },
          {
            head: w.position,
            cell: (one) => (
              <>
                <span class="badge" data-tone={tones[one.position]}>
                  {positionWords[one.position][visit.lang]}
                </span>{' '}
                {one.mark !== 'S' && one.position !== 'not_mentioned' && (
                  <Mark visit={visit} mark={one.mark} />
                )}
                {one.objection === 'public_money' && (
                  <>
                    <br />
                    {w.publicMoney}. {hasPledges && <a href={visit.href('/engagements')}>{w.followMoney}</a>}
                  </>
                )}
              </>
            ),
          },
          isPast && {
            head: w.takenToBe,
            cell: (one) => one.described?.name ?? <span class="unknown">{w.unknown}</span>,
          },
          isPast && {
            head: seats,
            cell: ({ described, position }) =>
              described?.seats ? (
                <>
                  {described.seats}
                  <RowBar
                    parts={[
                      { value: described.seats, tone: barTones[position] },
                      { value: largest - described.seats, tone: 'rest' },
                    ]}
                  />
                </>
              ) : (
                (described?.seats ?? <span class="unknown">{w.unknown}</span>)
              ),
          },
        ]}
      />
    </Card>
  );
}

/** The short form, for another module's page: who presented, and what each group that spoke said. */
export function GroupStances({ visit, deliberation }: Props): VNode {
  const w = inLang(deliberationWords, visit.lang);
  const { rapporteur, positions } = deliberation;
  return (
    <section class="stack" data-gap="small" aria-labelledby="positions">
      <h2 id="positions">{w.positions}</h2>
      <p>{w.positionsLead}</p>
      <dl class="facts">
        {rapporteur && (
          <Fact term={w.rapporteur}>
            {rapporteur.name}
            {rapporteur.capacity && `, ${rapporteur.capacity[visit.lang]}`}
          </Fact>
        )}
        {positions
          .filter(({ position }) => position !== 'not_mentioned')
          .map(({ group, position, mark, objection }) => (
            <Fact key={group} term={group}>
              <span class="badge" data-tone={tones[position]}>
                {positionWords[position][visit.lang]}
              </span>{' '}
              <Mark visit={visit} mark={mark} /> {objection === 'public_money' && w.publicMoney}
            </Fact>
          ))}
      </dl>
    </section>
  );
}

/** What was proposed to change the text before it was voted, and how each vote went. Nothing when nothing was. */
export function DeliberationAmendments({
  visit,
  amendments,
}: {
  visit: Pick<Visit, 'lang'>;
  amendments: readonly AmendmentResult[];
}) {
  const { lang } = visit;
  const w = inLang(debateWords, lang);
  if (amendments.length === 0) return null;
  return (
    <Card id="amendments" title={w.amendments}>
      <p>{w.amendmentsLead}</p>
      <ol class="amendments">
        {amendments.map((one) => (
          <li key={one.number} class="stack" data-gap="small">
            <p>
              <strong>{one.title[lang]}</strong>
              {lang === 'fr' ? '\u00a0: ' : ': '}
              {one.prose
                ? resultWords.verdict[lang](one.prose[lang])
                : `${amendmentStates.states[one.state][lang]}.`}
            </p>
            <blockquote class="amendment-text" lang="fr">
              {one.text}
            </blockquote>
          </li>
        ))}
      </ol>
    </Card>
  );
}
