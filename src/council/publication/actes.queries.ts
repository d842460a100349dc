import { sql } from 'kysely';
import { type Piece, piecesOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { letterheadOf } from '#people/public.ts';
import { pieceSubject } from '../agenda/queries.ts';
import { exportedObject } from '../deliberations/scdl/mapping.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import { type ActesAct, departmentOfAddress, isUsualAnnex, type Transmission } from './actes.rules.ts';
import { readPublicity } from './queries.ts';

/** What the clerk entered; an empty text for what they did not. */
export async function readActesSettings(db: ReadDb, assemblyId: string): Promise<Transmission> {
  const row = await db
    .withTables<RecordTables>()
    .selectFrom('council.actes_setting')
    .selectAll()
    .where('assembly_id', '=', assemblyId)
    .executeTakeFirst();
  return { department: row?.department ?? '', classificationDate: row?.classification_date ?? '' };
}

/** The département of the assembly's last receipt, or else of its letterhead's address; empty when neither gives one. */
export async function suggestedDepartment(
  ctx: Ctx,
  assembly: { readonly id: string; readonly organisationId: string },
): Promise<string> {
  const last = await ctx.db
    .withTables<RecordTables>()
    .selectFrom('council.act_transmission as t')
    .innerJoin('council.deliberation as d', 'd.id', 't.deliberation_id')
    .select('t.receipt')
    .where('d.assembly_id', '=', assembly.id)
    .where('t.receipt', 'is not', null)
    .orderBy('t.recorded_at', 'desc')
    .limit(1)
    .executeTakeFirst();
  if (last?.receipt) return last.receipt.slice(0, 3);
  const letterhead = await letterheadOf(ctx, assembly.organisationId);
  return departmentOfAddress(letterhead.address);
}

/** What the message of a deliberation says, with the clerk's changes. */
export interface ActesContent extends ActesAct {
  /** The subject without the mention of a rehearsal, as the clerk edits it. */
  readonly typedObject: string;
  /** The subject when the clerk types none: the item's title. */
  readonly defaultObject: string;
  /** Every attachment of its item. */
  readonly attachments: readonly Piece[];
  /** Those that the message declares. */
  readonly annexes: readonly Piece[];
}

export async function readActesContent(db: ReadDb, act: Deliberation): Promise<ActesContent> {
  const row = await db
    .withTables<RecordTables>()
    .selectFrom('council.deliberation as d')
    .leftJoin('council.actes_message as m', 'm.deliberation_id', 'd.id')
    .select(['d.item_id', 'm.object', 'm.annexes'])
    .where('d.id', '=', act.id)
    .executeTakeFirstOrThrow();
  const pieces = row.item_id === null ? [] : await piecesOf({ db }, pieceSubject(row.item_id));
  const attachments = pieces.filter((piece) => piece.withdrawal === null);
  const defaultObject = row.item_id === null ? act.object : act.title.fr;
  const typedObject = row.object ?? defaultObject;
  return {
    number: act.number?.text ?? null,
    sharesNumber: await sharesNumber(db, act.id),
    date: act.date,
    matter: act.matter,
    outcome: act.outcome,
    body: act.assembly,
    object: exportedObject({ standing: act.standing, object: typedObject }),
    typedObject,
    defaultObject,
    attachments,
    annexes: attachments.filter((piece) => isUsualAnnex(piece) && (row.annexes?.includes(piece.id) ?? true)),
  };
}

/** The register tells « 12a » from « 12A », and the platform does not. A deliberation that was sent keeps its message. */
async function sharesNumber(db: ReadDb, deliberationId: string): Promise<boolean> {
  const tables = db.withTables<RecordTables>();
  const other = await tables
    .selectFrom('council.register_number as own')
    .innerJoin('council.register_number as other', 'other.assembly_id', 'own.assembly_id')
    .select('other.deliberation_id')
    .where('own.deliberation_id', '=', deliberationId)
    .whereRef('other.series', '=', 'own.series')
    .whereRef('other.acts_number', '<>', 'own.acts_number')
    .where(sql<boolean>`upper(other.acts_number) = upper(own.acts_number)`)
    .executeTakeFirst();
  return other !== undefined && (await readPublicity(db, [deliberationId]))(deliberationId).sentOn === null;
}
