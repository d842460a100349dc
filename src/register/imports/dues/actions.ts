// The memberships that a list of organisations gives. They are planned from its file, once each row's organisation is known.
import { sql } from 'kysely';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { planHash } from '#kit/imports/draft.ts';
import { type Ask, Questions } from '#kit/imports/questions.ts';
import { rowFilter } from '#kit/imports/rows.ts';
import type { ImportPlan } from '#kit/imports/spec.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { lockMemberships } from '#register/community/memberships/actions.ts';
import { storeImportedMemberships } from '#register/community/memberships/import/actions.ts';
import type { ImportedMembership } from '#register/community/memberships/import/entries.rules.ts';
import { planMemberships } from '#register/community/memberships/import/queries.ts';
import type { FoundMember } from '#register/community/memberships/import-members.rules.ts';
import { remarks } from '#register/community/memberships/import-words.rules.ts';
import { rowsOfFile, thisYear } from '../choices.actions.ts';
import { draftChoices } from '../choices.queries.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';
import { mixedListTarget } from './columns.rules.ts';
import { defaultYear, type ListFile, planMemberRows } from './file.rules.ts';

export type DuesPlan = ImportPlan<ImportedMembership>;
export type DuesRefusal = 'DUES_NOT_ALLOWED' | 'DUES_QUESTION' | 'DUES_OF_TICKED_ROW' | 'REGISTER_MOVED';

type RowActors = Iterable<Pick<PlannedRow, 'line' | 'actor'>>;

export function hasDues({ judged }: ImportNow): boolean {
  return judged?.columns.some(({ dues }) => dues) ?? false;
}

export function mayRecordDues(ctx: Ctx, viewer: Viewer): boolean {
  return may(viewer, registerPermissions, 'actor.edit', ctx.territory?.id);
}

/** A new organisation's membership has the `actorId` that the plan of the list gave it. */
export function planDues(
  ctx: Ctx,
  file: ListFile,
  rows: RowActors,
  asking: { readonly lang: Lang; readonly ask: Ask },
): Promise<DuesPlan> {
  const actors = new Map([...rows].map(({ line, actor }) => [line, actor]));
  const organisationOf = (row: ImportRow): FoundMember | Said => {
    const actorId = actors.get(row.line);
    const organisation = row.cell('organisation');
    return actorId ? { actorId, organisation, name: null, email: null } : remarks.organisationLeftOut;
  };
  const year = defaultYear(file.choices, thisYear(ctx));
  return planMemberRows(file, asking, (read) => planMemberships(ctx, read, { year, organisationOf }));
}

/** With the answers that the draft has stored, then those of `later`. `isOpen`: the plan raises a question that they leave open. */
export async function duesOfDraft(
  ctx: Ctx,
  draft: ImportNow,
  rows: RowActors,
  lang: Lang,
  later: Questions = new Questions(),
): Promise<DuesPlan & { readonly isOpen: boolean }> {
  const choices = present(await draftChoices(ctx.db, draft), 'a draft with dues has its choices');
  const sheet = present(
    draft.seen.sheets.find(({ name }) => name === choices.sheet),
    'the chosen sheet is in the file',
  );
  const all = await rowsOfFile(ctx, draft, mixedListTarget, choices);
  const file = { sheet, choices, rows: await all.where(rowFilter(choices.columns)) };
  const stored = new Questions(undefined, choices.answers);
  const ask: Ask = (question, example) => stored.ask(question) ?? later.ask(question, example);
  const plan = await planDues(ctx, file, rows, { lang, ask });
  return { ...plan, isOpen: later.asked.some(({ answer }) => answer === undefined) };
}

export interface DuesConfirmation {
  readonly lang: Lang;
  /** The hash of the previewed memberships. */
  readonly seen: string;
  /** A row that is ticked as a listed organisation may contradict its dues. This collects what is then asked. */
  readonly questions: Questions;
}

interface Confirmed extends Partial<DuesConfirmation> {
  /** The list as it was previewed, and as it is with the team's ticks. */
  readonly shown: RowActors;
  readonly ticked: RowActors;
}

/** Takes the memberships' lock, and plans them again. Refused unless they are those that were previewed. */
export async function confirmedDues(
  tx: Tx,
  { ctx, viewer }: { readonly ctx: Ctx; readonly viewer: Viewer },
  draft: ImportNow,
  { shown, ticked, seen, questions, lang = 'fr' }: Confirmed,
): Promise<Result<DuesPlan | null, DuesRefusal>> {
  if (!hasDues(draft)) return ok(null);
  if (!mayRecordDues(ctx, viewer)) return refuse('DUES_NOT_ALLOWED');
  await lockMemberships(tx, ctx);
  const plan = await duesOfDraft({ ...ctx, db: tx }, draft, shown, 'fr');
  if (plan.isOpen) return refuse('DUES_QUESTION');
  if (planHash(plan) !== seen) return refuse('REGISTER_MOVED');
  if (ticked === shown) return ok(plan);
  const withTicks = await duesOfDraft({ ...ctx, db: tx }, draft, ticked, lang, questions);
  return withTicks.isOpen ? refuse('DUES_OF_TICKED_ROW') : ok(withTicks);
}

/** After the organisations are written. `idOf` gives the id of one that the plan names. */
export async function storeDues(
  tx: Tx,
  ctx: Ctx,
  importId: string,
  plan: DuesPlan,
  idOf: (actor: string) => string,
): Promise<void> {
  const items = plan.items.map((row) => ({ ...row, actorId: row.actorId && idOf(row.actorId) }));
  await sql`update register.import set membership_count = ${items.length} where id = ${importId}`.execute(tx);
  return storeImportedMemberships(tx, ctx, importId, { ...plan, items });
}
