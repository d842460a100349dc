import assert from 'node:assert/strict';
import { listWords } from '#kit/lists/messages.ts';
import { openSheets } from '#kit/tables/read-sheets.ts';
import { sqlOn } from './other-file.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** The rows of a workbook or a CSV file, headings first, as Totem's own reader gives them. */
export async function rowsIn(bytes: Uint8Array): Promise<string[][]> {
  const rows: string[][] = [];
  for (const sheet of await openSheets(bytes))
    for await (const row of sheet.rows()) rows.push([...row.cells]);
  return rows;
}

/** Each sheet of a workbook by name, with each row by heading. */
export async function sheetsIn(response: Response): Promise<Map<string, Record<string, string>[]>> {
  assert.equal(response.status, 200);
  const sheets = new Map<string, Record<string, string>[]>();
  for (const sheet of await openSheets(new Uint8Array(await response.arrayBuffer()))) {
    const lines: string[][] = [];
    for await (const row of sheet.rows()) lines.push([...row.cells]);
    const [heads = [], ...rows] = lines;
    sheets.set(
      sheet.name ?? '',
      rows.map((row) => Object.fromEntries(heads.map((head, index) => [head, row[index] ?? '']))),
    );
  }
  return sheets;
}

/** Follows the page's export link, and gives each row of the first sheet by heading. */
export async function exported(reader: Visitor, page: SeenPage, format: 'xlsx' | 'csv' = 'xlsx') {
  const link = page.root
    .querySelectorAll('.list-exports a')
    .find((one) => one.attributes['href']?.includes(`.${format}`));
  const response = await reader.raw(link?.attributes['href'] ?? assert.fail(`no export on ${page.path}`));
  const [rows = []] = (await sheetsIn(response)).values();
  return rows;
}

/** What names each row on the page. */
export function rowNames(page: SeenPage): string[] {
  return page.root
    .querySelectorAll('.list tbody th[scope=row]')
    .map((one) => (one.querySelector('a') ?? one).text);
}

/** The values that a column's filter offers. */
export async function filterValues(reader: Visitor, path: string, column: string): Promise<string[]> {
  const boxes = (await reader.get(`${path}?filtre=${column}`)).root.querySelectorAll(
    '.list-editor [type=checkbox]',
  );
  return boxes.flatMap(({ attributes }) => (attributes['name'] === column && attributes['value']) || []);
}

/** The address of a column's heading. */
export function sortLink(page: SeenPage, head: string): string {
  const link = page.root.querySelectorAll('.list thead a').find((one) => one.text === head);
  return link?.attributes['href'] ?? assert.fail(`no column « ${head} » sorts on ${page.path}`);
}

/** Presses « Écrire à la sélection » with this scope, or with the rows of these ranks ticked. */
export function openMail(
  reader: Visitor,
  page: SeenPage,
  selection: 'tout' | 'page' | number[],
): Promise<SeenPage> {
  const form = page.form('Écrire à la sélection');
  const query = new URLSearchParams(form.fields);
  const boxes = page.root.querySelectorAll('input[name=ligne]');
  if (typeof selection === 'string') query.append('selection', selection);
  else for (const rank of selection) query.append('ligne', boxes[rank]?.attributes['value'] ?? '');
  return reader.get(`${form.action}?${query}`);
}

export function sendMail(sender: Visitor, form: SeenPage, subject = 'Réunion de lundi'): Promise<SeenPage> {
  return sender.submit(form, 'Envoyer', { Objet: subject, Message: 'Bonjour,\nà lundi.' });
}

export async function mailedTo(world: World, subject = 'Réunion de lundi'): Promise<string[]> {
  const rows = await sqlOn(world, 'select recipient, subject from people.outbox_message order by recipient');
  return (rows as { recipient: string; subject: string }[])
    .filter((one) => one.subject === subject)
    .map((one) => one.recipient);
}

/** Saves the list at this address as a view of the team. */
export async function saveView(reader: Visitor, address: string, name: string): Promise<SeenPage> {
  const form = await reader.follow(await reader.get(address), listWords.saveView);
  return reader.send(form.form(listWords.saveView), { name });
}

/** The address of a saved view's tab. */
export async function viewAddress(reader: Visitor, list: string, name: string): Promise<string> {
  const tabs = (await reader.get(list)).root.querySelectorAll('.list-views a[href*=onglet]');
  return tabs.find((one) => one.text === name)?.attributes['href'] ?? assert.fail(`no view « ${name} »`);
}
