import type { VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import type { Visit } from '../http/visit.ts';

const words = {
  field: { fr: 'Rechercher sur le site', en: 'Search this site' },
  hint: { fr: 'Rechercher', en: 'Search' },
  submit: { fr: 'Lancer la recherche', en: 'Run the search' },
};

/** The search box of the header. */
export function SiteSearch({ visit }: { visit: Visit }): VNode {
  const w = inLang(words, visit.lang);
  const action = visit.href(visit.site.searchPath ?? '/recherche');
  const suggestions = visit.viewer.personId !== null && {
    id: 'site-search',
    placeholder: `${w.hint} (Ctrl+K)`,
    'data-suggestions-on-focus': `${action}?format=suggestions`,
    'data-suggestions-label': 'Suggestions',
    'data-suggestions-choice': 'profile',
  };
  return (
    <search aria-label={w.field}>
      <form class="site-search" method="get" action={action}>
        <input
          type="search"
          name="q"
          aria-label={w.field}
          placeholder={w.hint}
          aria-keyshortcuts="Control+K Meta+K"
          {...suggestions}
        />
        <button type="submit">
          <svg viewBox="0 0 20 20" aria-hidden="true">
            <path d="M13 13l5 5M15 8.5a6.5 6.5 0 1 1-13 0 6.5 6.5 0 0 1 13 0z" />
          </svg>
          <span class="visually-hidden">{w.submit}</span>
        </button>
      </form>
    </search>
  );
}
