import type { VNode } from 'preact';
import { Mark } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { capitalised } from '../core/wording.rules.ts';
import { type CitedDeliberation, type Deliberation, hasSides } from '../model/deliberation.rules.ts';
import { VoteCounts } from './counts.component.tsx';
import { deliberationWords, outcomeWords, standingWords } from './messages.ts';

type Dated = Pick<Deliberation, 'date' | 'bounds' | 'dateMark'>;

/** The day of a deliberation, or the days it lies between, or that it is not known (GRE-04). */
export function DeliberationDate({ visit, dated }: { visit: Pick<Visit, 'lang'>; dated: Dated }) {
  const w = inLang(deliberationWords, visit.lang);
  const day = (date: string) => formatPartialDate(date, visit.lang);
  if (dated.date !== null) return <time datetime={dated.date}>{day(dated.date)}</time>;
  if (dated.bounds === null) return <span class="unknown">{w.unknownDate}</span>;
  return (
    <>
      <span class="unknown">{w.unknownDate}</span>,{' '}
      {w.between(day(dated.bounds.after), day(dated.bounds.before))}{' '}
      <Mark visit={visit} mark={dated.dateMark} />
    </>
  );
}

/** Who voted, and what is known of the date: the day, or else the year if both bounds are in it. */
export function assemblyAndDate({ assembly, date, bounds }: CitedDeliberation, lang: Lang): string {
  const year = bounds?.after.slice(0, 4);
  const known = date ?? (year && bounds?.before.startsWith(year) ? year : null);
  return known ? `${assembly.name}, ${formatPartialDate(known, lang)}` : assembly.name;
}

const tones = {
  adopted: 'success',
  rejected: 'error',
  not_adopted: 'error',
  noted: 'info',
  appointed: 'success',
} as const;

interface Props {
  readonly visit: Pick<Visit, 'lang' | 'href' | 'ctx'>;
  readonly deliberation: CitedDeliberation;
  /** Level of the heading in its page; 3 by default. */
  readonly level?: 2 | 3 | 4;
  /** Shows the counts, and leaves an unknown day or number to the deliberation's page. */
  readonly featured?: boolean;
}

/** One deliberation in a list: what was decided, when, in which words; a rehearsal says that it is one. */
export function DeliberationCard({ visit, deliberation, level = 3, featured = false }: Props) {
  const w = inLang(deliberationWords, visit.lang);
  const Heading = `h${level}` as const;
  return (
    <article class="card">
      <Heading class="card-title">
        {isOffered(visit.ctx, { path: '/conseil' }) ? (
          <a href={visit.href(`/conseil/deliberations/${deliberation.slug}`)}>
            {deliberation.title[visit.lang]}
          </a>
        ) : (
          deliberation.title[visit.lang]
        )}
      </Heading>
      <p class="card-meta">
        <OutcomeBadge lang={visit.lang} outcome={deliberation.outcome} />{' '}
        {standingWords[deliberation.standing][visit.lang]}
      </p>
      <p class={featured ? 'result-verdict' : undefined}>
        <strong>{capitalised(deliberation.wording[visit.lang])}</strong>
      </p>
      {featured && hasSides(deliberation) && <VoteCounts visit={visit} counts={deliberation.counts} />}
      <p class="card-meta">
        {featured ? (
          assemblyAndDate(deliberation, visit.lang)
        ) : (
          <>
            {deliberation.assembly.name}, <DeliberationDate visit={visit} dated={deliberation} />
          </>
        )}
      </p>
      {!featured && deliberation.number === null && (
        <p class="card-meta">
          {w.number}
          {nonBreaking(visit)}: <span class="unknown">{w.unknown}</span>
        </p>
      )}
    </article>
  );
}

export function OutcomeBadge({ lang, outcome }: { lang: Lang; outcome: Deliberation['outcome'] }): VNode {
  return (
    <span class="badge" data-tone={tones[outcome]}>
      {outcomeWords[outcome][lang]}
    </span>
  );
}

function nonBreaking({ lang }: Pick<Visit, 'lang'>): string {
  return lang === 'fr' ? '\u00a0' : '';
}
