import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { SelectField, TextField } from '#kit/forms/fields.tsx';
import type { FieldState } from '#kit/imports/choices-form.tsx';
import type { Review } from '#kit/imports/review.ts';
import { inclusionWords } from '#register/actors/core/profile.messages.ts';
import { inclusionReasons, readContent } from '#register/actors/model/inclusion.rules.ts';
import { factImportWords } from './facts.messages.ts';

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

/** Why the actors of a list are in the directory. */
export function ActorsQuestions({ lang, view, field }: Props): VNode {
  const i = inLang(inclusionWords, lang);
  const { inclusion } = view.choices.answers;
  const read = inclusion ? readContent(inclusion) : null;
  return (
    <div class="form">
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

/** Whether a file of facts is confidential. */
export function FactsQuestions({ lang, view: { choices }, field }: Props): VNode {
  const w = inLang(factImportWords, lang);
  return (
    <SelectField
      {...field}
      name="confidential"
      label={w.visibility}
      value={choices.answers['confidential']}
      choices={[
        { value: '', label: w.visibilityPublic },
        { value: 'yes', label: w.allConfidential },
      ]}
    />
  );
}
