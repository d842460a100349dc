import { strFromU8, unzipSync } from 'fflate';
import { createApp } from '#app/app.ts';
import type { Connection } from '#kit/db/connection.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { hiddenTables } from './hidden-facts.ts';
import { rowsIn } from './list-steps.ts';
import { pptxParts } from './pptx-text.ts';
import { Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** An answer, byte for byte but for what is drawn anew at each visit, and what it took to make it. */
export interface Answer {
  readonly said: string;
  readonly statements: number;
  /** Whether a statement named a table that holds hidden facts. */
  readonly nearSecrets: boolean;
}

/** People who read, and the statements that each answer took. */
export interface Reading {
  /** Reads as nobody, or under this mandate of the example. */
  ask(who: string, path: string, init?: RequestInit): Promise<Answer>;
  /** Forgets the pages kept for readers without an account: those are kept until the journal moves, and hidden facts do not move it. */
  forget(): void;
}

export async function reading(world: World, mandates: readonly string[]): Promise<Reading> {
  const visitors = new Map<string, Visitor>();
  for (const key of mandates) visitors.set(key, await world.enter(`mandate/${key}`));
  // A write probe's statements would be counted with the answer's.
  for (const visitor of visitors.values()) visitor.beforeSending = null;
  // The first page of an application fills its caches, with statements that later ones do not send.
  for (const visitor of visitors.values()) await visitor.get('/mon-espace');
  const asked = await listened(world);
  const secrets = new RegExp(
    [...hiddenTables()].map((name) => `\\b${name.replace('.', '"?\\."?')}\\b`).join('|'),
  );
  const forget = () => visitors.set('nobody', new Visitor(createApp(world.parts)));
  forget();
  return {
    forget,
    ask: async (who, path, init) => {
      asked.length = 0;
      const response = await (visitors.get(who) ?? world.visitor()).raw(path, init);
      const said = await saidIn(response);
      return { said, statements: asked.length, nearSecrets: asked.some((one) => secrets.test(one)) };
    },
  };
}

/** The statements sent from now on, on the one connection of a sandboxed world. */
export async function listened(world: World): Promise<string[]> {
  const asked: string[] = [];
  const connection: Connection = await world.source.acquire();
  const query = connection.query.bind(connection);
  connection.query = (sql, parameters) => {
    asked.push(sql);
    return query(sql, parameters);
  };
  world.source.release(connection);
  return asked;
}

async function saidIn(response: Response): Promise<string> {
  const told = ['location', 'content-disposition', 'content-type', 'set-cookie'];
  // The cookie of a form kept for after the sign-in is random.
  const headers = told
    .map((name) => response.headers.get(name) ?? '')
    .join(' ')
    .replace(/(totem_typed=)[\w-]+/, '$1');
  const bytes = Buffer.from(await response.arrayBuffer());
  const body = await textIn(bytes, response.headers.get('content-type'));
  return `${response.status} ${headers}\n${body.replace(/(name="once" value="|data-new-id=")[^"]*/g, '$1')}`;
}

/** Without the time at which the file was made, nor the numbers that a process gives to its charts. */
function undated(xml: string): string {
  return xml.replace(/(<dcterms:(?:created|modified)[^>]*>)[^<]*|(chart|Worksheet)\d+(?=\.x)/g, '$1$2');
}

/** Workbooks, Word files and slides are compressed: a secret would not show in their bytes. */
async function textIn(bytes: Buffer, type: string | null): Promise<string> {
  if (type === mediaTypes.xlsx) return (await rowsIn(bytes)).join('\n');
  if (type === mediaTypes.pptx)
    return pptxParts(bytes)
      .map(([, xml]) => undated(xml))
      .join('\n');
  if (type === mediaTypes.zip) {
    const entries = Object.entries(unzipSync(bytes)).map(async ([name, content]) => {
      const inner = Object.entries(mediaTypes).find(([ending]) => name.endsWith(`.${ending}`))?.[1] ?? null;
      return `${name}\n${await textIn(Buffer.from(content), inner)}`;
    });
    return (await Promise.all(entries)).join('\n');
  }
  if (type !== mediaTypes.docx) return bytes.toString('utf8');
  return Object.values(unzipSync(bytes))
    .map((part) => undated(strFromU8(part)))
    .join('\n');
}
