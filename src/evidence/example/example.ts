import { readFile } from 'node:fs/promises';
import { chainedRows } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { assert, ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { submitted } from '#kit/fields/submitted.ts';
import { listOrganisations } from '#people/public.ts';
import type { Source } from '../core/figure.rules.ts';
import type { Owner } from '../core/owner.rules.ts';
import { type Saved, saveEvent, saveFigure, saveIndicator, saveSource } from '../editing/actions.ts';
import { sourcesById } from '../sources/queries.ts';
import { addCommitment, addCommitmentEvent, publishCommitments } from '../writes.ts';
import { type FactsFile, readFactsFile } from './facts-file.rules.ts';

const addedBy = 'system/example';
const file = new URL('../../../example/facts.json', import.meta.url);

/**
 * Loads `example/facts.json`. Sources, indicators, figures and events go through the actions of their forms. Commitments
 * have their forms in `label`, a higher layer, so they go through the writes that those forms use.
 * Ids are `exampleId('source/<key>' | 'indicator/<slug>' | 'figure/<slug>/<key>' | 'commitment/<E1…>' | 'event/<G1…>')`.
 * Answers the rows added, 0 when loaded before.
 */
export async function loadEvidenceExample(ctx: Ctx): Promise<number> {
  // This entry is written last, so an interrupted load resumes.
  const loaded = { event: 'example.loaded', subject: 'evidence/example' };
  if ((await chainedRows(ctx, { subject: loaded.subject, events: [loaded.event] })).length > 0) return 0;
  const facts = readFactsFile(await readFile(file, 'utf8'));
  const organisations = await listOrganisations(ctx);
  const ownerOf = (slug = facts.territory): Owner => ({
    ...present(
      organisations.find((one) => one.slug === slug),
      `the example has the organisation ${slug}`,
    ),
    kind: slug === facts.territory ? 'territory' : 'programme',
  });
  let rows = await loadSources(ctx, facts, ownerOf());
  const sources = await sourcesById(ctx, { only: ownerOf().id });
  for (const [rank, one] of facts.indicators.entries())
    rows += await loadIndicator(ctx, { owner: ownerOf(one.owner), sources }, one, rank);
  rows += await loadEvents(ctx, { owner: ownerOf(), sources }, facts);
  const done = await record<number, never>(ctx, loaded, async (tx) =>
    ok(await loadCommitments(tx, facts, ctx.now())),
  );
  assert(done.ok, 'loading the commitments of the example cannot be refused');
  return rows + done.value;
}

async function loadSources(ctx: Ctx, facts: FactsFile, owner: Owner): Promise<number> {
  const sources = Object.entries(facts.sources);
  for (const [key, source] of sources) {
    const id = exampleId(`source/${key}`);
    await check(key, saveSource(ctx, owner, null, submitted(source, id), { id, key }));
  }
  return sources.length;
}

interface Target {
  readonly owner: Owner;
  /** By id. */
  readonly sources: ReadonlyMap<string, Source>;
}

function sourceOf({ sources }: Target, key: string): Source {
  return present(sources.get(exampleId(`source/${key}`)), `the example has the source ${key}`);
}

async function loadIndicator(
  ctx: Ctx,
  target: Target,
  indicator: FactsFile['indicators'][number],
  rank: number,
): Promise<number> {
  const { slug, figures, ...entry } = indicator;
  const id = exampleId(`indicator/${slug}`);
  await check(slug, saveIndicator(ctx, target.owner, null, submitted(entry, id), { id, key: slug, rank }));
  for (const [index, figure] of figures.entries()) {
    const key = `figure/${slug}/${figure.key}`;
    const preset = { id: exampleId(key), rank: index };
    const { value = null, precision = 'exact', text = null, unknownReason = null } = figure;
    const source = figure.source === null ? null : sourceOf(target, figure.source);
    const values = {
      ...figure,
      value,
      precision,
      text,
      unknownReason,
      indicator: { id },
      source,
      newSource: null,
    };
    await check(key, saveFigure(ctx, target, submitted(values, preset.id), preset));
  }
  return 1 + figures.length;
}

async function loadCommitments(tx: Tx, facts: FactsFile, at: Date): Promise<number> {
  const candidature = `label/candidature/${exampleId(`candidature/${facts.candidature}`)}`;
  let rows = 0;
  for (const [rank, one] of facts.commitments.entries()) {
    const id = exampleId(`commitment/${one.key}`);
    // No commitment of 2014 has a known amount: the file has no place for one (GRE-13).
    const { key, wording, owner, kind, amountReason, due, dueMark, dueWords, asOf, mark, note } = one;
    const made = {
      id,
      key,
      rank,
      subject: candidature,
      wording,
      owner,
      kind,
      amountCents: null,
      amountReason,
    };
    const terms = { due, dueMark, dueWords, asOf, sourceId: sourceId(one.source), mark, note };
    await addCommitment(tx, { ...made, ...terms, at, addedBy });
    for (const happened of one.events) {
      await addCommitmentEvent(tx, {
        id: exampleId(`commitment/${one.key}/${happened.key}`),
        commitmentId: id,
        at: happened.at,
        kind: happened.kind,
        words: happened.words,
        sourceId: sourceId(happened.source),
        mark: happened.mark,
        recordedAt: at,
        addedBy,
      });
    }
    rows += 1 + one.events.length;
  }
  await publishCommitments(tx, { subject: candidature, at, by: addedBy });
  return rows;
}

async function loadEvents(ctx: Ctx, target: Target, facts: FactsFile): Promise<number> {
  for (const { key, sources, ...event } of facts.events) {
    const id = exampleId(`event/${key}`);
    const values = { ...event, sources: sources.map((one) => sourceOf(target, one)), newSource: null };
    await check(key, saveEvent(ctx, { ...target, before: null }, submitted(values, id), { id, key }));
  }
  return facts.events.reduce((rows, one) => rows + 1 + one.sources.length, 0);
}

function sourceId(key: string | null): string | null {
  return key === null ? null : exampleId(`source/${key}`);
}

async function check(key: string, saving: Saved): Promise<void> {
  const done = await saving;
  if (!done.ok && done.refusals[0]?.code !== 'ALREADY_DONE')
    throw new Error(`example/facts.json: ${key} was refused: ${JSON.stringify(done.refusals)}`);
}
