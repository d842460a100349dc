import assert from 'node:assert/strict';
import type { SeenPage } from './visitor.ts';

type Kind = 'dues' | 'event' | 'mail';

/** The texts of this kind in the history on a person's page, the latest first. */
export function historyOf(card: SeenPage, kind: Kind): string[] {
  return card.root.querySelectorAll(`[aria-labelledby=history] li[data-kind=${kind}]`).map((one) => one.text);
}

/** Fails unless one entry, and only one, has all these texts. */
export function assertInHistory(card: SeenPage, kind: Kind, ...texts: string[]): void {
  const entries = historyOf(card, kind);
  const found = entries.filter((entry) => texts.every((text) => entry.includes(text)));
  assert.equal(found.length, 1, entries.join(' | '));
}
