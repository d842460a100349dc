import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { historyWords, stateNames } from './messages.ts';
import { type CountedMailing, type ShownState, type StoredMailing, shownState } from './rules.ts';

export const stateTones: Readonly<Record<ShownState, string | undefined>> = {
  draft: undefined,
  scheduled: 'todo',
  held: 'error',
  sending: 'todo',
  paused: 'warning',
  stopped: undefined,
  interrupted: 'error',
  sent: 'success',
  failed: 'error',
};

export function StateBadge({ lang, mailing }: { lang: Lang; mailing: CountedMailing }): VNode {
  const state = shownState(mailing);
  return (
    <span class="badge" data-tone={stateTones[state]}>
      {stateNames[state][lang]}
    </span>
  );
}

export function mailingTitle({ subject }: Pick<StoredMailing, 'subject'>, lang: Lang): string {
  return subject || historyWords.erased[lang];
}
