import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { type FormField, showing } from '#kit/fields/form-field.ts';
import { rowsMax } from '#kit/forms/form-reader.ts';
import { pledgeText } from './documents.component.ts';
import { pledgeKindNames, noteWords as w } from './messages.ts';
import { type Pledge, type PledgeRow, pledgeKinds, termsOf } from './rules.ts';
import type { NoteAnswers } from './saving.rules.ts';

const pledgeField: FormField<PledgeRow> = ask
  .group<PledgeRow>({
    id: ask
      .text('')
      .askedAs(showing({ kind: 'hidden', name: 'id', label: '' }))
      .ifBlank(undefined),
    wording: ask.text(w.wording, { hint: w.wordingHint, max: 1000 }),
    kind: ask.choice(w.kind, pledgeKindNames, { among: pledgeKinds }),
    amountCents: ask.amount(w.amount, { min: 0 }).map<string>(String, BigInt).optional().named('amount'),
    due: ask.date(w.due).optional(),
  })
  .check(
    ({ kind, amountCents }) =>
      kind === 'result' && amountCents !== null && { field: 'amountCents', code: 'AMOUNT_NOT_FOR_KIND' },
  );

function hasRepeatedRow(rows: readonly PledgeRow[]): boolean {
  return rows.some(
    (row) => !row.id && rows.some((other) => other !== row && termsOf(other) === termsOf(row)),
  );
}

function RecordedPledges({
  lang,
  pledges,
}: {
  readonly lang: Lang;
  readonly pledges: readonly Pledge[];
}): VNode {
  return (
    <>
      <p>{w.recordedHint[lang]}</p>
      <details open={pledges.length <= rowsMax}>
        <summary>{w.recorded[lang]}</summary>
        <ul lang="fr">
          {pledges.map((one) => (
            <li key={one.id}>{`${one.owner}\u00a0: ${pledgeText(one)}`}</li>
          ))}
        </ul>
      </details>
    </>
  );
}

interface Options {
  /** The dossier's commitments, listed for a new note so that nobody types them again. */
  readonly recorded?: readonly Pledge[];
  readonly rowCount?: number;
  readonly asksIfDistinct: boolean;
}

export function noteFields(
  lang: Lang,
  { recorded = [], rowCount = 0, asksIfDistinct }: Options,
): FormField<NoteAnswers & { readonly recorded: null }> {
  return ask.group({
    council: ask.text(w.council, { hint: w.councilHint, max: 200 }),
    project: ask.markdown(w.project, { hint: w.projectHint, max: 8000, lines: 10 }).or(''),
    recorded: ask
      .note(w.recorded, <RecordedPledges lang={lang} pledges={recorded} />)
      .askedIf(recorded.length > 0),
    pledges: ask
      .rows(w.pledge, pledgeField, {
        more: w.morePledges,
        hint: w.pledgeHint,
        most: Math.max(rowsMax, rowCount + 1),
      })
      .check((rows) => hasRepeatedRow(rows) && 'PLEDGE_TWICE')
      .or([]),
    areDistinct: ask.tick(w.distinct).askedIf(asksIfDistinct),
  });
}
