import type { ComponentChildren, VNode } from 'preact';
import { Mark } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { sourceName } from '../core/source-name.rules.ts';
import { shortBracket } from '../figures/data/bracket.rules.ts';
import {
  type CompanyFact,
  type FactContent,
  type FactReport,
  type FactsByType,
  type FactType,
  factTypes,
  isYearTotal,
  reportsOf,
} from '../figures/data/fact.rules.ts';
import { raisedToDate } from '../figures/data/figures.rules.ts';
import { latestHeadcount } from '../figures/data/latest-headcount.rules.ts';
import { statedNote } from '../figures/data/stated-total.rules.ts';
import {
  type FactTotal,
  isStale,
  latestFact,
  openOffices,
  statusDefinitions,
  statusPeriods,
  totalOf,
  totalRaised,
} from '../figures/data/summary.rules.ts';
import { SourceLink } from '../sources/citation.component.tsx';
import { totalText, typeText, valueText } from './display.rules.ts';
import { factWords } from './messages.ts';

function Badge({ text, tone }: { text: string; tone: 'warning' | 'info' }): VNode {
  return (
    <>
      {' '}
      <span class="badge" data-tone={tone}>
        {text}
      </span>
    </>
  );
}

/** A value, with what its reader must know about it. */
export function FactValue(props: {
  fact: FactContent & Partial<Pick<CompanyFact, 'disputed' | 'bracket'>>;
  stale?: boolean;
  lang: Lang;
}): VNode {
  const { fact, stale, lang } = props;
  const w = inLang(factWords, lang);
  return (
    <>
      {fact.bracket ? shortBracket(fact.bracket, lang) : valueText(fact, lang)}
      {stale && <Badge text={w.stale} tone="warning" />}
      {fact.disputed && <Badge text={w.disputed} tone="warning" />}
      {fact.confidential && <Badge text={w.confidential} tone="info" />}
    </>
  );
}

/** The investors of a fact and its note, on lines of their own. */
export function FactDetails({ visit, fact }: { visit: Visit; fact: FactContent }): VNode {
  return (
    <>
      {fact.parties.length > 0 && (
        <div>
          {fact.parties.map(({ name, slug }, index) => (
            <span key={name}>
              {index > 0 && ', '}
              {slug === null ? <bdi>{name}</bdi> : <a href={visit.href(`/acteurs/${slug}`)}>{name}</a>}
            </span>
          ))}
        </div>
      )}
      {fact.note !== null && <div class="muted">{fact.note}</div>}
    </>
  );
}

/** A total, and what it leaves out. */
export function Total({
  facts,
  total = totalOf(facts),
  lang,
}: {
  facts: readonly CompanyFact[];
  total?: FactTotal;
  lang: Lang;
}): VNode {
  const w = inLang(factWords, lang);
  const left = [
    statedNote(total, lang),
    total.undisclosed > 0 && w.undisclosed(total.undisclosed),
    total.foreign > 0 && w.foreign(total.foreign),
  ];
  return (
    <>
      {totalText(total, lang)}
      {left.some(Boolean) && ` (${left.filter(Boolean).join(', ')})`}
      {facts.some((one) => one.disputed) && <Badge text={w.disputed} tone="warning" />}
    </>
  );
}

function latestShown(facts: FactsByType, type: FactType, day: string): CompanyFact | null {
  return type === 'headcount' ? latestHeadcount(facts, day) : latestFact(facts, type, day);
}

/** The latest value of a type and its date; nothing when there is none. */
function Latest({ visit, facts, type }: Props & { type: FactType }): VNode | null {
  const today = civilDay(visit.ctx.now());
  const fact = latestShown(facts, type, today);
  if (fact === null) return null;
  return (
    <>
      <FactValue fact={fact} stale={isStale(fact, today)} lang={visit.lang} /> (
      {formatPartialDate(fact.date, visit.lang)})
    </>
  );
}

interface Props {
  readonly visit: Visit;
  readonly facts: FactsByType;
}

/** Totals, latest figures, offices and statuses, as a list of terms. */
export function KeyFacts({ visit, facts }: Props): VNode {
  const { lang } = visit;
  const w = inLang(factWords, lang);
  const today = civilDay(visit.ctx.now());
  const totals = { round: w.raised, grant: w.grants, debt: factTypes.debt[lang] };
  const offices = openOffices(facts, today);
  const date = (one: string): string => formatPartialDate(one, lang);
  const known = <T extends FactType>(...types: T[]): T[] =>
    types.filter(
      (type) =>
        facts[type].length > 0 ||
        (type === 'round' && raisedToDate in facts) ||
        latestShown(facts, type, today),
    );
  const valuation = latestFact(facts, 'valuation', today);
  return (
    <dl class="facts">
      {known('round', 'grant', 'debt').map((type) => (
        <Fact key={type} term={totals[type]}>
          <Total facts={facts[type]} total={type === 'round' ? totalRaised(facts) : undefined} lang={lang} />
        </Fact>
      ))}
      {known('turnover', 'headcount', 'valuation', 'exit').map((type) => (
        <Fact key={type} term={factTypes[type][lang]}>
          <Latest visit={visit} facts={facts} type={type} />
        </Fact>
      ))}
      {offices.length > 0 && (
        <Fact term={w.offices}>
          {offices.map((one) => (
            <div key={one.id}>
              <FactValue fact={one} stale={isStale(one, today)} lang={lang} />
            </div>
          ))}
        </Fact>
      )}
      {statusDefinitions.flatMap((status) =>
        statusPeriods(facts, status).map(({ from, until }) => (
          <Fact key={status.code + from} term={status.name[lang]}>
            {until === null ? w.since(date(from)) : w.between(date(from), date(until))}
            {until === null && !status.survivesFall && valuation && isStale(valuation, today) && (
              <Badge text={w.stale} tone="warning" />
            )}
            <div>
              <SourceLink source={status}>{status.definition[lang]}</SourceLink>
            </div>
          </Fact>
        )),
      )}
    </dl>
  );
}

export function hasFacts(facts: FactsByType): boolean {
  return Object.values(facts).some((ofType) => ofType.length > 0);
}

/** The section of a profile. Give it the answer of `publicFacts`; it shows nothing when there is no fact. */
export function CompanyFacts({ visit, facts, slug }: Props & { slug: string }): VNode | null {
  if (!hasFacts(facts)) return null;
  const w = inLang(factWords, visit.lang);
  return (
    <section class="stack" aria-labelledby="faits">
      <h2 id="faits">{w.title}</h2>
      <KeyFacts visit={visit} facts={facts} />
      <p>
        <a href={visit.href(`/acteurs/${slug}/faits`)}>{w.details}</a>
      </p>
    </section>
  );
}

const groups = {
  deals: ['round', 'grant', 'debt', 'exit'],
  accounts: ['turnover', 'net_turnover', 'headcount'],
  standing: ['valuation', 'held_share', 'listed', 'head_office_in_france', 'office'],
} as const satisfies Record<string, readonly FactType[]>;

interface Line {
  readonly fact: FactReport;
  readonly stale: boolean;
  /** Why it is not added to the totals; null if it is. */
  readonly leftOut: 'repeated' | 'inYearTotal' | 'reachedByRounds' | null;
}

function whyLeftOut(report: FactReport, fact: CompanyFact): Line['leftOut'] {
  if (report === fact) return 'inYearTotal';
  return isYearTotal(report) && !isYearTotal(fact) ? 'reachedByRounds' : 'repeated';
}

function linesOf(facts: FactsByType, type: FactType, today: string): Line[] {
  const latest = latestShown(facts, type, today);
  return facts[type].toReversed().flatMap((one) => {
    // An older value is history, not a stale view of the present.
    const stale = (one === latest || type === 'office') && isStale(one, today);
    return reportsOf(one).map(({ report, counted }) => ({
      fact: report,
      stale,
      leftOut: counted ? null : whyLeftOut(report, one),
    }));
  });
}

/** Every report with its source, newest first within each type. */
export function FactTables({
  visit,
  facts,
  actions,
}: Props & { actions?: (fact: FactReport) => ComponentChildren }): VNode {
  const { lang } = visit;
  const w = inLang(factWords, lang);
  const today = civilDay(visit.ctx.now());
  const value = ({ fact, stale, leftOut }: Line): VNode => (
    <div>
      <FactValue fact={fact} stale={stale} lang={lang} />
      {leftOut && <Badge text={w[leftOut]} tone={leftOut === 'repeated' ? 'warning' : 'info'} />}
      <FactDetails visit={visit} fact={fact} />
    </div>
  );
  const source = ({ fact }: Line): VNode => (
    <div>
      <SourceLink source={fact.source}>{sourceName(fact.source)}</SourceLink>, {fact.source.publisher},{' '}
      {w.readOn(formatPartialDate(fact.readOn, lang))} <Mark visit={visit} mark={fact.mark} />
    </div>
  );
  return (
    <>
      {(['deals', 'accounts', 'standing'] as const).map((group) => (
        <PagedTable<Line>
          key={group}
          visit={visit}
          id={group}
          size={250}
          caption={w[group]}
          rows={groups[group].flatMap((type) => linesOf(facts, type, today))}
          rowAttributes={({ fact }) => ({ id: `fait-${fact.id}` })}
          columns={[
            { head: w.fact, cell: ({ fact }) => typeText(fact, lang) },
            { head: w.date, cell: ({ fact }) => formatPartialDate(fact.date, lang) },
            { head: w.value, cell: value, text: true },
            { head: w.source, cell: source, text: true },
            actions !== undefined && { head: w.actions, cell: ({ fact }) => actions(fact) },
          ]}
        />
      ))}
    </>
  );
}
