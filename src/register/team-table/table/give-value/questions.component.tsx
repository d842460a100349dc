// What the form that gives a selection a value asks.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { listChoices } from '../columns.rules.ts';
import { tableWords } from '../messages.ts';

interface PickerProps {
  /** Its address holds the selection. */
  readonly visit: Visit;
  readonly fields: readonly Field[];
  readonly current: Field;
}

/** Opens the same form, with the same selection, on another column. */
export function ColumnPicker({ visit, fields, current }: PickerProps): VNode {
  const w = inLang(tableWords, visit.lang);
  const selection = [...visit.url.searchParams].filter(([name]) => name !== 'champ');
  return (
    <Fold title={w.otherColumn} compact>
      <form class="form" method="get" action={visit.href(visit.path)}>
        {selection.map(([name, value], rank) => (
          <input key={rank} type="hidden" name={name} value={value} />
        ))}
        <div class="field">
          <label for="edited-column">{w.column}</label>
          <select id="edited-column" name="champ">
            {fields.map((field) => (
              <option key={field.key} value={field.key} selected={field === current}>
                {field.label[visit.lang]}
              </option>
            ))}
          </select>
        </div>
        <p>
          <button class="button" data-kind="secondary" type="submit">
            {w.chooseColumn}
          </button>
        </p>
      </form>
    </Fold>
  );
}

/** More choices than this are a list to search in. */
const boxesMax = 8;

function valueQuestion(field: Field, lang: Lang): Question {
  const base = { name: 'value', label: field.label[lang], optional: !field.required };
  const choices = listChoices(field, lang);
  if (field.type === 'choices' && choices.length <= boxesMax) return { ...base, kind: 'ticks', choices };
  if (field.type === 'choices')
    return {
      ...base,
      kind: 'picker',
      choices: choices.toSorted((a, b) => a.label.localeCompare(b.label, lang)),
    };
  if (field.key === visibilityKey)
    return { ...base, kind: 'radio', hint: editWords.visibilityHint[lang], choices };
  const hint = field.required ? '' : tableWords.emptyClears[lang];
  if (choices.length > 0) return { ...base, kind: 'choice', hint, choices };
  if (field.type === 'date') return { ...base, kind: 'date', hint };
  return { ...base, kind: field.long ? 'long' : 'text', hint, hasDecimals: field.type === 'number' };
}

export function valueQuestions(field: Field, lang: Lang): Question[] {
  const w = inLang(tableWords, lang);
  const modes = [
    { value: 'add', label: w.modeAdd },
    { value: 'remove', label: w.modeRemove },
    { value: 'replace', label: w.modeReplace },
  ];
  const questions = [valueQuestion(field, lang)];
  if (field.key === 'domains')
    questions.push({ kind: 'text', name: 'newSector', label: w.newSector, optional: true });
  if (field.many) questions.push({ kind: 'radio', name: 'mode', label: w.mode, choices: modes });
  return questions;
}
