import assert from 'node:assert/strict';
import { acceptRehearsal, fileRehearsal, rehearsalDesk, rehearsalFile } from './filed-candidature.ts';
import { SeenPage, type Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** The visits of the rehearsal candidature, in the office. */
export const siteVisits = `${rehearsalDesk}/visites`;
const planned = {
  Date: '2026-12-03',
  Heure: '09:30',
  'Lieux, dans l’ordre': 'Gare de Grenoble\nLe totem',
  'Pour la direction du programme': 'le directeur de la Mission | the director of the Mission',
  'Pour la candidature': 'le président du projet',
};
/** Two criteria are ticked, as a browser sends them. */
export async function planVisit(
  office: Visitor,
  page: SeenPage,
  change: Readonly<Record<string, string>> = {},
) {
  const button = page.text.includes('Planifier la visite')
    ? 'Planifier la visite'
    : 'Enregistrer le programme';
  const form = page.form(button);
  const fields = Object.entries({ ...planned, ...change }).map(([label, value]) => [
    form.named(label),
    value,
  ]);
  const { criteria: _ticked, ...hidden } = form.fields;
  const body = new URLSearchParams({ ...hidden, ...Object.fromEntries(fields) });
  for (const key of ['C1', 'C4']) body.append('criteria', key);
  const answer = await office.raw(form.action, { method: 'POST', body });
  if (answer.status === 303) return office.get(answer.headers.get('location') ?? '');
  return new SeenPage(answer.status, form.action, await answer.text(), answer.headers);
}

/** The office planned a visit on 3 December 2026 at 09:30; the clock stands at 23 November. */
export async function withVisit(world: World, day = planned.Date) {
  const lead = await fileRehearsal(world);
  const office = await acceptRehearsal(world);
  const page = await planVisit(office, await office.get(siteVisits), {
    Date: day,
    'Noms des participants': 'Ada Exemple',
  });
  assert.match(page.text, day === planned.Date ? /Visite du 3 décembre 2026/ : /Visite du/);
  const id = page.path.split('/').at(-1) ?? '';
  return { lead, office, page, id, team: `${rehearsalFile}/dossier/visites/${id}` };
}

/** The same, on the day, with one observation saved and sent: the team has until 18 December. */
export async function withDraft(world: World) {
  const made = await withVisit(world);
  world.at('2026-12-03T15:00:00Z');
  const office = await world.enter('mandate/programme-office');
  const lead = await world.enter('mandate/territory-lead');
  const page = await office.get(made.page.path);
  const saved = await office.submit(page, 'Enregistrer le compte rendu', {
    'C1.': 'Douze entreprises visitées.',
    'Ce que dit le dossier': 'Le totem ouvre en janvier.',
    'Ce qui a été vu': 'Les travaux commencent.',
  });
  const sent = await office.submit(saved, 'Envoyer à l’équipe');
  assert.match(sent.text, /L’équipe peut répondre jusqu’au 18 décembre 2026 inclus/, sent.text.slice(0, 900));
  return { ...made, office, lead, saved, sent };
}

/** Sends a photograph as the browser does, and follows to the page that answers. */
export async function sendPhoto(office: Visitor, path: string, file: File, texts: Record<string, string>) {
  const body = new FormData();
  for (const [name, value] of Object.entries({ once: crypto.randomUUID(), ...texts }))
    body.append(name, value);
  body.append('photo', file);
  const answer = await office.raw(`${path}/photos`, { method: 'POST', body });
  if (answer.status === 303) return office.get(path);
  return new SeenPage(answer.status, path, await answer.text(), answer.headers);
}
