// Up to release 0.11, a report had its own targets. An edition's settings are sealed, so they are converted when they are read.
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { labelled } from '#kit/blocks/text.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { both, type FormerTarget, type Settings } from '../core/rules.ts';
import { headlineChoices, isAmountKey } from './headline-choices.component.ts';
import { formerTargetWords as w } from './period.messages.ts';

function targetLine(one: FormerTarget, lang: Lang): string {
  const number = (value: number): string => formatNumber(value, lang);
  if ('name' in one) {
    const result = one.result === null ? '' : `, ${w.result[lang](number(one.result))}`;
    const name = asMarkdown(one.name[lang] || one.name.fr, 'plain');
    return labelled(name, w.target[lang](number(one.target)) + result, lang);
  }
  const target = (isAmountKey(one.measure) ? w.amount : w.target)[lang](number(one.target));
  return labelled(headlineChoices.get(one.measure)?.[lang] ?? one.measure, target, lang);
}

/** The same settings, with those targets as a text that the team can edit or clear. */
export function withTargetsAsText({ targets = [], ...settings }: Settings): Settings {
  if (targets.length === 0) return settings;
  const text = both((lang) => targets.map((one) => `- ${targetLine(one, lang)}`).join('\n'));
  return { ...settings, texts: { ...settings.texts, targets: text } };
}
