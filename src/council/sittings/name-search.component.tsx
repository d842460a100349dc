import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { deskWords } from './desk.messages.ts';

/** A search box over the rows that the selector `rows` matches. It is shown only where scripts run. */
export function NameSearch({ lang, id, rows }: { lang: Lang; id: string; rows: string }): VNode {
  const label = deskWords.searchName[lang];
  return (
    <div class="field name-search">
      <input
        id={id}
        type="search"
        autocomplete="off"
        aria-label={label}
        aria-keyshortcuts="Escape"
        placeholder={label}
        data-rows={rows}
      />
    </div>
  );
}
