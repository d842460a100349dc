import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { taxonomyPermissions } from '#register/actors/core/permissions.ts';
import { owned, ownedActor, type Reader } from '#register/actors/core/territory.queries.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields, ownColumns } from '#register/actors/fields/queries.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';
import { type OwnName, ownNames } from './translations.queries.ts';

/** The field of the form that holds its English. */
export function translationField({ type, id, field, code }: OwnName): string {
  return type === 'sector' || type === 'kind' ? `en-${id}` : ['en', field, code].filter(Boolean).join('-');
}

type Refusal = Fault<'NAME_TAKEN' | 'ALREADY_DONE'>;

/** `given` has the English by `translationField`; null removes one. */
export function saveTranslations(
  ctx: Ctx,
  given: ReadonlyMap<string, string | null>,
  key: string,
): Promise<Result<number, Refusal | Repeated>> {
  const territory = found(ctx.territory);
  return runAction<number, Refusal>(ctx, {
    allowed: those(taxonomyPermissions, 'taxonomy.keep'),
    once: key,
    events: (count) => ({
      event: 'names.translated',
      subject: `register/taxonomy/${territory.id}`,
      data: { count },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const reader = { db: tx, territory };
      const changed = (await ownNames(reader)).flatMap((name) => {
        const en = given.get(translationField(name));
        return en === undefined || en === name.en ? [] : { ...name, en };
      });
      if (changed.length === 0) return refuse({ field: null, code: 'ALREADY_DONE' });
      for (const name of changed.filter(({ type }) => type !== 'choice')) await storeName(tx, name);
      await storeChoices(tx, reader, changed);
      const fields = await actorFields(reader);
      const taken = changed.filter((name) => isTaken(name, fields));
      if (taken.length > 0)
        return refuse(
          ...taken.map((name): Refusal => ({ field: translationField(name), code: 'NAME_TAKEN' })),
        );
      await markActors(tx, reader, changed);
      return ok(changed.length);
    },
  });
}

async function storeName(tx: Tx, { type, id, fr, en }: OwnName): Promise<void> {
  const [english, same] = [en ?? fr, en === fr ? fr : null];
  await (type === 'sector'
    ? sql`insert into register.subdomain_name (subdomain_id, name_fr, name_en, same_in_english) values (${id}, ${fr}, ${english}, ${same})
        on conflict (subdomain_id) do update set name_en = excluded.name_en, same_in_english = excluded.same_in_english`
    : sql`update ${sql.id('register', `own_${type}`)} set name_en = ${english}, same_in_english = ${same} where id = ${id}`
  ).execute(tx);
}

async function storeChoices(tx: Tx, reader: Reader, changed: readonly OwnName[]): Promise<void> {
  for (const column of await ownColumns(reader)) {
    const names = changed.filter(({ type, id }) => type === 'choice' && id === column.id);
    if (names.length === 0) continue;
    const english = new Map(names.map(({ code, en }) => [code, en ?? undefined]));
    const choices = column.choices.map((one) =>
      english.has(one.code) ? { ...one, nameEn: english.get(one.code) } : one,
    );
    await sql`update register.own_column set choices = ${JSON.stringify(choices)}::jsonb where id = ${column.id}`.execute(
      tx,
    );
  }
}

/** A cell or an imported file could not tell two namesakes apart. */
function isTaken({ field, code, fr, en }: OwnName, fields: readonly Field[]): boolean {
  if (en === null || headingKey(en) === headingKey(fr)) return false;
  const others =
    code === null
      ? fields.filter(({ key }) => key !== field)
      : (fields.find(({ key }) => key === field)?.choices ?? []).filter((one) => one.code !== code);
  return others.some(({ label }) => [label.fr, label.en].map(headingKey).includes(headingKey(en)));
}

/** So that caches and the search index read them again. */
async function markActors(tx: Tx, reader: Reader, changed: readonly OwnName[]): Promise<void> {
  const sectors = changed.flatMap(({ type, code }) => (type === 'sector' && code) || []);
  await sql`select register.note_actors(array(
    select actor_id from register.own_value
      where field = any(${changed.map((name) => name.field)}::text[]) and ${ownedActor(reader, 'actor_id')}
    union select id from register.actor where subdomains && ${sectors}::text[] and ${owned(reader)}))`.execute(
    tx,
  );
}
