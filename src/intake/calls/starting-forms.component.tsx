import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { OwnField } from '#kit/questionnaire/conditions.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { QuestionsView } from '#kit/questionnaire/reading/questions-view.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { callPageWords } from './messages.ts';

interface Props {
  readonly lang: Lang;
  readonly questionnaire: Questionnaire;
  readonly ownFields?: readonly OwnField[] | undefined;
  readonly criteria: readonly { readonly name: string; readonly weight: number }[];
}

/** On the form of a new call: the questionnaire and the grid that it starts with. */
export function StartingForms({ lang, questionnaire, ownFields, criteria }: Props): VNode {
  const w = inLang(callPageWords, lang);
  return (
    <details>
      <summary>{w.startingForms}</summary>
      <div class="stack">
        <QuestionsView lang={lang} questionnaire={questionnaire} ownFields={ownFields} />
        <DataTable
          caption={w.grid}
          note={w.gridNote}
          rows={criteria}
          columns={[
            { head: w.criterion, cell: (one) => one.name },
            { head: w.weight, num: true, cell: (one) => formatNumber(one.weight, lang) },
          ]}
        />
      </div>
    </details>
  );
}
