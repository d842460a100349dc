import type { Lang, Said } from '#kit/base/i18n.ts';
import { worded } from '#kit/http/objection.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { summaryIn } from '#register/public.ts';
import { words } from '../core/messages.ts';
import { type Delegate, type Mission, standOf } from '../core/model.rules.ts';
import { delegationWords } from '../missions/delegation.messages.ts';
import { missionWords, pressWords } from '../missions/messages.ts';

export const all = { ...words, ...missionWords, ...pressWords };
export const heading = (level: 1 | 2, text: string): PdfBlock => ({ kind: 'heading', level, text });
export const said = (text: string | null, lang?: Lang): PdfBlock[] =>
  text ? [{ kind: 'paragraph', text, lang }] : [];
export const readIn = (text: string, day: string | null, lang: Lang): string =>
  day ? worded(all.read, { text, day }, lang) : text;
export const facts = (rows: readonly (readonly [string, string | null])[]): PdfBlock => ({
  kind: 'facts',
  rows: rows.flatMap(([label, value]) => (value ? [{ label, value }] : [])),
});

/** In the reader's language, else in the other one, marked as such. */
export function withFallback(summary: Said<string | null>, lang: Lang): PdfBlock[] {
  const shown = summaryIn({ summary }, lang);
  return said(shown?.text ?? null, shown?.lang === lang ? undefined : shown?.lang);
}

export function standText(
  mission: Mission | null,
  delegate: Pick<Delegate, 'key' | 'siren'>,
  lang: Lang,
): string | null {
  const stand = mission && standOf(mission, delegate);
  return stand && delegationWords.stand[lang](stand);
}
