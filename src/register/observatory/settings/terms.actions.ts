import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { valueList } from '#kit/fields/field.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { taxonomyPermissions } from '#register/actors/core/permissions.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { createTerm } from '#register/actors/fields/create.actions.ts';
import { type NameFault, nameFault } from '#register/actors/fields/names.rules.ts';
import { type FieldAuthor, writeFields } from '#register/actors/fields/values.actions.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';
import { isStartupDomain } from '#register/actors/model/taxonomy.rules.ts';
import { applyMoves, applyRestorations, type MoveFault } from './sector-moves.actions.ts';
import { isSpellingOf, readMove } from './sector-moves.rules.ts';
import { findTerm } from './terms.queries.ts';

type TermCode = NameFault | MoveFault;
type Outcome = Result<string, TermCode | Repeated>;

interface TermRequest {
  readonly ctx: Ctx;
  readonly viewer: Viewer;
  readonly once: string;
}

function change(
  { ctx, viewer, once }: TermRequest,
  event: string,
  work: (tx: Tx, reader: Reader, author: FieldAuthor) => Promise<Result<string, TermCode>>,
): Promise<Outcome> {
  const [{ acting }, territory] = [viewer, found(ctx.territory)];
  if (acting === null || !may(viewer, taxonomyPermissions, 'taxonomy.keep', territory.id))
    throw new Stop('NOT_FOUND');
  return runAction<string, TermCode>(ctx, {
    allowed: those(taxonomyPermissions, 'taxonomy.keep'),
    once,
    isLong: event.startsWith('sectors.'),
    events: (code) => ({ event, subject: `register/taxonomy/${territory.id}`, data: { code } }),
    work: async (tx) => {
      await holdValues(tx);
      return work(tx, { db: tx, territory }, { acting, at: ctx.now() });
    },
  });
}

export function addKind(request: TermRequest, parent: string, label: Said): Promise<Outcome> {
  return change(request, 'kind.added', (tx, reader, author) =>
    createTerm(tx, reader, { field: 'kind', parent, label }, author),
  );
}

/** Renames an own sector or kind. Its code stays, so addresses, files and rules go on working. */
export function renameTerm(request: TermRequest, id: string, label: Said): Promise<Outcome> {
  return change(request, 'term.renamed', async (tx, reader) => {
    const { field, code, actors, label: before } = found(await findTerm(reader, id));
    const others = field.choices.filter((choice) => choice.code !== code);
    if (
      field.key === 'domains' &&
      label.fr !== before.fr &&
      isSpellingOf(
        label,
        others.map((one) => one.label),
      )
    )
      return refuse('NAME_TAKEN');
    const fault = nameFault(
      label,
      others.filter((choice) => !isStartupDomain(choice.code)),
      before,
    );
    if (fault) return refuse(fault);
    const nameEn = label.en || label.fr;
    await (field.key === 'kind'
      ? sql`update register.own_kind set name_fr = ${label.fr}, name_en = ${nameEn}, name_key = ${headingKey(label.fr)} where id = ${id}`
      : sql`insert into register.subdomain_name (subdomain_id, name_fr, name_en) values (${id}, ${label.fr}, ${nameEn})
          on conflict (subdomain_id) do update set name_fr = excluded.name_fr, name_en = excluded.name_en`
    ).execute(tx);
    await sql`select register.note_actors(${actors.map((actor) => actor.id)}::uuid[])`.execute(tx);
    return ok(code);
  });
}

/** Moves the actors of an own sector or kind to another, own or shipped, and removes it. */
export function mergeTerm(request: TermRequest, id: string, into: string): Promise<Outcome> {
  return change(request, 'term.merged', async (tx, reader, author) => {
    const { field, code, actors } = found(await findTerm(reader, id));
    if (into === code || !field.choices.some((choice) => choice.code === into))
      return refuse('PARENT_UNKNOWN');
    if (field.key === 'domains') {
      const moved = await applyMoves({ tx, reader, author }, [id], { kind: 'merge', into });
      if (!moved.ok) return moved;
    }
    // For a sector, this only removes its parent where an actor was given both.
    const edits = actors.map((actor) => ({
      actorId: actor.id,
      key: field.key,
      value: field.many
        ? [...new Set(valueList(field.read(actor)).map((one) => (one === code ? into : one)))]
        : into,
    }));
    await writeFields(tx, reader, edits, author);
    if (field.key === 'kind')
      await sql`update register.own_kind set removed_at = ${author.at} where id = ${id}`.execute(tx);
    return ok(code);
  });
}

/** Merges, refiles or deletes own sectors. `move` is read by `readMove`. */
export function moveSectors(request: TermRequest, ids: readonly string[], move: string): Promise<Outcome> {
  return change(request, 'sectors.moved', async (tx, reader, author) => {
    const asked = readMove(move);
    return asked === null ? refuse('PARENT_UNKNOWN') : applyMoves({ tx, reader, author }, ids, asked);
  });
}

/** Brings back sectors that were merged or deleted, with their organisations. */
export function restoreSectors(request: TermRequest, ids: readonly string[]): Promise<Outcome> {
  return change(request, 'sectors.restored', (tx, reader, author) =>
    applyRestorations({ tx, reader, author }, ids),
  );
}
