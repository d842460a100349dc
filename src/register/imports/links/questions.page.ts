import type { Review } from '#kit/imports/review.ts';
import type { ChosenRows } from '#kit/imports/rows.ts';
import type { Choices, ImportTarget } from '#kit/imports/target.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { kinds, relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import { nameKey } from '#sirene/public.ts';
import {
  kindOfColumn,
  linkTypeOf,
  sampleCells,
  targetKinds,
  targetsQuestion,
  withLinkColumns,
} from './columns.rules.ts';
import { importedLinkWords as w } from './messages.ts';
import { listedTargetKinds } from './queries.ts';

export async function proposeLinks(
  ctx: Reader,
  choices: Choices,
  rows: ChosenRows,
  file: { readonly target: ImportTarget; readonly follows?: Choices | undefined },
): Promise<Choices> {
  const listed = await listedTargetKinds(ctx);
  return withLinkColumns(choices, rows, {
    ...file,
    listedKind: (name) => (listed.size === 0 ? undefined : listed.get(nameKey(name.slice(0, 300)))),
  });
}

/** For each column of links, asks whether to create the organisations that are not listed, and as what. */
export function askLinkTargets({ choices, rows, questions }: Review): void {
  // The cells of an export are edits of the table, which creates nobody.
  if (choices.columns.some(({ field }) => field === 'version')) return;
  for (const column of choices.columns) {
    const type = linkTypeOf(column);
    const cells = type ? sampleCells(rows, column.index) : [];
    if (!type || cells.length === 0) continue;
    const { heading } = column;
    const { outward } = relationTypes[type];
    const isSupport = type === 'incubated_by' || type === 'accelerated_by';
    const kind = kindOfColumn(heading, cells) ?? (isSupport ? 'accelerator' : undefined);
    questions.ask({
      name: targetsQuestion(column),
      label: { fr: w.question.fr(heading, outward.fr), en: w.question.en(heading, outward.en) },
      ...(type === 'partner_of' && kind === 'academic' && { hint: w.notSpunOff }),
      columnLink: {
        index: column.index,
        label: { fr: w.changeType.fr(heading), en: w.changeType.en(heading) },
      },
      options: [
        ...targetKinds.map((value) => ({
          value,
          label: { fr: w.create.fr(kinds[value].fr), en: w.create.en(kinds[value].en) },
        })),
        { value: 'none', label: w.leave },
      ],
      suggested: kind ?? 'none',
      remembered: true,
    });
  }
}
