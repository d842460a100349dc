import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { unknownValue } from '../core/vocabulary.rules.ts';
import { facetLabel } from '../model/facet-label.rules.ts';
import { addressOf, everyActor } from '../model/filters.rules.ts';
import { countActors } from './filters.queries.ts';
import { languageHintWords } from './messages.ts';
import { countUntranslatedSummaries } from './summaries.queries.ts';

const sectorsShown = 8;

/** For words that found nothing: says that some summaries are only in the other language, and offers the largest sectors. */
export async function languageHint(visit: Visit, typed: string): Promise<VNode | null> {
  if (typed === '') return null;
  const { ctx, lang } = visit;
  const count = (await countUntranslatedSummaries(ctx)).get(lang === 'en' ? 'fr' : 'en') ?? 0;
  if (count === 0) return null;
  const w = inLang(languageHintWords, lang);
  const sectors = (await countActors(ctx, everyActor)).facets.domain
    .filter((one) => one.value !== unknownValue && one.count > 0)
    .sort((a, b) => b.count - a.count)
    .slice(0, sectorsShown);
  return (
    <>
      <p>
        {w.otherLanguage(count)} {sectors.length > 0 && w.sectors}
      </p>
      {sectors.length > 0 && (
        <ul>
          {sectors.map(({ value, label, count: size }) => (
            <li key={value}>
              <a href={visit.href(addressOf('/acteurs', { filters: { ...everyActor, domain: [value] } }))}>
                {facetLabel('domain', value, label)[lang]}
              </a>{' '}
              ({formatNumber(size, lang)})
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
