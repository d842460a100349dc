// Removes every English text of the example, then checks that the public English pages mark the French that they show instead.
import assert from 'node:assert/strict';
import { HTMLElement, type Node, parse } from 'node-html-parser';
import { textGroups } from '#site/core/french-texts.queries.ts';
import { publishEvent } from '../harness/community-steps.ts';
import { story, type World, worldOn } from '../harness/world.ts';
import { crawl } from '../journey/crawl.ts';

const marker = 'Zqfr';
/** A title that is little more than this name reads as English, and English is not marked as French. */
const englishName = 'French Tech in the Alps';

/** Totem writes these in both languages itself. */
const generated = ['council.proclamation', 'council.nomination_effect', 'reports.edition'];

function withoutEnglish(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEnglish);
  if (value === null || typeof value !== 'object') return value;
  if ('fr' in value && typeof value.fr === 'string' && value.fr !== '')
    return { ...value, fr: `${marker} ${value.fr}`, en: `${marker} ${value.fr}` };
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, withoutEnglish(one)]));
}

/** Bilingual columns are found in the database, so that a new one is tested too. */
async function removeEnglish({ source }: World): Promise<void> {
  const connection = await source.acquire();
  const run = async (text: string, values: unknown[] = []) =>
    (await connection.query(text, values)).rows as Record<string, string>[];
  const prefixed = (name: string) =>
    `'${marker} ' || case when length(${name}) > 30 then substr(${name}, 6) else ${name} end`;
  await run('set local session_replication_role = replica');
  const columns =
    await run(`select table_schema || '.' || table_name as table, column_name as name, is_nullable as nullable
    from information_schema.columns join information_schema.tables using (table_schema, table_name)
    where table_type = 'BASE TABLE' and table_schema not in ('pg_catalog', 'information_schema', 'journal')
      and (column_name ~ '_en$' or data_type = 'jsonb')`);
  const all = await run(
    `select concat_ws('.', table_schema, table_name, column_name) as name from information_schema.columns`,
  );
  const known = new Set(all.map((one) => one.name));
  for (const { table = '', name = '', nullable } of columns) {
    if (generated.includes(table)) continue;
    // A text that gained its English later has no suffix.
    const suffixed = name.replace(/_en$/, '_fr');
    const fr = known.has(`${table}.${suffixed}`) ? suffixed : name.replace(/_en$/, '');
    const en = nullable === 'YES' && /^(summary|wording|words|title)/.test(name) ? 'null' : prefixed(fr);
    if (fr !== name)
      await run(`update ${table} set ${fr} = ${prefixed(fr)}, ${name} = ${en} where ${fr} <> ''`);
    else
      for (const { id, json = '' } of await run(
        `select ctid::text as id, "${name}"::text as json from ${table} where "${name}"::text like '%"fr"%'`,
      ))
        await run(`update ${table} set "${name}" = $1::text::jsonb where ctid = $2::text::tid`, [
          JSON.stringify(withoutEnglish(JSON.parse(json))),
          id,
        ]);
  }
  for (const { table, french } of textGroups.flatMap((one) => one.tables))
    for (const name of french?.split(' ') ?? [])
      await run(`update ${table} set ${name} = ${prefixed(name)} where ${name} <> ''`);
  await run('set local session_replication_role = origin');
  source.release(connection);
}

function* texts(node: Node, lang = ''): Generator<{ text: string; lang: string }> {
  if (!(node instanceof HTMLElement)) yield { text: node.text, lang };
  // A window's title has one language, that of its first words.
  else if (node.tagName === 'TITLE' && !node.text.startsWith(marker)) return;
  else if (!/^(script|style|textarea|pre|code)$/i.test(node.tagName ?? ''))
    for (const child of node.childNodes) yield* texts(child, node.getAttribute('lang') ?? lang);
}

story('every untranslated text on a public English page is marked as French', async (first) => {
  await publishEvent(await first.enter('mandate/territory-lead'), {
    description: 'Un café pour se rencontrer.',
  });
  await removeEnglish(first);
  // Another application, whose caches are empty.
  const visitor = worldOn(first.source, { example: true }).visitor();
  const unmarked = new Map<string, string>();
  const marked = new Set<string>();
  const read = async (path: string): Promise<Response> => {
    const response = await visitor.raw(path);
    assert.ok(response.status < 500, path);
    if (!response.headers.get('content-type')?.startsWith('text/html')) return response;
    for (const { text, lang } of texts(parse(await response.clone().text()))) {
      if (!text.toLowerCase().includes(marker.toLowerCase())) continue;
      if (lang === 'fr') marked.add(path);
      else if (!unmarked.has(text) && !text.includes(englishName)) unmarked.set(text, path);
    }
    return response;
  };
  const isEnglishPage = (path: string) => /^\/en(\/[^.?]*)?$/.test(path);
  await crawl('visitor', (path) => (isEnglishPage(path) ? read(path) : Promise.resolve(new Response())), {
    perShape: 1,
  });
  const unlinked = ['recherche?q=grenoble', 'recherche?q=un', 'integrer/agenda', 'integrer/annuaire'].map(
    (one) => `/en/${one}`,
  );
  for (const path of unlinked) await read(path);
  assert.deepEqual(
    [...unmarked].map(([text, path]) => `${path}: ${text.slice(0, 130)}`),
    [],
  );
  for (const path of ['/en', '/en/agenda', '/en/acteurs', '/en/champions', '/en/chiffres', ...unlinked])
    assert.ok(marked.has(path), path);
});
