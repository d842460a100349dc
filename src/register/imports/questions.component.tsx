import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { SelectField, TextField } from '#kit/forms/fields.tsx';
import type { FieldState } from '#kit/imports/choices-form.tsx';
import type { Review } from '#kit/imports/review.ts';
import { inclusionWords } from '../core/profile.messages.ts';
import { kinds } from '../core/vocabulary.rules.ts';
import { factTypes } from '../figure-data/fact.rules.ts';
import { inclusionReasons, readContent } from '../model/inclusion.rules.ts';
import { factImportWords } from './facts.messages.ts';
import { factsQuestions } from './facts-target.rules.ts';
import { importStepsWords } from './steps.messages.ts';

interface Props {
  readonly lang: Lang;
  readonly view: Review;
  readonly field: FieldState;
}

function choicesFrom(
  blank: string,
  names: Readonly<Record<string, Readonly<Record<Lang, string>>>>,
  lang: Lang,
): { value: string; label: string }[] {
  return [
    { value: '', label: blank },
    ...Object.entries(names).map(([value, name]) => ({ value, label: name[lang] })),
  ];
}

/** What is said of a whole list of actors: their kind, and why they are in the directory. */
export function ActorsQuestions({ lang, view, field }: Props): VNode {
  const w = inLang(importStepsWords, lang);
  const i = inLang(inclusionWords, lang);
  const { kind, inclusion } = view.choices.answers;
  const read = inclusion ? readContent(inclusion) : null;
  return (
    <div class="form">
      <SelectField
        {...field}
        name="kind"
        label={w.defaultKind}
        hint={w.defaultKindHint}
        value={kind}
        choices={choicesFrom(w.noKind, kinds, lang)}
      />
      <SelectField
        {...field}
        name="reason"
        label={i.listReason}
        hint={i.listReasonHint}
        value={read?.reason ?? ''}
        choices={choicesFrom(i.noListReason, inclusionReasons, lang)}
      />
      <TextField
        {...field}
        name="reasonOf"
        label={i.listReasonOf}
        hint={i.listReasonOfHint}
        value={read?.detail ?? ''}
        maxlength={300}
        width="medium"
      />
    </div>
  );
}

/** What a file of facts does not say by itself. */
export function FactsQuestions({ lang, view: { sheet, choices }, field }: Props): VNode {
  const w = inLang(factImportWords, lang);
  const { factType, undisclosed, confidential } = choices.answers;
  const asked = factsQuestions(sheet, choices);
  const hasType = choices.columns.some((one) => one.field === 'type' || one.field === 'kind');
  const hasValue = choices.columns.some((one) => one.field === 'value');
  const yesOrNo = (no: string, yes: string): { value: string; label: string }[] => [
    { value: '', label: no },
    { value: 'yes', label: yes },
  ];
  return (
    <div class="form">
      {(asked.type || (hasValue && !hasType)) && (
        <SelectField
          {...field}
          name="factType"
          label={w.factType}
          hint={w.factTypeHint}
          value={factType}
          choices={choicesFrom(asked.type ? w.choose : w.roundsByDefault, factTypes, lang)}
        />
      )}
      {asked.undisclosed && (
        <SelectField
          {...field}
          name="undisclosed"
          label={w.amounts}
          value={undisclosed}
          choices={yesOrNo(w.amountsInColumn, w.amountsUndisclosed)}
        />
      )}
      <SelectField
        {...field}
        name="confidential"
        label={w.visibility}
        value={confidential}
        choices={yesOrNo(w.visibilityPublic, w.allConfidential)}
      />
    </div>
  );
}
