import { setImmediate } from 'node:timers/promises';
import { findCohort, listCohorts } from '#champions/public.ts';
import { keyRing } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { grantedLabels, grantHashes, labelHolder } from '#label/public.ts';
import { type Credential, credentialHash } from '../format/credential.rules.ts';
import { issuerOrigin } from '../format/issuer.rules.ts';
import { slotDrawer } from '../format/status-list.rules.ts';
import { cohortHolder } from './addresses.rules.ts';
import { mailChampions, type NewChampion } from './champion-mail.actions.ts';
import { type Claim, cohortClaim, labelClaim, signClaim, signerAt } from './content.rules.ts';
import { credentialsOf, issuedEvent, listIssued } from './queries.ts';
import type { CredentialRow, ProofTables } from './tables.ts';

interface Due extends Pick<CredentialRow, 'holder' | 'kind' | 'source' | 'step'> {
  claim(): Promise<Claim>;
  readonly champion?: NewChampion;
}

/** The most that one call signs, so that a large cohort delays neither the other jobs nor a stop. */
const batchSize = 500;

/**
 * Signs what has no credential under this address and a trusted key: new labels and cohorts, those from before credentials existed,
 * and all of them after a change of address or a compromise. Answers how many. Does nothing while the signing key is missing.
 */
export async function issueCredentials(ctx: Ctx, publicUrl: string): Promise<number> {
  const { signer, keys } = await keyRing(ctx);
  if (!signer) return 0;
  const origin = issuerOrigin(publicUrl);
  const issued = await listIssued(ctx);
  const trusted = new Set(keys.filter((one) => one.state !== 'compromised').map((one) => one.id));
  const current = issued.filter((one) => one.origin === origin && trusted.has(one.key_id));
  const done = new Set(current.map((one) => `${one.holder} ${one.step}`));
  const due = (await everyClaim(ctx, origin)).filter((one) => !done.has(`${one.holder} ${one.step}`));
  const known = new Set(issued.map((one) => one.holder));
  const draw = slotDrawer(issued.map((one) => ({ list: one.status_list, index: one.status_index })));
  const rows: CredentialRow[] = [];
  const failures: unknown[] = [];
  const champions: NewChampion[] = [];
  const signedSteps = new Set(issued.map((one) => `${one.holder} ${one.step}`));
  for (const { claim, champion, ...what } of due) {
    if (rows.length === batchSize) break;
    const stored = known.has(what.holder) ? await credentialsOf(ctx, what.holder) : [];
    const held = [...stored, ...rows.filter((one) => one.holder === what.holder)];
    const issue = { origin, holder: what.holder, number: held.length + 1, slot: draw(), at: ctx.now() };
    try {
      const previous = what.kind === 'label' ? previousOf(held, what.step, origin) : null;
      const signed = await signClaim(await claim(), { ...issue, previous, signer: signerAt(origin, signer) });
      rows.push({
        ...{ ...what, number: issue.number, origin, key_id: signer.key.id },
        ...{ status_list: issue.slot.list, status_index: issue.slot.index },
        ...{ document: JSON.stringify(signed), sha256: credentialHash(signed) },
      });
      if (champion && !signedSteps.has(`${what.holder} ${what.step}`)) champions.push(champion);
    } catch (error) {
      // One record that cannot be signed must not keep the others waiting.
      failures.push(`${what.holder}: ${error}`);
    }
    await setImmediate();
  }
  const count = rows.length > 0 ? await store(ctx, rows, champions, publicUrl) : 0;
  if (failures.length > 0)
    throw new Error(`${failures.length} credentials not issued. First: ${failures[0]}`);
  return count;
}

/** The latest credential for the label's preceding period. */
function previousOf(held: readonly CredentialRow[], step: number, origin: string): Credential | null {
  const row = held
    .filter((one) => one.origin === origin && one.step < step)
    .sort((a, b) => a.step - b.step || a.number - b.number)
    .at(-1);
  return row ? JSON.parse(row.document) : null;
}

async function everyClaim(ctx: Ctx, origin: string): Promise<Due[]> {
  const claims = (await grantedLabels(ctx)).flatMap((label) =>
    label.grants
      .filter((grant) => grant.needsCredential)
      .map(
        (grant): Due => ({
          ...{ holder: labelHolder(label.slug), kind: 'label', source: label.slug, step: grant.step },
          claim: async () => labelClaim(origin, label, grant, await grantHashes(ctx, label, grant)),
        }),
      ),
  );
  for (const cohort of await listCohorts({ db: ctx.db }))
    for (const member of (await findCohort(ctx, cohort.slug))?.members ?? [])
      claims.push({
        ...{ holder: cohortHolder(cohort.slug, member.slug), kind: 'cohort', source: cohort.slug },
        step: member.joined?.number ?? 0,
        claim: async () => cohortClaim(origin, cohort, member),
        champion: {
          cohort,
          actorId: member.actorId,
          slug: member.slug,
          at: member.joined?.at ?? cohort.publishedAt,
        },
      });
  return claims;
}

/** The journal gets hashes only: it is public for ever, and a company may leave the register. */
async function store(
  ctx: Ctx,
  rows: readonly CredentialRow[],
  champions: readonly NewChampion[],
  publicUrl: string,
): Promise<number> {
  const stored = await record(
    { ...ctx, author: { kind: 'system', id: 'credentials', mandateId: null } },
    { event: issuedEvent, subject: 'proof/credentials', data: { sha256: rows.map((one) => one.sha256) } },
    async (tx) => {
      await tx.withTables<ProofTables>().insertInto('proof.credential').values(rows).execute();
      await mailChampions(tx, champions, publicUrl, ctx.now());
      return ok(rows.length);
    },
    // Another process was first; the next call signs what is left.
    {
      credential_number: 'TAKEN',
      credential_once: 'TAKEN',
      credential_slot: 'TAKEN',
      credential_sha256_key: 'TAKEN',
    },
  );
  return stored.ok ? stored.value : 0;
}
