import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { placeSaid } from '../../model/territory.rules.ts';
import type { OnTheMap } from './competitors.queries.ts';
import { openingWords } from './messages.ts';
import { shownStateNames } from './shown-state.messages.ts';

/** Where a candidature applies, and the others that ask for the same there (LBL-13). */
export function WhereItApplies({ visit, map }: { readonly visit: Visit; readonly map: OnTheMap }) {
  const { lang } = visit;
  const w = inLang(openingWords, lang);
  const places = map.abroad
    ? [placeSaid(map.abroad, lang)]
    : map.territories.map((one) => `${one.name} (${one.code})`);
  if (places.length === 0) return null;
  return (
    <>
      <p>
        {w.applies} {places.join(', ')}.
      </p>
      {map.granted && <p>{labelRequestWords.grantedIs[lang](map.granted[lang])}</p>}
      {map.variant && !map.granted && (
        <p>
          {w.asksFor} {map.variant[lang]}.
        </p>
      )}
      {map.competing.length > 0 && (
        <section class="notice" data-kind="info" aria-labelledby="competing">
          <h2 class="notice-title" id="competing">
            {w.competing}
          </h2>
          <p>{w.competingLead}</p>
          <ul>
            {map.competing.map((one) => (
              <li key={one.slug}>
                <a href={visit.href(`/candidatures/${one.slug}`)}>{one.title[lang]}</a>, {one.carrier},{' '}
                {shownStateNames[one.state][lang]} ({map.abroad ? w.sameCity : w.shared(one.shared.length)})
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
