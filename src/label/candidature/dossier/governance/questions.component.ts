import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { type Measure, measures } from '../../../model/call-content.rules.ts';
import { holderKeys, holders } from '../../../model/governance.rules.ts';
import { seatGroupsMax } from './form.rules.ts';
import { governanceWords } from './messages.ts';

/** The groups of seats in use, three folded empty ones, then what the call's rules ask beside the seats. */
export function governanceQuestions(lang: Lang, groups: number, means: readonly Measure[]): Question[] {
  const w = inLang(governanceWords, lang);
  const rows = Array.from({ length: Math.min(groups + 3, seatGroupsMax) }, (_, row): Question => {
    const group = seatGroup(lang, row);
    return row < groups || row === 0
      ? group
      : { kind: 'group', name: `add-${row}`, label: w.empty, folded: true, questions: [group] };
  });
  const asked = means.map((name): Question => {
    const label = measures[name].name[lang];
    return measures[name].unit === 'yes'
      ? yesOrNo(lang, name, label)
      : {
          kind: 'number',
          name,
          label,
          maxlength: 20,
          hasDecimals: !['count', 'share'].includes(measures[name].unit),
        };
  });
  const resources: Question = {
    kind: 'group',
    name: 'means',
    label: w.means,
    hint: w.meansLead,
    questions: asked,
  };
  return [
    ...rows,
    { kind: 'note', name: 'moreRows', label: w.moreRows },
    ...(asked.length > 0 ? [resources] : []),
  ];
}

function seatGroup(lang: Lang, row: number): Question {
  const w = inLang(governanceWords, lang);
  const choices = holderKeys.map((one) => ({ value: one, label: holders[one][lang] }));
  const optionalText = { kind: 'text', optional: true, maxlength: 150 } as const;
  const details: Question[] = [
    { ...optionalText, name: `capacity-${row}`, label: w.capacity, hint: w.capacityHint },
    { ...optionalText, name: `name-${row}`, label: w.name, hint: w.nameHint },
    { kind: 'number', name: `laureates-${row}`, label: w.laureates, optional: true },
    yesOrNo(lang, `byRight-${row}`, w.byRight),
    { kind: 'tick', name: `presides-${row}`, label: w.presides },
  ];
  return {
    kind: 'group',
    name: `group-${row}`,
    label: w.group(row + 1),
    questions: [
      { kind: 'text', name: `college-${row}`, label: w.college, maxlength: 150 },
      { kind: 'number', name: `seats-${row}`, label: w.seats },
      { kind: 'choice', name: `holder-${row}`, label: w.holder, choices, prompt: false },
      { kind: 'group', name: `more-${row}`, label: w.more, folded: true, questions: details },
    ],
  };
}

function yesOrNo(lang: Lang, name: string, label: string): Question {
  const w = inLang(governanceWords, lang);
  const choices = [
    { value: 'oui', label: w.yes },
    { value: 'non', label: w.no },
  ];
  return { kind: 'choice', name, label, width: 'short', prompt: w.notKnown, choices };
}
