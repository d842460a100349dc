import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { RenewalFile } from '../../candidature/candidatures/renewal.queries.ts';
import { shownStateNames } from '../../candidature/candidatures/shown-state.messages.ts';
import { labelActWords } from './renewal.messages.ts';

/** The candidatures by which a territory asks for its label again, and whether each was filed: a renewal is not automatic. */
export function RenewalList({ visit, renewals }: { visit: Visit; renewals: readonly RenewalFile[] }) {
  const { lang } = visit;
  const w = inLang(labelActWords, lang);
  return (
    <section aria-labelledby="renouvellements">
      <h2 id="renouvellements">{w.renewals}</h2>
      {renewals.length === 0 && <p>{w.noRenewal}</p>}
      <ul>
        {renewals.map((one) => (
          <li key={one.id}>
            <a href={visit.href(`/candidatures/${one.slug}`)}>{one.title[lang]}</a>,{' '}
            {shownStateNames[one.granted ? 'renewal_granted' : one.state][lang]},{' '}
            {one.filed === 'yes' ? w.filed : w.notFiled}
          </li>
        ))}
      </ul>
    </section>
  );
}
