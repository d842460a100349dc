import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { directorySize } from '../core/listed.queries.ts';
import { needKinds, needLabels } from '../need-data/need.rules.ts';
import { currentNeeds } from '../need-data/queries.ts';
import { queryLengthMax } from '../search/read-filters.rules.ts';

const words = {
  label: { fr: 'Trouver une entreprise', en: 'Find a company' },
  placeholder: { fr: 'Entreprise ou secteur', en: 'Company or sector' },
  find: { fr: 'Trouver', en: 'Find' },
} as const;

/** The directory's search, for a home page. Each need that somebody has is one more button. Null while the directory is empty. */
export async function homeSearch(visit: Visit): Promise<VNode | null> {
  const { ctx, lang } = visit;
  if (!ctx.territory || (await directorySize(ctx)) === 0) return null;
  const w = inLang(words, lang);
  const held = new Set((await currentNeeds(ctx)).flatMap(({ needs }) => needs.map((need) => need.kind)));
  return (
    <form class="home-search" method="get" action={visit.href('/acteurs#resultats')} aria-label={w.label}>
      <label class="visually-hidden" for="home-search">
        {w.label}
      </label>
      <div>
        <input
          id="home-search"
          type="search"
          name="q"
          maxlength={queryLengthMax}
          placeholder={w.placeholder}
        />
        <button class="button" type="submit">
          {w.find}
        </button>
      </div>
      {held.size > 0 && (
        <div class="home-search-needs">
          {needKinds
            .filter((kind) => held.has(kind))
            .map((kind) => (
              <button key={kind} class="button" data-kind="secondary" type="submit" name="need" value={kind}>
                {needLabels[kind][lang]}
              </button>
            ))}
        </div>
      )}
    </form>
  );
}
