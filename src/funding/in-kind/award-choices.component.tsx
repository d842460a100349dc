import type { VNode } from 'preact';
import { spelled } from '#kit/base/text.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Award } from '../model/application.rules.ts';
import { inKindWords } from './messages.ts';

const offeredMax = 100;

const soughtIn = ({ url }: Visit): string => (url.searchParams.get('q') ?? '').trim();

/** The latest awards that match the search. A refused form lists them all, so that it keeps the one that was chosen. */
export function offeredAwards(visit: Visit, awards: readonly Award[]): readonly Award[] {
  if (visit.request.method === 'POST') return awards;
  const sought = spelled(soughtIn(visit));
  const matches = ({ beneficiary, title, siret }: Award): boolean =>
    spelled(`${beneficiary} ${title} ${siret ?? ''}`).includes(sought);
  return (sought === '' ? awards : awards.filter(matches)).slice(-offeredMax);
}

/** Nothing while the form's list can hold every award. */
export function AwardSearch({ visit, count }: { visit: Visit; count: number }): VNode | null {
  if (count <= offeredMax) return null;
  return (
    <form class="form" method="get" action={visit.href(visit.path)}>
      <div class="field">
        <label for="award-search">{inKindWords.findAward[visit.lang]}</label>
        <p class="field-hint" id="award-search-hint">
          {inKindWords.findAwardHint[visit.lang]}
        </p>
        <input
          id="award-search"
          name="q"
          type="search"
          value={soughtIn(visit)}
          aria-describedby="award-search-hint"
        />
      </div>
      <button class="button" data-kind="secondary" type="submit">
        {inKindWords.find[visit.lang]}
      </button>
    </form>
  );
}
