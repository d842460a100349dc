import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { exampleId, newId } from '#kit/base/ids.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findCandidature } from '#label/candidature/candidatures/queries.ts';
import { readFiling } from '#label/candidature/filing/queries.ts';
import { type DepositContent, depositHash, frozenPart } from '#label/model/deposit-content.rules.ts';
import type { ReviewTables } from '#label/model/jury.tables.ts';
import { expertId } from './jury-steps.ts';
import type { SeenPage } from './visitor.ts';
import type { World } from './world.ts';

/** A session of a jury in rows, as the pages that make one would leave it: dossiers before the committee, experts, who reads what. */
export interface JuryRows {
  readonly sessionId: string;
  /** Of the assignment that gives dossier `d` to expert `e`, both from 1. */
  assignment(d: number, e: number): string;
}

export const jurySlug = 'comite-repetition';
const rehearsal = 'digital-grenoble-repetition';
/** The first dossier is the rehearsal of the example; the others are copies of it, `dossier-2`… */
export const dossierSlug = (d: number): string => (d === 1 ? rehearsal : `dossier-${d}`);
/** The mandate to enter as, `mandate/expert` for the first. */
export const expertMandate = (e: number): string => (e === 1 ? 'mandate/expert' : `mandate/expert-${e}`);

/** Adds the session; `pairs` says which dossier which expert reads. */
export async function addJury(
  { ctx }: { readonly ctx: Ctx },
  pairs: readonly (readonly [number, number])[],
): Promise<JuryRows> {
  const at = ctx.now();
  const dossiers = [...new Set(pairs.map(([d]) => d))].sort();
  const sessionId = newId(at);
  const known = new Map(pairs.map(([d, e]) => [`${d} ${e}`, newId(at)]));
  const idOf = (d: number, e: number) =>
    present(known.get(`${d} ${e}`), `dossier ${d} is read by expert ${e}`);
  const signed = {
    at,
    person_id: exampleId('person/programme-office'),
    mandate_id: exampleId('mandate/programme-office'),
  };
  const { content, pieces } = await frozenRehearsal(ctx);
  const system = { ...ctx, author: { kind: 'system', id: 'test', mandateId: null } as const };
  await record(system, { event: 'test.prepared', subject: 'test/jury' }, async (tx) => {
    const db = tx.withTables<ReviewTables>();
    const first = await db
      .selectFrom('label.candidature')
      .select(['id', 'edition_id', 'organisation_id', 'carrier', 'about_fr', 'about_en'])
      .select(['standing', 'state', 'version', 'added_at'])
      .where('slug', '=', rehearsal)
      .executeTakeFirstOrThrow();
    const title = { title_fr: 'Comité de répétition', title_en: 'Rehearsal committee' };
    await db
      .insertInto('label.session')
      .values({
        ...{
          id: sessionId,
          slug: jurySlug,
          edition_id: first.edition_id,
          standing: 'rehearsal',
          sits_on: null,
        },
        ...{ ...title, ...signed },
      })
      .execute();
    const open = { session_id: sessionId, ended_at: null, ended_why: null, ...signed };
    for (const d of dossiers) {
      const id = d === 1 ? first.id : exampleId(`candidature/${dossierSlug(d)}`);
      const row = { ...first, id, slug: dossierSlug(d), title_fr: `Dossier ${d}`, title_en: `Dossier ${d}` };
      if (d > 1) await db.insertInto('label.candidature').values(row).execute();
      await db.updateTable('label.candidature').set({ state: 'in_committee' }).where('id', '=', id).execute();
      await db
        .insertInto('label.deposit')
        .values({
          ...{ id: newId(at), candidature_id: id, number: 1, sha256: depositHash(content) },
          ...{ content: JSON.stringify(content), pieces: JSON.stringify(pieces), ...signed },
        })
        .execute();
      await db
        .insertInto('label.session_candidature')
        .values({ id: newId(at), candidature_id: id, ...open })
        .execute();
      for (const [, e] of pairs.filter(([one]) => one === d)) {
        const why = { why_fr: 'Test', why_en: 'Test', seed: null };
        const entrusted = { id: idOf(d, e), candidature_id: id, expert_id: expertId(e) };
        await db
          .insertInto('label.assignment')
          .values({ ...entrusted, ...why, ...open })
          .execute();
      }
    }
    return ok(null);
  });
  return { sessionId, assignment: idOf };
}

/** The rehearsal's draft as filing would freeze it. */
async function frozenRehearsal(ctx: Ctx) {
  const candidature = present(await findCandidature(ctx, rehearsal), 'the example has a rehearsal');
  const { toFreeze } = await readFiling(ctx, candidature);
  const { slug, version } = candidature.call;
  const content: DepositContent = {
    ...{ format: 'totem-deposit-1', candidature: rehearsal, number: 1, at: ctx.now().toISOString() },
    ...{ call: { slug, version }, carrier: candidature.carrier, title: candidature.title },
    ...{ ...frozenPart(toFreeze), attests: 'Test' },
  };
  return { content, pieces: toFreeze.pieces };
}

const criteria = ['C1', 'C2', 'C3', 'C4', 'C5'];

/** The fields of a whole grid as an expert sends it: one score for each criterion, in points or « none ». */
export function gridOf(
  page: SeenPage,
  scores: readonly string[],
  reason = 'Vu au dossier',
): Record<string, string> {
  const { fields } = page.form('Rendre l’avis');
  const said = criteria.flatMap((key, rank) => [
    [`score-${key}`, scores[rank] ?? scores[0] ?? ''],
    [`reason-${key}`, `${reason}, ${key}`],
  ]);
  return { ...fields, ...Object.fromEntries(said) };
}

/** An expert reads what was entrusted to them and gives an opinion. */
export async function give(
  world: Pick<World, 'enter'>,
  jury: JuryRows,
  [d, e]: readonly [number, number],
  scores: readonly string[],
): Promise<void> {
  const address = `/expertise/${jury.assignment(d, e)}`;
  const expert = await world.enter(expertMandate(e));
  const done = await expert.post(address, gridOf(await expert.get(address), scores));
  assert.match(done.text, /Avis rendu/);
}
