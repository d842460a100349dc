import { encodingNames } from '#kit/forms/encoding/messages.ts';
import type { Encoding } from '#kit/tables/encoding.ts';
import type { SeenPage, Visitor } from './visitor.ts';

/** The source that most tests give; a field may be changed. */
export const someSource: Readonly<Record<string, string>> = {
  title: 'Annuaire d’exemple 2025',
  publisher: 'Pôle d’exemple (fictif)',
  url: 'https://exemple.invalid/annuaire',
  published: '2025',
  readOn: '2026-11-23',
  licence: 'Licence Ouverte 2.0',
  mark: 'S',
};

/** Sends a list as a browser does, and answers the page that reads it. */
export async function sendList(
  visitor: Visitor,
  content: string | Uint8Array<ArrayBuffer>,
  name = 'liste.csv',
): Promise<SeenPage> {
  const body = new FormData();
  body.append('file', new Blob([content]), name);
  return visitor.navigate('/acteurs/imports/nouveau', body);
}

/** Sends one of the team's own files, and answers the page of its choices. */
export async function sendOwnFile(
  visitor: Visitor,
  content: string | Uint8Array<ArrayBuffer>,
  name = 'liste.csv',
): Promise<SeenPage> {
  const body = new FormData();
  body.append('origin', 'own');
  body.append('file', new Blob([content]), name);
  return visitor.navigate('/acteurs/imports/nouveau', body);
}

/** Presses the button of one reading, on the question about a file's encoding. */
export function answerEncoding(
  visitor: Visitor,
  asked: SeenPage,
  encoding: Encoding = 'windows-1252',
): Promise<SeenPage> {
  const button = asked.root.querySelector(`button[value="${encoding}"]`);
  const form = asked.form(button?.text.replace(/\s+/g, ' ') ?? encodingNames[encoding]);
  return visitor.navigate(form.action, form.bodyWith({}));
}

/** Sends a list and says where it comes from: the page of its columns. */
export async function beginImport(
  visitor: Visitor,
  content: string | Uint8Array<ArrayBuffer>,
  given: {
    readonly name?: string;
    readonly source?: Readonly<Record<string, string>>;
    readonly encoding?: Encoding;
  } = {},
): Promise<SeenPage> {
  const sent = await sendList(visitor, content, given.name);
  const read = given.encoding ? await answerEncoding(visitor, sent, given.encoding) : sent;
  const form = read.form('Choisir les colonnes');
  return visitor.navigate(
    form.action,
    new URLSearchParams({ ...form.fields, ...someSource, ...given.source }),
  );
}

/** Chooses the columns as they are proposed, and answers the page of the difference. `fields` changes what the form holds. */
export async function checkColumns(
  visitor: Visitor,
  columns: SeenPage,
  fields: Readonly<Record<string, string>> = {},
): Promise<SeenPage> {
  const form = columns.form('Aperçu');
  // A default type that is chosen here may raise these questions, whose suggestions are accepted.
  const later = { largeCompanies: 'yes', oldCompanies: 'yes' };
  // Without `choicesSeen`, one page can be sent several times.
  return visitor.navigate(
    form.action,
    new URLSearchParams({ ...later, ...form.fields, choicesSeen: '', ...fields }),
  );
}

/** The page of the difference of a list, its columns taken as they are proposed; those of no known kind are companies, days come first, no row is left out for its town, and it replaces no list. */
export async function judgeList(
  visitor: Visitor,
  content: string | Uint8Array<ArrayBuffer>,
  given: {
    readonly name?: string;
    readonly source?: Readonly<Record<string, string>>;
    readonly kind?: string;
    readonly encoding?: Encoding;
  } = {},
): Promise<SeenPage> {
  const columns = await beginImport(visitor, content, given);
  return checkColumns(visitor, columns, {
    kind: given.kind ?? 'sme',
    dates: 'day-first',
    outside: 'keep',
    noTown: 'local',
    academicNames: 'no',
    largeCompanies: 'no',
    oldCompanies: 'no',
    smallRounds: 'keep',
    replaces: 'none',
  });
}

/** Presses the button that writes, whatever its numbers, with these lines ticked. */
export async function confirmImport(
  visitor: Visitor,
  page: SeenPage,
  accepted: readonly number[] = [],
): Promise<SeenPage> {
  const button = page.root.querySelectorAll('form[action$="/application"] button')[0];
  if (!button) throw new Error(`nothing to confirm; the page says: ${page.text.slice(0, 600)}`);
  const form = page.form(button.text.replace(/[\s\u00a0\u202f]+/g, ' '));
  const body = new URLSearchParams(form.fields);
  for (const line of accepted) body.append('accept', String(line));
  return visitor.navigate(form.action, body);
}

/** An import's page once the job on it has ended, for a form that was sent as a program does. */
export async function settled(visitor: Visitor, page: SeenPage): Promise<SeenPage> {
  if (!/En cours :/.test(page.text)) return page;
  await new Promise((done) => setTimeout(done, 100));
  return settled(visitor, await visitor.get(page.path));
}
