import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import type { Indicator, Source } from '../core/figure.rules.ts';
import type {
  EntryRefusal,
  FigureEntry,
  IndicatorEntry,
  SourcedEvent,
  SourceEntry,
} from '../core/forms.rules.ts';
import { indicatorSlug, type Owner, type OwnerKind } from '../core/owner.rules.ts';
import { editVerbs, evidencePermissions } from '../core/permissions.ts';
import type { EvidenceTables } from '../core/tables.ts';
import { addEvent } from '../events/writes.ts';
import { addIndicator, updateIndicator } from '../figures/writes.ts';
import { addSource, updateSource } from '../sources/writes.ts';
import { addFigure, type NewFigure } from '../writes.ts';

type Refused = Objection<EntryRefusal | 'ALREADY_DONE'>;

/** The id of what was written. */
export type Saved = Promise<Result<string, Refused>>;

/** Set by the example, whose records have the same ids, addresses and order on every instance. */
interface Preset {
  readonly id?: string;
  readonly key?: string;
  readonly rank?: number;
}

const noLongerInForce: Refused = { field: null, code: 'NO_LONGER_IN_FORCE' };

const constraints: Readonly<Record<string, Refused>> = {
  indicator_slug: { field: 'nameFr', code: 'INDICATOR_EXISTS' },
  event_withdrawn_once: noLongerInForce,
};

/** Runs `work` in a journalled transaction, unless the figure that it `ends` was corrected or withdrawn meanwhile. */
function recordEntry(
  ctx: Ctx,
  kind: OwnerKind,
  { key, id, ends }: { key: string; id: string; ends?: string | null },
  event: JournalEvent,
  work: (tx: Tx, ended?: { rank: number }) => Promise<unknown>,
): Saved {
  return runAction<string, Refused>(ctx, {
    allowed: those(evidencePermissions, editVerbs[kind]),
    once: key,
    work: async (tx) => {
      const ended = ends ? await lockInForce(tx, ends) : undefined;
      if (ends && !ended) return refuse(noLongerInForce);
      await work(tx, ended);
      return ok(id);
    },
    events: event,
    constraints,
  });
}

export function authorOf({ author }: Ctx): string {
  return `${author.kind}/${author.id}`;
}

/** Adds a source, or edits one: the journal keeps its earlier title, address and date. */
export function saveSource(
  ctx: Ctx,
  owner: Owner,
  before: Source | null,
  { values: entry, key }: Submitted<SourceEntry>,
  preset: Preset = {},
): Saved {
  const id = before?.id ?? preset.id ?? newId(ctx.now());
  const event = {
    event: before ? 'source.edited' : 'source.recorded',
    subject: `evidence/source/${id}`,
    data: {
      owner: owner.id,
      before: before && { title: before.title, url: before.url, published: before.published },
    },
  };
  return recordEntry(ctx, owner.kind, { key, id }, event, (tx) =>
    before
      ? updateSource(tx, id, entry)
      : addSource(tx, { ...entry, id, key: preset.key ?? id, ownerId: owner.id }),
  );
}

/** Adds an indicator, or edits one: its address stays, and the journal keeps the earlier wording. */
export function saveIndicator(
  ctx: Ctx,
  owner: Owner,
  before: Indicator | null,
  { values: entry, key }: Submitted<IndicatorEntry>,
  preset: Preset = {},
): Saved {
  const id = before?.id ?? preset.id ?? newId(ctx.now());
  const event = {
    event: before ? 'indicator.edited' : 'indicator.recorded',
    subject: `evidence/indicator/${id}`,
    data: {
      owner: owner.id,
      before: before && { name: before.name, definition: before.definition, unit: before.unit },
    },
  };
  return recordEntry(ctx, owner.kind, { key, id }, event, (tx) =>
    before
      ? updateIndicator(tx, id, entry)
      : addIndicator(tx, {
          ...entry,
          id,
          ownerId: owner.id,
          slug: preset.key ?? indicatorSlug(owner, entry.name.fr),
          rank: preset.rank,
        }),
  );
}

/** What a figure is recorded against. */
interface FigureTarget {
  readonly owner: Owner;
  /** The slug of a new indicator, when the link that led here imposes it. */
  readonly slug?: string | null;
  /** The id of the figure that it corrects. */
  readonly replaces?: string | null;
}

/** Records a figure or a correction, with its indicator and its source when they are new, in one transaction. */
export function saveFigure(
  ctx: Ctx,
  { owner, slug, replaces = null }: FigureTarget,
  { values: { indicator, source, newSource, ...figure }, key }: Submitted<FigureEntry>,
  preset: Preset = {},
): Saved {
  const [at, ownerId] = [ctx.now(), owner.id];
  const id = preset.id ?? newId(at);
  const indicatorId = 'id' in indicator ? indicator.id : newId(at);
  const sourceId = newSource ? newId(at) : (source?.id ?? null);
  const event = {
    event: replaces ? 'figure.corrected' : 'figure.recorded',
    subject: `evidence/figure/${id}`,
    data: { owner: ownerId, indicator: indicatorId, source: sourceId, replaces },
  };
  return recordEntry(ctx, owner.kind, { key, id, ends: replaces }, event, async (tx, ended) => {
    if (!('id' in indicator))
      await addIndicator(tx, {
        ...indicator,
        id: indicatorId,
        ownerId,
        slug: indicatorSlug(owner, slug ?? indicator.name.fr),
      });
    if (newSource && sourceId) await addSource(tx, { ...newSource, id: sourceId, key: sourceId, ownerId });
    await addFigure(tx, {
      ...figure,
      says: statementOf(figure),
      rank: ended?.rank ?? preset.rank ?? 1000,
      id,
      indicatorId,
      sourceId,
      replaces,
      at,
      addedBy: authorOf(ctx),
    });
  });
}

function statementOf({
  value,
  precision,
  text,
  unknownReason,
}: Pick<FigureEntry, 'value' | 'precision' | 'text' | 'unknownReason'>): NewFigure['says'] {
  if (value !== null) return { value, precision };
  return text ? { text } : { unknownReason: present(unknownReason, 'a figure says one thing') };
}

/** Takes a figure out of pages, exports and choices. Its indicator's page keeps it, with the reason. */
export function withdrawFigure(
  ctx: Ctx,
  owner: Owner,
  id: string,
  { values: { reason }, key }: Submitted<{ readonly reason: string }>,
): Saved {
  const row = { figure_id: id, reason, withdrawn_at: ctx.now(), withdrawn_by: authorOf(ctx) };
  const event = { event: 'figure.withdrawn', subject: `evidence/figure/${id}` };
  return recordEntry(ctx, owner.kind, { key, id, ends: id }, event, (tx) =>
    tx.withTables<EvidenceTables>().insertInto('evidence.figure_withdrawal').values(row).execute(),
  );
}

/** A correction and a withdrawal are rows of two tables: the lock lets only one of them end a figure. */
async function lockInForce(tx: Tx, id: string): Promise<{ rank: number } | undefined> {
  const db = tx.withTables<EvidenceTables>();
  const figure = await db
    .selectFrom('evidence.figure')
    .select('rank')
    .where('id', '=', id)
    .forUpdate()
    .executeTakeFirst();
  const ended = await db
    .selectFrom('evidence.figure')
    .select('id')
    .where('replaces', '=', id)
    .unionAll(
      db.selectFrom('evidence.figure_withdrawal').select('figure_id as id').where('figure_id', '=', id),
    )
    .executeTakeFirst();
  return ended ? undefined : figure;
}

interface EventTarget {
  readonly owner: Owner;
  readonly before: { readonly id: string } | null;
}

/** Adds an event to the territory's timeline. Events are never rewritten: an edit withdraws one and adds another in its place. */
export function saveEvent(
  ctx: Ctx,
  { owner, before }: EventTarget,
  { values: { sources, newSource, ...entry }, key }: Submitted<SourcedEvent>,
  preset: Preset = {},
): Saved {
  const cited = new Set(sources.map((one) => one.id));
  const id = preset.id ?? newId(ctx.now());
  const event = {
    event: before ? 'event.corrected' : 'event.recorded',
    subject: `evidence/event/${id}`,
    data: { owner: owner.id, replaces: before?.id ?? null },
  };
  return recordEntry(ctx, owner.kind, { key, id }, event, async (tx) => {
    if (before) await addWithdrawal(ctx, tx, before.id);
    if (newSource) {
      const sourceId = newId(ctx.now());
      await addSource(tx, { ...newSource, id: sourceId, key: sourceId, ownerId: owner.id });
      cited.add(sourceId);
    }
    const others = await tx
      .withTables<EvidenceTables>()
      .selectFrom('evidence.event')
      .select(['id', 'rank'])
      .where('topic', '=', owner.slug)
      .execute();
    const rank = others.find((one) => one.id === before?.id)?.rank ?? others.length;
    await addEvent(tx, {
      ...entry,
      id,
      key: preset.key ?? id,
      topic: owner.slug,
      rank,
      sourceIds: [...cited],
    });
  });
}

export function withdrawEvent(ctx: Ctx, id: string, key: string): Saved {
  const event = { event: 'event.withdrawn', subject: `evidence/event/${id}` };
  return recordEntry(ctx, 'territory', { key, id }, event, (tx) => addWithdrawal(ctx, tx, id));
}

async function addWithdrawal(ctx: Ctx, tx: Tx, id: string): Promise<void> {
  await tx
    .withTables<EvidenceTables>()
    .insertInto('evidence.event_withdrawal')
    .values({ event_id: id, withdrawn_at: ctx.now(), withdrawn_by: authorOf(ctx) })
    .execute();
}
