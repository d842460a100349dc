import { Mark } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { capitalised } from '../core/wording.rules.ts';
import type { CitedDeliberation, Deliberation } from '../model/deliberation.rules.ts';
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
}

/** One deliberation in a list: what was decided, when, in which words; a rehearsal says that it is one. */
export function DeliberationCard({ visit, deliberation, level = 3 }: Props) {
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
        <span class="badge" data-tone={tones[deliberation.outcome]}>
          {outcomeWords[deliberation.outcome][visit.lang]}
        </span>{' '}
        {standingWords[deliberation.standing][visit.lang]}
      </p>
      <p>
        <strong>{capitalised(deliberation.wording[visit.lang])}</strong>
      </p>
      <p class="card-meta">
        {deliberation.assembly.name}, <DeliberationDate visit={visit} dated={deliberation} />
      </p>
      {deliberation.number === null && (
        <p class="card-meta">
          {w.number}
          {nonBreaking(visit)}: <span class="unknown">{w.unknown}</span>
        </p>
      )}
    </article>
  );
}

function nonBreaking({ lang }: Pick<Visit, 'lang'>): string {
  return lang === 'fr' ? '\u00a0' : '';
}
