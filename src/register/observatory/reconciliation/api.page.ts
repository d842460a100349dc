import type { z } from 'zod';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { sirenIn } from '#kit/base/siren.ts';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { json } from '#kit/http/answers.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import { reconciliationTypes, type ServiceName } from '#register/actors/model/entity-types.rules.ts';
import { foldName } from '#sirene/public.ts';
import { namedTypes, rankCandidates, readAskedRow } from './candidates.rules.ts';
import { reconciliationManifest } from './manifest.rules.ts';
import { reconciliationWords } from './messages.ts';
import { batchSize, extendMax, extendQueryShape, queryBatchShape, valuesMax } from './protocol.rules.ts';
import { entityValues, meetActors, meetUnits, suggestActors, suggestUnits } from './queries.ts';
import { askedProperties, fetchedProperties } from './vocabulary.rules.ts';

/** GET: the manifest of a service, or the answer to `?queries=` or `?extend=`, the same as by POST. */
export function showService(service: ServiceName): Screen {
  return (visit) => {
    const asked = visit.url.searchParams;
    if (asked.has('queries')) return reconcile(visit, service, asked.get('queries') ?? '');
    if (asked.has('extend')) return extend(visit, service, asked.get('extend') ?? '');
    const name = inLang(reconciliationWords, visit.lang)[service];
    return json(reconciliationManifest(service, name, visit.site.publicUrl, visit.lang, visit.ctx.territory));
  };
}

/** POST: a batch of queries, or a data extension, in a form. */
export function postToService(service: ServiceName): Screen {
  return async (visit) => {
    const { values } = await visit.form();
    if (values['queries'] !== undefined) return reconcile(visit, service, values['queries']);
    if (values['extend'] !== undefined) return extend(visit, service, values['extend']);
    return refused(400, 'NOTHING_ASKED', inLang(reconciliationWords, visit.lang).NOTHING_ASKED);
  };
}

const inTurn = createQueue();

/** Queued once its form is read, so that a slow upload keeps nobody waiting. */
async function reconcile(visit: Visit, service: ServiceName, text: string): Promise<Response> {
  return inTurn(() => answerQueries(visit, service, text))(visit);
}

async function answerQueries(visit: Visit, service: ServiceName, text: string): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(reconciliationWords, lang);
  const read = readJson(visit, 'queries', text, queryBatchShape);
  if (read instanceof Response) return read;
  const queries = Object.entries(read);
  if (queries.length > batchSize)
    return refused(413, 'BATCH_TOO_LARGE', w.BATCH_TOO_LARGE(queries.length, batchSize));
  const rows = queries.map(([, query]) => readAskedRow(query));
  const met = service === 'acteurs' ? await meetActors(ctx, rows, lang) : await meetUnits(ctx, rows, lang);
  if (met === null) return refused(503, 'TOO_MANY_UNITS', w.TOO_MANY_UNITS);
  const results = queries.map(
    ([id, query], at) => [id, { result: rankCandidates(service, met[at] ?? [], query, lang) }] as const,
  );
  return json(Object.fromEntries(results));
}

async function extend(visit: Visit, service: ServiceName, text: string): Promise<Response> {
  const { ctx, lang } = visit;
  const read = readJson(visit, 'extend', text, extendQueryShape);
  if (read instanceof Response) return read;
  const w = inLang(reconciliationWords, lang);
  if (read.ids.length > extendMax)
    return refused(413, 'EXTEND_TOO_LARGE', w.EXTEND_TOO_LARGE(read.ids.length, extendMax));
  if (read.ids.length * read.properties.length > valuesMax)
    return refused(413, 'TOO_MANY_VALUES', w.TOO_MANY_VALUES(valuesMax));
  const values = await entityValues(ctx, service, read.ids, territoryUrl(visit));
  const names: Readonly<Record<string, { fr: string; en: string }>> = fetchedProperties[service];
  const offered = (id: string) => Object.hasOwn(names, id);
  return json({
    meta: read.properties.map(({ id }) => ({ id, name: offered(id) ? (names[id]?.[lang] ?? id) : id })),
    rows: Object.fromEntries(
      read.ids.map((entity) => {
        const known = values.get(entity);
        const cells = read.properties.map(({ id }) => [id, cellsOf(offered(id) ? known?.[id] : undefined)]);
        return [entity, Object.fromEntries(cells)];
      }),
    ),
  });
}

function cellsOf(values: readonly (string | null)[] | undefined): { str: string }[] {
  return (values ?? []).flatMap((value) => (value === null || value === '' ? [] : [{ str: value }]));
}

/** What a field holds, in its shape; or the refusal that says what is wrong with it. */
function readJson<S extends z.ZodType>(
  visit: Visit,
  field: string,
  text: string,
  shape: S,
): z.output<S> | Response {
  const w = inLang(reconciliationWords, visit.lang);
  // Counted by their commas, before any is checked.
  if (text.split(',', valuesMax + 1).length > valuesMax)
    return refused(413, 'TOO_MANY_VALUES', w.TOO_MANY_VALUES(valuesMax));
  let value: unknown;
  try {
    value = parseBoundedJson(text);
  } catch {
    return refused(400, 'NOT_JSON', w.NOT_JSON(field));
  }
  const parsed = shape.safeParse(value);
  if (parsed.success) return parsed.data;
  const where = parsed.error.issues.map((issue) => issue.path.join('.') || field).slice(0, 5);
  return refused(400, 'BAD_QUERY', w.BAD_QUERY(field, [...new Set(where)].join(', ')));
}

export function refused(status: number, error: string, message: string): Response {
  return json({ error, message }, status);
}

const suggestedMax = 10;
const prefixMax = 100;

/** GET …/suggest/entity?prefix=&cursor=: the entities whose name begins so. */
export function suggestEntity(service: ServiceName): Screen {
  return async (visit) => {
    const { ctx, lang } = visit;
    const prefix = prefixOf(visit);
    const page = { from: cursorOf(visit), limit: suggestedMax };
    const suggest = service === 'acteurs' ? suggestActors : suggestUnits;
    const found = await suggest(ctx, foldName(prefix), sirenIn(prefix), page, lang);
    if (found === null)
      return refused(503, 'TOO_MANY_UNITS', inLang(reconciliationWords, lang).TOO_MANY_UNITS);
    return json({
      result: found.map(({ id, name, description, types }) => ({
        id,
        name,
        description,
        notable: namedTypes(service, types, lang),
      })),
    });
  };
}

/** GET …/suggest/type?prefix= */
export function suggestType(service: ServiceName): Screen {
  return (visit) => json({ result: named(visit, reconciliationTypes[service]) });
}

/** GET …/suggest/property?prefix=: what a column of a spreadsheet may say of a row. */
export function suggestProperty(_service: ServiceName): Screen {
  return (visit) =>
    json({
      result: named(visit, askedProperties).map((one) => ({ ...one, description: one.id })),
    });
}

/** GET …/properties?type=&limit=: what can be fetched of the entities reconciled. */
export function proposeProperties(service: ServiceName): Screen {
  return (visit) => {
    const asked = Number(visit.url.searchParams.get('limit') ?? '');
    const all = Object.entries(fetchedProperties[service]);
    const limit = Number.isInteger(asked) && asked > 0 ? Math.min(asked, all.length) : all.length;
    const type = visit.url.searchParams.get('type') ?? Object.keys(reconciliationTypes[service])[0] ?? '';
    const properties = all.slice(0, limit).map(([id, said]) => ({ id, name: said[visit.lang] }));
    return json({ type, limit, properties });
  };
}

/** The entries of a vocabulary one of whose words begins so, by name or by code; all of them when nothing is typed. */
function named(visit: Visit, vocabulary: Readonly<Record<string, Said>>): { id: string; name: string }[] {
  const prefix = foldName(prefixOf(visit));
  return Object.entries(vocabulary)
    .map(([id, said]) => ({ id, name: said[visit.lang] }))
    .filter(({ id, name }) =>
      [id, name].some((text) => ` ${foldName(text)}`.includes(` ${prefix}`) || prefix === ''),
    );
}

function prefixOf(visit: Visit): string {
  return (visit.url.searchParams.get('prefix') ?? '').slice(0, prefixMax).trim();
}

function cursorOf(visit: Visit): number {
  const cursor = visit.url.searchParams.get('cursor') ?? '';
  return /^\d{1,6}$/.test(cursor) ? Number(cursor) : 0;
}
