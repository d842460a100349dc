import { type RawBuilder, sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { isInTransaction } from '#journal/public.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { sendAhead, type Tx } from '#kit/db/database.ts';
import { sameValue } from '#kit/fields/field.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { planEdit } from '#register/actors/actors/edit-plan.rules.ts';
import { actorIndexUnderLock } from '#register/actors/actors/finder.queries.ts';
import { takenSlugs } from '#register/actors/actors/lookup.queries.ts';
import {
  enterEdit,
  showValues,
  storeActors,
  storeValues,
  type ValuesOrigin,
} from '#register/actors/actors/values.actions.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { type ShownFacts, shownColumns } from '#register/actors/actors/values.rules.ts';
import { newSlug } from '#register/actors/core/actor.rules.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { storeArchived } from '#register/actors/fields/archive.actions.ts';
import { type ChangedCell, changedCells } from '#register/actors/fields/change.rules.ts';
import { changeInserts, storeChange } from '#register/actors/fields/history.actions.ts';
import { isColumnKey, storedActors, valuesInRow } from '#register/actors/fields/queries.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import type { FieldValue } from '#register/actors/model/actor-fields.rules.ts';
import { sameSource, storeSource } from '#register/actors/sources/actions.ts';
import {
  type GivenSource,
  orTeamSource,
  type SourceFaultCode,
  sourceFaults,
  sourceOf,
} from '#register/actors/sources/rules.ts';
import { upsertContacts } from '#register/community/contacts/actions.ts';
import { linkNamedMembers } from '#register/community/memberships/linking.actions.ts';
import { legalStandings, nameKey } from '#sirene/public.ts';
import { type EditableActor, editableActor, unchangedActor } from './queries.ts';
import { type ActorChanges, type ActorFormCode, changedFacts } from './rules.ts';

export type SaveActorCode =
  | ActorFormCode
  | SourceFaultCode
  | 'FIELD_INVALID'
  | 'SIREN_IS_PERSON'
  | 'CHANGED_MEANWHILE'
  | 'ALREADY_LISTED'
  | 'ALREADY_ARCHIVED'
  | 'ASKED_TO_LEAVE';
type Refusal = Objection<SaveActorCode | 'ALREADY_DONE'>;

interface GivenActor {
  /** Null to add an actor. */
  readonly slug: string | null;
  /** The actor as the caller read it. It is read again only if the journal has a new row. */
  readonly loaded?: EditableActor;
  /** The enclosing transaction has called `holdValues`, and is rolled back if this throws. */
  readonly isLocked?: boolean;
  /** Gets the actor as it is under the lock. */
  readonly changes: (actor: EditableActor) => ActorChanges;
  readonly source: GivenSource;
  /** Null for the API, which has its own idempotency keys. */
  readonly once: string | null;
}

export interface SavedActor {
  readonly id: string;
  readonly slug: string;
  readonly fields: readonly string[];
  /** Its line in the history. */
  readonly changeId: string | null;
}

type ReadAhead = () => Promise<EditableActor | null>;

/** Asks for the actor with the lock, in one exchange with the database. */
async function lockAndRead(
  tx: Tx,
  ctx: Reader,
  given: GivenActor,
  source: RawBuilder<unknown>,
): Promise<ReadAhead> {
  const { slug, loaded, isLocked } = given;
  const read = (db: Tx): ReturnType<ReadAhead> =>
    editableActor({ db, territory: ctx.territory }, slug, source);
  if (!isLocked) await sendAhead(tx, holdValues);
  // The writes of an enclosing transaction are not in the journal yet.
  if (!loaded || isInTransaction(ctx)) return sendAhead(tx, read);
  const unchanged = await sendAhead(tx, (db) => unchangedActor({ db }, loaded, source));
  return async () => (await unchanged()) ?? read(tx);
}

/** Adds or edits an actor. Each changed field becomes a value of the given source, shown in place of the earlier ones. */
export async function saveActor(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenActor,
): Promise<Result<SavedActor, Refusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, registerPermissions, 'actor.edit', found(ctx.territory).id))
    throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const cited = orTeamSource(given.source, acting.organisationName, civilDay(at));
  const citedFaults = sourceFaults(cited, civilDay(at));
  return runAction<SavedActor, Refusal, ReadAhead>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: given.once,
    refusesBeforeWriting: given.isLocked === true && given.once === null,
    events: ({ id, fields }) => ({
      event: given.slug === null ? 'actor.added' : 'actor.edited',
      subject: `register/actor/${id}`,
      data: { fields },
    }),
    lock: (tx) =>
      lockAndRead(tx, ctx, given, citedFaults.length > 0 ? sql`null` : sameSource(sourceOf(cited))),
    work: async (tx, read) => {
      const reader = { ...ctx, db: tx };
      const actor = found(await read());
      const changes = given.changes(actor);
      const { wanted, faults } = changedFacts(actor.shown, changes, actor.perimeter);
      const { own } = changes;
      const refusals = [
        ...faults,
        ...own.faults.filter(({ field }) => !faults.some((fault) => fault.field === field)),
        ...citedFaults,
        ...(await conflicts(reader, actor, wanted, changes)),
      ];
      if (refusals.length > 0) return refuse(...refusals);

      const source = sourceOf(cited);
      const { mark, readOn } = source;
      const plan = planEdit(actor.standing, wanted, { sourceId: actor.sourceId ?? '', mark, readOn });
      const { entered, withdrawn } = plan;
      const ownKeys = actor.fields
        .filter(
          (field) =>
            own.values.has(field.key) &&
            !sameValue(field.read(actor.stored), own.values.get(field.key) ?? null),
        )
        .map((field) => field.key);
      const fields = [...new Set([...[...entered, ...withdrawn].map((one) => one.field), ...ownKeys])];
      if (fields.length === 0) return refuse({ field: null, code: 'NOTHING_CHANGED' });
      const sourceId = actor.sourceId ?? (entered.length > 0 ? await storeSource(tx, source, at) : '');
      const origin = { sourceId, mark, readOn, importId: null, mandateId: acting.id, at };
      const { id, slug } = actor.profile ?? (await createActor(tx, acting.organisationId, entered, origin));
      const hasOwnKinds = actor.fields.some(
        ({ key, choices }) => key === 'kind' && choices.some((one) => one.parent),
      );
      const edits = ownKeys
        .filter((key) => key !== 'kind' || hasOwnKinds)
        .map((key) => ({ actorId: id, key, value: own.values.get(key) ?? null }));
      // Most edits change nothing but columns, and need not read the actor again.
      const isPlain = actor.profile && !hasOwnKinds && fields.every(isColumnKey) && edits.length === 0;
      const changeId = newId(at);
      let cells: ChangedCell[] = [];
      if (actor.profile)
        await enterEdit(tx, { ...plan, actorId: id, standing: actor.standing }, origin, (columns) => {
          const after = { id, values: { ...actor.stored.values, ...valuesInRow(columns) } };
          if (isPlain) cells = changedCells(actor.fields, actor.stored, after);
          return cells.length > 0 ? changeInserts(ctx, cells, { acting, at }, changeId) : null;
        });
      if (!isPlain) {
        await writeFields(tx, ctx, edits, { acting, at, source });
        if (!actor.profile) await linkNamedMembers(tx, ctx);
        const [after] = await storedActors(reader, { ids: [id] });
        const added = actor.profile ? [] : [{ actorId: id, key: 'added', before: null, value: 'yes' }];
        cells = [...added, ...changedCells(actor.fields, actor.stored, found(after))];
        await storeChange(tx, ctx, cells, { acting, at }, changeId);
      }
      return ok({ id, slug, fields, changeId: cells.length > 0 ? changeId : null });
    },
  });
}

interface NamedActor {
  readonly name: string;
  readonly kind: string;
  readonly siren: string | null;
  /** Left out if the form would refuse it. */
  readonly town: string | null;
  /** Those of its contacts, the main one first. */
  readonly emails: readonly string[];
}

/** Adds an organisation that another module knows, with its contacts. Run it in the caller's transaction. */
export async function addNamedActor(
  ctx: Ctx,
  viewer: Viewer,
  { name, kind, siren, town, emails }: NamedActor,
): Promise<Result<SavedActor, Refusal>> {
  const bare: ActorChanges = {
    texts: { name: [name], kind: [kind], siren: siren ? [siren] : [] },
    own: { values: new Map(), faults: [] },
    postcode: '',
    isDistinct: true,
  };
  const placed: ActorChanges = { ...bare, texts: { ...bare.texts, commune: town ? [town] : [] } };
  const saved = await saveActor(ctx, viewer, {
    slug: null,
    changes: ({ shown, perimeter }) =>
      changedFacts(shown, placed, perimeter).faults.length > 0 ? bare : placed,
    source: { title: '', publisher: '', url: '', published: '', readOn: '', licence: '', mark: '' },
    once: null,
  });
  if (!saved.ok || emails.length === 0) return saved;
  const contacts = emails.map((email) => ({
    actorId: saved.value.id,
    email,
    name: null,
    jobTitle: null,
    phone: null,
  }));
  return runAction<SavedActor, Refusal>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: { event: 'contact.saved', subject: 'register/contacts' },
    work: async (tx) => {
      await upsertContacts({ db: tx, territory: ctx.territory, at: ctx.now(), data: ctx.data }, contacts);
      return saved;
    },
  });
}

async function createActor(
  tx: Tx,
  territoryId: string,
  entered: readonly FieldValue[],
  origin: ValuesOrigin,
): Promise<Pick<SavedActor, 'id' | 'slug'>> {
  const values = entered.map((one) => ({ ...one, sourceId: origin.sourceId }));
  const columns = present(shownColumns(values, new Map()), 'a form without faults gives a name and a kind');
  const actor = { id: newId(origin.at), slug: newSlug(columns.name, await takenSlugs(tx)), columns };
  await storeActors(tx, territoryId, [actor]);
  await storeValues(
    tx,
    values.map(({ field, content }) => ({ actorId: actor.id, field, content, line: null })),
    origin,
  );
  await showValues(tx, [actor.id]);
  return actor;
}

async function conflicts(
  ctx: Reader,
  actor: EditableActor,
  wanted: ShownFacts,
  { texts, version = actor.version, isDistinct, asksDoubts }: ActorChanges,
): Promise<Refusal[]> {
  const refusals: Refusal[] = [];
  const sirens = (wanted.get('siren') ?? []).map(String);
  if ([...(await legalStandings(ctx, sirens)).values()].includes('natural_person'))
    refusals.push({ field: 'siren', code: 'SIREN_IS_PERSON' });
  if (actor.profile !== null && version !== actor.version)
    refusals.push({ field: null, code: 'CHANGED_MEANWHILE' });
  if (actor.profile !== null) return refusals;

  // Namesakes and shared SIRENs are legitimate, so a likely duplicate is a question that the checkbox answers.
  const name = texts.name?.[0] ?? '';
  const codes = { listed: 'ALREADY_LISTED', archived: 'ALREADY_ARCHIVED', left: 'ASKED_TO_LEAVE' } as const;
  const clues = { name, siren: sirens[0], website: texts.website?.[0] };
  for (const known of (await actorIndexUnderLock(ctx)).matching(clues, asksDoubts)) {
    const sameSiren = known.sirens.some((siren) => sirens.includes(siren));
    const sameName = known.names.map(nameKey).includes(nameKey(name));
    if (known.state === 'withdrawn') continue;
    if (!isDistinct || (known.state === 'left' && sameSiren && sameName))
      return [...refusals, { field: 'distinct', code: codes[known.state], text: known.name }];
  }
  return refusals;
}

interface Archived {
  readonly id: string;
  readonly changeId: string | null;
}

/**
 * Takes an actor off the public pages and exports, keeping everything known about it. With a null reason, lists it again; one that
 * asked to leave, or whose import was undone, is not archived.
 */
export async function setArchived(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
  reason: string | null,
): Promise<Result<Archived, Objection<'ALREADY_DONE'>>> {
  if (!may(viewer, registerPermissions, 'actor.edit', found(ctx.territory).id)) throw new Stop('NOT_FOUND');
  const author = { acting: found(viewer.acting), at: ctx.now() };
  return runAction<Archived, Objection<'ALREADY_DONE'>>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: ({ id }) => ({
      event: reason === null ? 'actor.restored' : 'actor.archived',
      subject: `register/actor/${id}`,
    }),
    work: async (tx) => {
      await holdValues(tx);
      const actors = await storedActors({ db: tx, territory: ctx.territory }, { slugs: [slug] });
      const wanted = actors.map(({ id }) => ({ actorId: id, value: reason }));
      const [cell] = await storeArchived({ db: tx, territory: ctx.territory, at: author.at }, wanted);
      if (!cell) return refuse({ field: null, code: 'ALREADY_DONE' });
      return ok({ id: cell.actorId, changeId: await storeChange(tx, ctx, [cell], author) });
    },
  });
}
