import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import type { Figure, Indicator, Source } from '../core/figure.rules.ts';
import {
  describesSource,
  type EntryReader,
  type EntryRefusal,
  readEvent,
  readFigure,
  readIndicator,
  readSource,
} from '../core/forms.rules.ts';
import { indicatorSlug, type Owner, type OwnerKind } from '../core/owner.rules.ts';
import { editVerbs, evidencePermissions } from '../core/permissions.ts';
import type { EvidenceTables } from '../core/tables.ts';
import { addEvent } from '../events/writes.ts';
import { addIndicator, updateIndicator } from '../figures/writes.ts';
import { addSource, updateSource } from '../sources/writes.ts';
import { addFigure } from '../writes.ts';

type Refused = Objection<EntryRefusal | FieldRefusal>;

/** The id of what was written, or every fault of the form. */
export type Saved = Promise<Result<string, Refused>>;

/** Set by the example, whose records have the same ids, addresses and order on every instance. */
interface Preset {
  readonly id?: string;
  readonly key?: string;
  readonly rank?: number;
}

const constraints: Readonly<Record<string, Refused>> = {
  indicator_slug: { field: 'nameFr', code: 'INDICATOR_EXISTS' },
  event_withdrawn_once: { field: null, code: 'NO_LONGER_IN_FORCE' },
};

/** Runs `work` in a journalled transaction if the form has no fault. A fault that `work` adds to `read` rolls it back. */
async function recordEntry(
  ctx: Ctx,
  kind: OwnerKind,
  { sent, read, id }: { sent: Sent; read: EntryReader; id: string },
  event: JournalEvent,
  work: (tx: Tx) => Promise<unknown>,
): Saved {
  const checked = read.result(id);
  if (!checked.ok) return checked;
  return runAction<string, Refused>(ctx, {
    allowed: those(evidencePermissions, editVerbs[kind]),
    // A form sent again with other answers, after the Back button, is a new entry.
    once: sha256(JSON.stringify([sent.once, sent.form.values])),
    work: async (tx) => {
      await work(tx);
      return read.result(id);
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
  sent: Sent,
  preset: Preset = {},
): Saved {
  const read = new FormReader<EntryRefusal>(sent.form);
  const entry = readSource(read);
  const id = before?.id ?? preset.id ?? newId(ctx.now());
  const event = {
    event: before ? 'source.edited' : 'source.recorded',
    subject: `evidence/source/${id}`,
    data: {
      owner: owner.id,
      before: before && { title: before.title, url: before.url, published: before.published },
    },
  };
  return recordEntry(ctx, owner.kind, { sent, read, id }, event, (tx) =>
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
  sent: Sent,
  preset: Preset = {},
): Saved {
  const read = new FormReader<EntryRefusal>(sent.form);
  const entry = readIndicator(read);
  const id = before?.id ?? preset.id ?? newId(ctx.now());
  const event = {
    event: before ? 'indicator.edited' : 'indicator.recorded',
    subject: `evidence/indicator/${id}`,
    data: {
      owner: owner.id,
      before: before && { name: before.name, definition: before.definition, unit: before.unit },
    },
  };
  return recordEntry(ctx, owner.kind, { sent, read, id }, event, (tx) =>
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
export interface FigureTarget {
  readonly owner: Owner;
  /** Those that may be chosen. */
  readonly indicators: readonly Pick<Indicator, 'id' | 'slug' | 'name' | 'definition' | 'unit'>[];
  readonly sources: readonly Source[];
  /** The slug of the indicator, when the link that led here imposes it. It is created if the owner lacks it. */
  readonly slug: string | null;
  readonly corrects: Figure | null;
}

/** Records a figure or a correction, with its indicator and its source when they are new, in one transaction. */
export function saveFigure(
  ctx: Ctx,
  { owner, indicators, sources, slug, corrects }: FigureTarget,
  sent: Sent,
  preset: Preset = {},
): Saved {
  const read = new FormReader<EntryRefusal>(sent.form);
  const at = ctx.now();
  const chosen = (field: string, among: readonly { id: string }[], alsoDescribed: boolean): string | null => {
    if (!read.has(field)) return null;
    if (alsoDescribed) read.object(field, 'CHOSEN_AND_NEW');
    return read.choice(
      field,
      among.map((one) => one.id),
    );
  };
  const knownIndicator =
    indicators.find((one) => one.slug === slug)?.id ?? chosen('indicator', indicators, read.has('nameFr'));
  const indicator = knownIndicator ? null : readIndicator(read);
  const figure = readFigure(read, indicator ?? indicators.find((one) => one.id === knownIndicator));
  const knownSource = chosen('source', sources, describesSource(read));
  // Only a figure marked as not established may go without a source.
  const source = knownSource || (figure.mark === '?' && !describesSource(read)) ? null : readSource(read);
  const id = preset.id ?? newId(at);
  const indicatorId = knownIndicator ?? newId(at);
  const sourceId = source ? newId(at) : knownSource;
  const replaces = corrects?.id ?? null;
  const event = {
    event: corrects ? 'figure.corrected' : 'figure.recorded',
    subject: `evidence/figure/${id}`,
    data: { owner: owner.id, indicator: indicatorId, source: sourceId, replaces },
  };
  return recordEntry(ctx, owner.kind, { sent, read, id }, event, async (tx) => {
    const place = replaces ? await lockInForce(tx, replaces) : { rank: preset.rank ?? 1000 };
    if (!place) return read.object(null, 'NO_LONGER_IN_FORCE');
    const ownerId = owner.id;
    if (indicator)
      await addIndicator(tx, {
        ...indicator,
        id: indicatorId,
        ownerId,
        slug: indicatorSlug(owner, slug ?? indicator.name.fr),
      });
    if (source && sourceId) await addSource(tx, { ...source, id: sourceId, key: sourceId, ownerId });
    await addFigure(tx, {
      ...figure,
      ...place,
      id,
      indicatorId,
      sourceId,
      replaces,
      at,
      addedBy: authorOf(ctx),
    });
  });
}

/** Takes a figure out of pages, exports and choices. Its indicator's page keeps it, with the reason. */
export function withdrawFigure(ctx: Ctx, owner: Owner, id: string, sent: Sent): Saved {
  const read = new FormReader<EntryRefusal>(sent.form);
  const row = {
    figure_id: id,
    reason: read.text('reason', 500),
    withdrawn_at: ctx.now(),
    withdrawn_by: authorOf(ctx),
  };
  const event = { event: 'figure.withdrawn', subject: `evidence/figure/${id}` };
  return recordEntry(ctx, owner.kind, { sent, read, id }, event, async (tx) => {
    if (!(await lockInForce(tx, id))) return read.object(null, 'NO_LONGER_IN_FORCE');
    await tx.withTables<EvidenceTables>().insertInto('evidence.figure_withdrawal').values(row).execute();
  });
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
  readonly sources: readonly Source[];
  readonly before: { readonly id: string } | null;
}

/** Adds an event to the territory's timeline. Events are never rewritten: an edit withdraws one and adds another in its place. */
export function saveEvent(
  ctx: Ctx,
  { owner, sources, before }: EventTarget,
  sent: Sent,
  preset: Preset = {},
): Saved {
  const read = new FormReader<EntryRefusal>(sent.form);
  const entry = readEvent(read);
  const offered = sources.map((one) => one.id);
  const cited = new Set(read.rows('cited').map((row) => read.choice(`${row}source`, offered)));
  const source = describesSource(read) || (cited.size === 0 && entry.mark !== '?') ? readSource(read) : null;
  const id = preset.id ?? newId(ctx.now());
  const event = {
    event: before ? 'event.corrected' : 'event.recorded',
    subject: `evidence/event/${id}`,
    data: { owner: owner.id, replaces: before?.id ?? null },
  };
  return recordEntry(ctx, owner.kind, { sent, read, id }, event, async (tx) => {
    if (before) await addWithdrawal(ctx, tx, before.id);
    if (source) {
      const sourceId = newId(ctx.now());
      await addSource(tx, { ...source, id: sourceId, key: sourceId, ownerId: owner.id });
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

export function withdrawEvent(ctx: Ctx, id: string, sent: Sent): Saved {
  const read = new FormReader<EntryRefusal>(sent.form);
  const event = { event: 'event.withdrawn', subject: `evidence/event/${id}` };
  return recordEntry(ctx, 'territory', { sent, read, id }, event, (tx) => addWithdrawal(ctx, tx, id));
}

async function addWithdrawal(ctx: Ctx, tx: Tx, id: string): Promise<void> {
  await tx
    .withTables<EvidenceTables>()
    .insertInto('evidence.event_withdrawal')
    .values({ event_id: id, withdrawn_at: ctx.now(), withdrawn_by: authorOf(ctx) })
    .execute();
}
