import type { VNode } from 'preact';
import { privateFigureFields, privateFigureValues } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formContent } from '#kit/fields/field-form.ts';
import { asTexts } from '#kit/forms/form-spec.ts';
import { FormView } from '#kit/forms/form-view.tsx';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { dossierWords } from '../../../core/dossier.messages.ts';
import type { CallIndicator } from '../../../model/call-content.rules.ts';
import { citedIndicator } from './actions.ts';
import { registerCountWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly path: string;
  readonly indicator: CallIndicator;
  readonly carrier: string;
  readonly isMain: boolean;
}

/** Three fields of `figureEntry`, posted to it with its other proposed values. A refusal opens that whole form. */
export function ShortFigureEntry({ visit, path, indicator, carrier, isMain }: Props): VNode {
  const { ctx, lang } = visit;
  const w = inLang(registerCountWords, lang);
  const target = { indicator: citedIndicator(indicator, ctx.now()), sources: [], corrected: undefined };
  const whole = formContent(
    privateFigureFields(target),
    { values: privateFigureValues(target, carrier) },
    lang,
  );
  const questions: Question[] = [
    {
      kind: 'text',
      name: 'value',
      label: w.value,
      hint: indicator.unit[lang] && w.unit(indicator.unit[lang]),
      width: 'short',
    },
    ...fieldsOf(whole.questions, lang).filter(({ name }) => name === 'asOf'),
    { kind: 'text', name: 'sourceTitleFr', label: w.source, hint: w.sourceHint(carrier) },
  ];
  const proposed = Object.entries(asTexts(whole.values)).filter(
    ([name, text]) => text !== '' && !questions.some((one) => one.name === name),
  );
  return (
    <>
      <FormView
        visit={visit}
        declaration={ShortFigureEntry}
        upload={false}
        spec={{
          path,
          questions,
          hidden: { ...Object.fromEntries(proposed), act: 'enter', present: 'yes' },
          button: { label: w.useTyped, kind: isMain ? undefined : 'secondary' },
        }}
      />
      <p>
        <a href={visit.href(`${path}?saisie=nouveau`)}>{dossierWords.figureNew[lang]}</a>
      </p>
    </>
  );
}
