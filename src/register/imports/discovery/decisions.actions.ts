import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type NewFact, storeFacts, storeWithdrawals } from '#register/actors/company-facts/facts.actions.ts';
import { yearContent } from '#register/actors/company-facts/yearly.rules.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import type { Kind } from '#register/actors/core/vocabulary.rules.ts';
import { type ChangedCell, changedCells } from '#register/actors/fields/change.rules.ts';
import { storeChange } from '#register/actors/fields/history.actions.ts';
import { communeValue } from '#register/actors/fields/parse.rules.ts';
import { actorFields, type FieldEdit, storedActors } from '#register/actors/fields/queries.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { addActors, type NewRow, newRowFaults } from '#register/team-table/table/add.actions.ts';
import {
  editors,
  openWriter,
  type Requester,
  type Writer,
} from '#register/team-table/table/change.actions.ts';
import { revertChange } from '#register/team-table/table/undo.actions.ts';
import { type Proposal, sourceOfFinding } from './finding.rules.ts';
import { describeProposal, findingWords } from './messages.ts';
import { readDecision, readProposals, type Undo } from './queries.ts';

/** Changes when one of these proposals changes or is decided. */
export function versionOf(proposals: readonly Proposal[]): string {
  return sha256(
    proposals
      .map(({ id, state, finding }) => JSON.stringify([id, state, finding]))
      .sort()
      .join(),
  );
}

export interface Verdict {
  readonly state: 'accepted' | 'dismissed';
  readonly ids: ReadonlySet<string>;
  /** The `versionOf` the proposals that the team saw. */
  readonly seen: string;
  /** Of the companies added that have fewer than 250 employees. */
  readonly kind: Kind;
  /** For one new company, in place of the name found. */
  readonly name?: string | undefined;
  /** Of the notes. */
  readonly lang: Lang;
  readonly once: string;
}

/** What accepting wrote. The maps are by proposal id. */
interface Written {
  readonly cells: ChangedCell[];
  readonly facts: Map<string, string>;
  readonly notes: Map<string, string>;
  /** Companies whose name is already in the directory. */
  readonly skipped: Set<string>;
}

type Author = Writer & { readonly source: ImportSource };

async function addCompanies(
  author: Author,
  proposals: readonly Proposal[],
  { kind, name }: Verdict,
  written: Written,
): Promise<void> {
  const rows = proposals.flatMap(({ id, finding }): (NewRow & { id: string })[] => {
    if (finding.kind !== 'company') return [];
    const values = new Map([
      ['name', name ?? finding.name],
      ['kind', finding.size === 'large' ? 'large_company' : kind],
      ['siren', finding.siren],
      ['commune', communeValue(finding.commune)],
    ]);
    if (finding.date) values.set('active_from', finding.date);
    return [{ id, values, outcome: { actor: null } }];
  });
  for (const [{ id }] of await newRowFaults(author, rows)) written.skipped.add(id);
  const added = await addActors(
    author,
    rows.filter(({ id }) => !written.skipped.has(id)),
  );
  if (added.length === 0) return;
  const edits = rows.flatMap(({ values, outcome: { actor } }) =>
    actor ? [...values].map(([key, value]) => ({ actorId: actor.id, key, value })) : [],
  );
  await writeFields(author.db, author, edits, author);
  const fields = await actorFields(author);
  for (const cell of added) written.cells.push(cell);
  for (const actor of await storedActors(author, { ids: added.map((cell) => cell.actorId) }))
    written.cells.push(...changedCells(fields, { values: {} }, actor));
  // The accounts and notices of the new companies are fetched soon, once the team has stopped accepting.
  const soon = new Date(author.at.getTime() + 300_000);
  await sql`update register.discovery_step set next_at = ${soon}, progress = null, lease = null
    where ${owned(author)} and step <> 'companies' and failure is null`.execute(author.db);
}

async function addTurnovers(
  author: Author,
  proposals: readonly Proposal[],
  lang: Lang,
  written: Written,
): Promise<void> {
  const { db, at, source, acting } = author;
  if (!proposals.some((one) => one.finding.kind === 'turnover')) return;
  const origin = {
    sourceId: await storeSource(db, source, at),
    mark: source.mark,
    readOn: source.readOn,
    replaces: null,
  };
  const facts: NewFact[] = [];
  for (const { id, finding, company } of proposals) {
    if (finding.kind !== 'turnover' || !company) continue;
    const { year, cents } = finding.turnover;
    const note = inLang(findingWords, lang).accounts(finding.date);
    const content = { ...yearContent({ type: 'turnover', year }, BigInt(cents), false), note };
    const fact = { ...origin, id: newId(at), actorId: company.id, content };
    facts.push(fact);
    written.facts.set(id, fact.id);
  }
  await storeFacts(db, facts, { importId: null, mandateId: acting.id, at });
}

/** A closure ends the activity, and its cancellation clears that date. A judgment, or a cancellation, becomes a private note. */
async function applyNotices(
  author: Author,
  proposals: readonly Proposal[],
  lang: Lang,
  written: Written,
): Promise<void> {
  const { db, at, source, acting } = author;
  const edits: FieldEdit[] = [];
  for (const proposal of proposals) {
    const { finding, company, cancelled } = proposal;
    if (!company) continue;
    const end = { actorId: company.id, key: 'active_until' };
    if (finding.kind === 'closure') edits.push({ ...end, value: finding.date });
    if (cancelled?.kind === 'closure' && cancelled.date === company.activeUntil)
      edits.push({ ...end, value: null });
    if (finding.kind !== 'insolvency' && finding.kind !== 'cancellation') continue;
    const id = newId(at);
    const body = `${describeProposal(proposal, lang)}\n${source.title}\n${source.url}`;
    await sql`insert into register.note (id, actor_id, noted_on, body, mandate_id)
      values (${id}, ${company.id}, ${finding.date}, ${body}, ${acting.id})`.execute(db);
    written.notes.set(proposal.id, id);
  }
  written.cells.push(...(await writeFields(db, author, edits, author)));
}

export type DecisionRefusal = 'SELECTION_CHANGED' | 'NOTHING_TO_DECIDE' | 'ALL_KNOWN';

export interface Decided {
  readonly id: string;
  readonly count: number;
  readonly skippedIds: readonly string[];
}

export function decideProposals(
  requester: Requester,
  verdict: Verdict,
): Promise<Result<Decided, DecisionRefusal | Repeated>> {
  const { state, ids, seen, lang, once } = verdict;
  const decision = newId(requester.ctx.now());
  return runAction<Decided, DecisionRefusal>(requester.ctx, {
    allowed: editors,
    once,
    events: ({ count }) => ({
      event: `findings.${state}`,
      subject: `register/discovery/${decision}`,
      data: { count },
    }),
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const chosen = (await readProposals(writer)).filter((one) => ids.has(one.id));
      if (versionOf(chosen) !== seen) return refuse('SELECTION_CHANGED');
      if (chosen.every((one) => one.state === state)) return refuse('NOTHING_TO_DECIDE');
      const written: Written = { cells: [], facts: new Map(), notes: new Map(), skipped: new Set() };
      const bySource = Map.groupBy(state === 'accepted' ? chosen : [], (one) =>
        JSON.stringify(sourceOfFinding(one.finding, one.readOn)),
      );
      for (const [source, proposals] of bySource) {
        const author = { ...writer, source: JSON.parse(source) as ImportSource };
        await addCompanies(author, proposals, verdict, written);
        await addTurnovers(author, proposals, lang, written);
        await applyNotices(author, proposals, lang, written);
      }
      const changeId = await storeChange(tx, writer, written.cells, writer);
      const rows = chosen
        .filter(({ id }) => !written.skipped.has(id))
        .map(({ id, state: before }): { id: string; undo: Undo } => ({
          id,
          undo: {
            decision,
            before,
            changeId,
            factId: written.facts.get(id) ?? null,
            noteId: written.notes.get(id) ?? null,
          },
        }));
      if (rows.length === 0) return refuse('ALL_KNOWN');
      await sql`update register.finding as f set state = ${state}, undo = one.undo
        from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, undo jsonb) where f.id = one.id`.execute(
        tx,
      );
      return ok({ id: decision, count: rows.length, skippedIds: [...written.skipped] });
    },
  });
}

/** Takes back what a decision wrote, apart from what the team has edited since. */
export function undoDecision(
  requester: Requester,
  decision: string,
): Promise<Result<null, 'ALREADY_DONE' | Repeated>> {
  return runAction<null, 'ALREADY_DONE'>(requester.ctx, {
    allowed: editors,
    once: null,
    events: { event: 'findings.undone', subject: `register/discovery/${decision}` },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const undos = (await readDecision(writer, decision)).map((one) => one.undo);
      if (undos.length === 0) return refuse('ALREADY_DONE');
      const facts = await sql<{
        id: string;
      }>`select unnest(${undos.flatMap((one) => one.factId ?? [])}::uuid[]) as id
        except select fact_id from register.company_fact_withdrawal`.execute(tx);
      await storeWithdrawals(
        tx,
        facts.rows.map((row) => row.id),
        writer.acting.id,
        writer.at,
      );
      await sql`delete from register.note where id = any(${undos.flatMap((one) => one.noteId ?? [])}::uuid[])`.execute(
        tx,
      );
      const changeId = undos[0]?.changeId;
      if (changeId) await revertChange(writer, changeId);
      await sql`update register.finding set state = undo ->> 'before', undo = null
        where ${owned(writer)} and undo ->> 'decision' = ${decision}`.execute(tx);
      return ok(null);
    },
  });
}
