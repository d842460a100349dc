import type { VNode } from 'preact';
import type { Lang } from '../base/i18n.ts';
import { autosaveWords } from './autosave.messages.ts';

interface Props {
  readonly lang: Lang;
  /** `paused` is for a form that came back with somebody else's change, which only its button may replace. */
  readonly state: 'saved' | 'unsaved' | 'paused';
  /** When it was last saved, and by whom. */
  readonly note?: string | undefined;
}

/** The line at the top of a draft, which `autosave.island.ts` keeps up to date. A screen reader announces only its second part. */
export function AutosaveStatus({ lang, state, note }: Props): VNode {
  const texts = {
    saved: note ?? autosaveWords.automatic[lang],
    unsaved: autosaveWords.pending[lang],
    paused: `${autosaveWords.notSaved[lang]} ${autosaveWords.useButton[lang]}`,
  };
  const look = state !== 'saved' ? 'unsaved' : note ? 'saved' : 'ready';
  return (
    <p class="saved" data-state={look}>
      <span>{texts[state]}</span>
      <span role="status" />
    </p>
  );
}
