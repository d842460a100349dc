import { type RawBuilder, sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { hasSecret, linkState } from '#people/public.ts';
import { claimLinkKind } from '../core/link-kinds.rules.ts';
import { owned, ownedActor, type Reader } from '../core/territory.queries.ts';
import type { CorrectionKind } from '../model/updates.rules.ts';
import type { ClaimDoor, ClaimProof } from './claims.rules.ts';
import type { AskedChange } from './corrections.rules.ts';

export interface ClaimFound {
  readonly id: string;
  readonly actorId: string;
  readonly slug: string;
  readonly door: ClaimDoor;
  readonly sentAt: Date | null;
}

/**
 * The claim that a secret opens, on this profile or on one merged into it since, whose actor it stays; null for what is no secret of ours.
 */
export async function findClaim(
  db: ReadDb,
  slug: string,
  token: string,
  now: Date,
): Promise<ClaimFound | null> {
  const { rows } = await sql<{
    id: string;
    actor_id: string;
    slug: string;
    listed: 'listed' | 'gone';
    expires_at: Date;
    sent_at: Date | null;
  }>`select c.id, c.actor_id, a.slug, case when a.state = 'listed' then 'listed' else 'gone' end as listed, c.expires_at,
      k.at as sent_at
    from register.claim as c join register.actor as a on a.id = register.survivor(c.actor_id)
    left join register.correction as k on k.claim_id = c.id
    where ${hasSecret(claimLinkKind, token, 'c')} and a.slug = ${slug}`.execute(db);
  const [row] = rows;
  if (row === undefined) return null;
  const state = linkState(row.expires_at, now, row.sent_at && 'used');
  const door = state === 'open' && row.listed === 'gone' ? 'gone' : state;
  return { id: row.id, actorId: row.actor_id, slug: row.slug, door, sentAt: row.sent_at };
}

export interface AnswerGiven {
  readonly field: string;
  readonly item: number;
  readonly answer: 'accepted' | 'refused';
  readonly reason: string;
  readonly valueId: string | null;
  readonly confirmationId: string | null;
}

/** What an actor asked, with what the team answered. */
export interface CorrectionFound {
  readonly id: string;
  readonly claimId: string;
  readonly actorId: string;
  readonly slug: string;
  readonly name: string;
  /** The profile that the link was asked for, merged into this one since; null where it is this one. */
  readonly askedFor: string | null;
  readonly listed: 'listed' | 'gone';
  readonly website: string | null;
  readonly kind: CorrectionKind;
  readonly reason: string;
  readonly at: Date;
  readonly proof: ClaimProof;
  readonly lang: Lang;
  /** Null once it was answered and the address erased. */
  readonly email: string | null;
  readonly fields: readonly AskedChange[];
  readonly answers: readonly AnswerGiven[];
  readonly undoneAt: Date | null;
}

/** What one answer is about: a field, and which of the things asked of it; or the whole. */
export interface Answerable {
  readonly field: string;
  readonly item: number;
}

/** What is to be answered of a correction: each thing asked of each field, or the whole. */
export function answerable({
  kind,
  fields,
}: Pick<CorrectionFound, 'kind' | 'fields'>): readonly Answerable[] {
  return kind === 'corrects' ? fields : [{ field: 'profile', item: 1 }];
}

/** The word of a form for what one answer is about. */
export function answerName({ field, item }: Answerable): string {
  return item === 1 ? field : `${field}-${item}`;
}

/** The change that an answer is about; undefined for the whole. */
export function changeAnswered(
  { fields }: Pick<CorrectionFound, 'fields'>,
  { field, item }: Answerable,
): AskedChange | undefined {
  return fields.find((one) => one.field === field && one.item === item);
}

type Row = Omit<CorrectionFound, 'fields' | 'answers'>;

// Who was merged since it asked is answered on the profile that stands for it.
const columns = sql`k.id, k.claim_id as "claimId", a.id as "actorId", a.slug, a.name,
  case when own.id <> a.id then own.name end as "askedFor",
  case when a.state = 'listed' then 'listed' else 'gone' end as listed, a.website, k.kind, k.reason, k.at, c.proof, c.lang,
  contact.email, u.at as "undoneAt"`;
const tables = sql`register.correction as k join register.claim as c on c.id = k.claim_id
  join register.actor as own on own.id = k.actor_id join register.actor as a on a.id = coalesce(own.survivor_id, own.id)
  left join register.claim_contact as contact on contact.claim_id = k.claim_id
  left join register.correction_undone as u on u.correction_id = k.id`;

/** A correction with its fields and its answers; null for what is none. */
export async function findCorrection(ctx: Reader, id: string): Promise<CorrectionFound | null> {
  if (!isId(id)) return null;
  const { rows } =
    await sql<Row>`select ${columns} from ${tables} where k.id = ${id}::uuid and ${owned(ctx, 'a')}`.execute(
      ctx.db,
    );
  const [row] = rows;
  if (row === undefined) return null;
  const { rows: fields } = await sql<AskedChange>`select field, item, before, after
    from register.correction_field where correction_id = ${id}::uuid order by field, item`.execute(ctx.db);
  const { rows: answers } = await sql<AnswerGiven>`select field, item, answer, reason, value_id as "valueId",
      confirmation_id as "confirmationId"
    from register.correction_answer where correction_id = ${id}::uuid order by field, item`.execute(ctx.db);
  return { ...row, fields, answers };
}

export type WaitingCorrection = Omit<CorrectionFound, 'answers'>;

const isUnanswered = sql`not exists (select from register.correction_answer as n where n.correction_id = k.id)`;

/** The oldest first. */
export async function waitingCorrections(ctx: Reader): Promise<WaitingCorrection[]> {
  const { rows } = await sql<WaitingCorrection>`
    select ${columns}, (select coalesce(jsonb_agg(to_jsonb(f) - 'correction_id' order by f.field, f.item), '[]')
      from register.correction_field as f where f.correction_id = k.id) as fields
    from ${tables} where ${owned(ctx, 'a')} and ${isUnanswered} order by k.at, k.rank`.execute(ctx.db);
  return rows;
}

/** An SQL value. */
export function waitingCorrectionCount(ctx: Reader): RawBuilder<number> {
  return sql`(select count(*)::int from register.correction as k where ${ownedActor(ctx, 'k.actor_id')} and ${isUnanswered})`;
}
