import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { readDraft } from '../../candidature/dossier/draft.queries.ts';
import { readTeamwork } from '../../candidature/dossier/writing/queries.ts';
import { type CallContent, wholeContent } from '../../model/call-content.rules.ts';
import { type CallItem, callItems, type ItemHistory, itemId } from './items.rules.ts';

/** Sections are left out: their keys are only their ranks. */
export async function removedItems({ db }: Pick<Ctx, 'db'>, { call }: Candidature): Promise<CallItem[]> {
  const { rows } = await sql<{ content: CallContent }>`
    select content from label.edition where slug = ${call.slug} and version < ${call.version} order by version desc`.execute(
    db,
  );
  const asked = new Set(callItems(call.content).map(itemId));
  const removed = rows
    .flatMap((row) => callItems(wholeContent(row.content)))
    .filter((item) => item.kind !== 'section' && !asked.has(itemId(item)));
  return [...Map.groupBy(removed, itemId).values()].flatMap((versions) => versions.slice(0, 1));
}

export async function readItemHistory(ctx: Ctx, candidature: Candidature): Promise<ItemHistory> {
  const { answers, figures, pieces, blanks } = await readDraft(ctx, candidature.id);
  const { owners, comments } = await readTeamwork(ctx, candidature);
  const questions = [...answers.map((one) => one.question), ...owners.keys(), ...comments.keys()];
  const started = new Set([
    ...questions.map((key) => itemId({ kind: 'question', key })),
    ...figures.map((one) => itemId({ kind: 'figure', key: one.indicator })),
    ...[...pieces, ...blanks].map((one) => itemId({ kind: 'piece', key: one.slot })),
  ]);
  return { started, removed: await removedItems(ctx, candidature) };
}
