import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type Area, areas } from '#kit/context/areas.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { optionalAreas } from '../core/settings.rules.ts';
import { areaField, areasAskedField } from './form.rules.ts';
import { areaWords, settingsWords } from './messages.ts';

/** A box for each area. Those of the programme are shown once it is ticked. */
export function areaQuestions(lang: Lang): Question[] {
  const w = inLang(settingsWords, lang);
  const boxes = (needs: Area | undefined): Question[] =>
    optionalAreas
      .filter((area) => areas[area].needs === needs)
      .map((area) => {
        const [label, hint] = areaWords[area][lang];
        return { kind: 'tick', name: areaField(area), label, hint };
      });
  return [
    {
      kind: 'group',
      name: 'programmeAreas',
      label: w.programmeAreas,
      when: { name: 'programme', is: ['yes'] },
      questions: boxes('programme'),
    },
    { kind: 'group', name: 'areas', label: w.areas, hint: w.areasHint, questions: boxes(undefined) },
    {
      kind: 'note',
      name: areasAskedField,
      label: '',
      content: <input type="hidden" name={areasAskedField} value="yes" />,
    },
  ];
}

export function areaValues(unticked: readonly Area[]): Record<string, string> {
  return Object.fromEntries(
    optionalAreas.filter((area) => !unticked.includes(area)).map((area) => [areaField(area), 'yes']),
  );
}
