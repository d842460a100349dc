import { sql } from 'kysely';
import { heldPlaces, listCohorts } from '#champions/public.ts';
import { eventRows, type KeyRing, keyRing, listEntries } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { grantedLabels } from '#label/public.ts';
import {
  type Credential,
  credentialHash,
  type StatusPurpose,
  statusPurposes,
} from '../format/credential.rules.ts';
import { withProof } from '../format/data-integrity.rules.ts';
import { didOf } from '../format/issuer.rules.ts';
import {
  encodeList,
  type PublishedLists,
  publishedListsMax,
  type StatusList,
  unsignedList,
} from '../format/status-list.rules.ts';
import type { Report } from '../verifier/report.rules.ts';
import type { Bundle } from '../verifier/submission.rules.ts';
import { checkBundle, type Documents } from '../verifier/verify.rules.ts';
import { cohortHolder, readHolder, statusListPath } from './addresses.rules.ts';
import { issuerAt, type PinnedIssuer, signerAt } from './content.rules.ts';
import type { CredentialRow, ProofTables } from './tables.ts';

export const issuedEvent = 'credentials.issued';

export interface Issued extends CredentialRow {
  readonly credential: Credential;
}

const table = ({ db }: Pick<Ctx, 'db'>) => db.withTables<ProofTables>().selectFrom('proof.credential');
const parsed = (row: CredentialRow): Issued => ({ ...row, credential: JSON.parse(row.document) });

/** A holder's credentials; the last one is the current one. */
export async function credentialsOf(ctx: Ctx, holder: string): Promise<Issued[]> {
  const query = table(ctx).selectAll().where('holder', '=', holder);
  return (await query.orderBy('step').orderBy('number').execute()).map(parsed);
}

/** By holder, the number and hash of its current credential. */
export async function latestCredentials(
  ctx: Pick<Ctx, 'db'>,
  holders: readonly string[],
): Promise<Map<string, Pick<CredentialRow, 'number' | 'sha256'>>> {
  const rows = await table(ctx)
    .select(['holder', 'number', 'sha256'])
    .where(sql<boolean>`holder = any(${holders}::text[])`)
    .orderBy('step')
    .orderBy('number')
    .execute();
  return new Map(rows.map(({ holder, ...credential }) => [holder, credential]));
}

export function listIssued(
  ctx: Ctx,
): Promise<Omit<CredentialRow, 'document' | 'sha256' | 'kind' | 'source'>[]> {
  return table(ctx)
    .select(['holder', 'number', 'step', 'origin', 'key_id', 'status_list', 'status_index'])
    .execute();
}

/** The addresses under which this instance has issued. */
export async function usedOrigins(ctx: Ctx): Promise<string[]> {
  return (await table(ctx).select('origin').distinct().execute()).map((one) => one.origin);
}

export async function lastList(ctx: Ctx): Promise<number> {
  const row = await table(ctx)
    .select('status_list')
    .orderBy('status_list', 'desc')
    .limit(1)
    .executeTakeFirst();
  return row?.status_list ?? 1;
}

/** The indexes whose bit is set in a list, or for one of its credentials, read from the labels and the cohorts as they stand. */
export async function statusBits(
  ctx: Ctx,
  list: number,
  only?: CredentialRow,
): Promise<Record<StatusPurpose, number[]>> {
  // Credentials first: what is read after them is at least as recent as each.
  const query = table(ctx)
    .select(['holder', 'kind', 'source', 'step', 'status_index'])
    .where('status_list', '=', list);
  const rows = only ? [only] : await query.execute();
  const labels = new Map((await grantedLabels(ctx, only?.source)).map((one) => [one.slug, one]));
  const cohorts = new Set((await listCohorts({ db: ctx.db })).map((one) => one.slug));
  const asked = only && readHolder(only.holder);
  const place = asked && 'actor' in asked ? { cohort: asked.source, actor: asked.actor } : undefined;
  const places = only?.kind === 'label' ? [] : await heldPlaces({ db: ctx.db }, place);
  const held = new Set(places.map((one) => `${cohortHolder(one.cohort, one.actor)} ${one.joined}`));
  const bits: Record<StatusPurpose, number[]> = { revocation: [], suspension: [] };
  for (const { holder, kind, source, step, status_index: index } of rows) {
    const label = kind === 'label' ? labels.get(source) : undefined;
    const stands = label
      ? label.grants.some((one) => one.step === step && !one.revoked)
      : kind === 'cohort' && cohorts.has(source) && held.has(`${holder} ${step}`);
    if (!stands) bits.revocation.push(index);
    if (label?.suspended) bits.suspension.push(index);
  }
  return bits;
}

/** The latest lists, for a signed document that other sites read. They change only when a status does. */
export async function publishedLists(ctx: Ctx): Promise<PublishedLists> {
  const last = await lastList(ctx);
  const lists: PublishedLists = [];
  for (let number = Math.max(1, last - publishedListsMax + 1); number <= last; number++) {
    const { revocation, suspension } = await statusBits(ctx, number);
    lists.push({ number, revocation: encodeList(revocation), suspension: encodeList(suspension) });
  }
  return lists;
}

/** Signed now. None while the signing key is missing. */
export async function statusLists(
  ctx: Ctx,
  { signer }: KeyRing,
  origin: string,
  list: number,
  purposes: readonly StatusPurpose[] = statusPurposes,
): Promise<StatusList[]> {
  if (!signer) return [];
  const [bits, at] = [await statusBits(ctx, list), ctx.now()];
  return Promise.all(
    purposes.map((purpose) => {
      const head = { id: origin + statusListPath(list, purpose), issuer: didOf(origin), purpose, at };
      return withProof(unsignedList(head, encodeList(bits[purpose])), signerAt(origin, signer), at);
    }),
  );
}

export async function bundleOf(ctx: Ctx, issued: Issued): Promise<Bundle> {
  const ring = await keyRing(ctx);
  const others = await credentialsOf(ctx, issued.holder);
  const earlier: Credential[] = [];
  for (let link = issued.credential.previousCredential; link && earlier.length < others.length;) {
    const { id } = link;
    const previous = others.find((one) => one.credential.id === id)?.credential;
    if (previous) earlier.push(previous);
    link = previous?.previousCredential;
  }
  return {
    credential: issued.credential,
    earlier,
    issuer: issuerAt(issued.origin, ring),
    statusLists: await statusLists(ctx, ring, issued.origin, issued.status_list),
  };
}

async function journalledAt(ctx: Ctx, hash: string): Promise<Date | null> {
  const { rows } = await sql<{ seq: bigint }>`
    select seq from ${eventRows(issuedEvent)} as entry
    where data -> 'sha256' @> to_jsonb(${hash}::text) order by seq limit 1`.execute(ctx.db);
  const [entry] = rows[0] ? await listEntries(ctx, { before: rows[0].seq + 1n, limit: 1 }) : [];
  return entry?.at ?? null;
}

/**
 * A credential that names this instance is checked against its keys and today's status, whatever came with it.
 * Another issuer's is checked against its keys and status lists among `pinned`, or else against its own bundle. No address in it
 * is fetched.
 */
export async function checkHere(
  ctx: Ctx,
  currentOrigin: string,
  sent: Bundle,
  documents: Documents = {},
  pinned: readonly PinnedIssuer[] = [],
): Promise<Report> {
  const { credential } = sent;
  const options = { ...documents, now: ctx.now() };
  const hash = credentialHash(credential);
  const row = await table(ctx).selectAll().where('sha256', '=', hash).executeTakeFirst();
  // A site that hosts several territories is read once for each: its latest reading comes first.
  const named = (row ? [] : pinned)
    .filter((one) => one.document.id === credential.issuer)
    .sort((a, b) => b.kept.readAt.getTime() - a.kept.readAt.getTime());
  const { verificationMethod } = credential.proof;
  // Sites without a public address all have one name, this one included: their keys tell them apart.
  const site =
    named.find((one) => one.document.verificationMethod.some(({ id }) => id === verificationMethod)) ??
    named.find((one) => one.document.id !== didOf(currentOrigin));
  if (site)
    return checkBundle(
      { ...sent, issuer: site.document },
      { ...options, trust: 'ISSUER_NETWORK', kept: site.kept },
    );
  const origin =
    row?.origin ??
    [currentOrigin, ...(await usedOrigins(ctx))].find((one) => didOf(one) === credential.issuer);
  if (origin === undefined) return checkBundle(sent, { ...options, trust: 'ISSUER_BUNDLED' });
  // Without a row, as after restoring an older backup, its status is not known.
  const bundle = row
    ? await bundleOf(ctx, { ...row, credential })
    : { ...sent, issuer: issuerAt(origin, await keyRing(ctx)), statusLists: [] };
  return checkBundle(bundle, {
    ...options,
    trust: 'ISSUER_OWN',
    journalledAt: () => journalledAt(ctx, hash),
  });
}
