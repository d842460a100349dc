import assert from 'node:assert/strict';
import { type Fields, type Project, rehearseProject, Stage } from '#funding/example/example.ts';
import { exampleId } from '#kit/base/ids.ts';
import { smallPdf } from '../browser/walk.ts';
import { SeenPage, type Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const events = 'evenements-a-l-etranger-repetition';
export const fileOf = (key: string) => `/financements/dossiers/${exampleId(`application/${key}`)}`;

/** One more application, of the first beneficiary and for a grant unless said. Answers its address. */
export async function anotherFile(
  world: World,
  project: Pick<Project, 'until'> & Partial<Project>,
): Promise<string> {
  const usual = {
    key: 'another',
    by: 1,
    call: events,
    title: 'Un salon',
    instrument: 'grant',
    tranches: [6000, 6000],
    days: -25,
  } as const;
  return `/financements/dossiers/${await rehearseProject(new Stage(world.ctx), { ...usual, ...project })}`;
}

/** Opens a form and sends it with these fields over what it holds, and a PDF under this name. */
export async function fills(
  who: Visitor,
  path: string,
  fields: Fields,
  filename?: string,
  bytes: Uint8Array = smallPdf(),
): Promise<SeenPage> {
  const page = await who.get(path);
  const button = page.root.querySelectorAll('main form button').find((one) => !one.closest('.questionnaire'));
  assert.ok(button, `${path}: ${page.text}`);
  const all = { ...page.form(button.text).fields, ...fields };
  if (!page.body.includes('multipart/form-data')) return who.post(path, all);
  const body = new FormData();
  for (const [name, value] of Object.entries(all)) body.set(name, value);
  if (filename) body.set('files', new Blob([new Uint8Array(bytes)]), filename);
  const answer = await who.raw(path, { method: 'POST', body });
  const next = answer.headers.get('location');
  return next ? who.get(next) : new SeenPage(answer.status, path, await answer.text(), answer.headers);
}

/** The manager accepts the signed agreement that came with an award's acceptance, so that it can be paid. */
export async function acceptsCopy(manager: Visitor, file: string): Promise<void> {
  says(await fills(manager, `${file}/controle`, { outcome: 'accepted' }), 200, 'Accepté le');
}

export function says(page: SeenPage, status: number, ...sentences: readonly string[]): void {
  assert.equal(page.status, status, page.text);
  for (const one of sentences) assert.ok(page.text.includes(one), `« ${one} » is not in: ${page.text}`);
}

/** What a beneficiary in Japan answers: no SIRET, no IBAN, and a receipt in yen at the rate of that day. */
export function abroad(day: string): Fields {
  const receipt = { label: 'Stand', currency: 'JPY', amount: '150 000', rate: '162,5', day };
  return {
    siret: '',
    country: 'JP',
    registration: '0104-01',
    iban: '',
    accountNumber: '1234567',
    bank: 'Banque (fictive)',
    spent: '1000',
    ...Object.fromEntries(Object.entries(receipt).map(([name, text]) => [`receipt-1-${name}`, text])),
  };
}
