// A pitch is stored under the language in which it is written, so that an English one never replaces the French one.
import type { Lang } from '#kit/base/i18n.ts';
import { languageOf, type SummaryField } from '#register/imports/proposals/summaries.rules.ts';

type Pitches = Readonly<Partial<Record<SummaryField, unknown>>>;

const otherLang = { fr: 'en', en: 'fr' } as const;

function pitchIn(pitches: Pitches, lang: Lang): string {
  const text = pitches[`summary_${lang}`];
  return typeof text === 'string' ? text.replaceAll('\r\n', '\n') : '';
}

/**
 * Moves a pitch that was typed under the other language, where the `held` one then stays. `pageLang` is given when the question names
 * no language: it decides for a text that does not show its own. Two new texts are left as they were typed.
 */
export function withPitchInItsLanguage<Typed extends Pitches>(
  typed: Typed,
  held: Pitches,
  pageLang?: Lang,
): Typed {
  for (const from of ['fr', 'en'] as const) {
    const to = otherLang[from];
    const text = pitchIn(typed, from);
    if (text === '' || text === pitchIn(held, from)) continue;
    const isOtherFree = ['', text, pitchIn(held, to)].includes(pitchIn(typed, to));
    const isOnlyQuestion = from === 'fr' && !('summary_en' in typed);
    const lang = languageOf(text) ?? (isOnlyQuestion ? pageLang : undefined);
    if (lang === to && isOtherFree)
      return { ...typed, [`summary_${from}`]: held[`summary_${from}`] ?? null, [`summary_${to}`]: text };
  }
  return typed;
}
