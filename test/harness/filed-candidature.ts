import assert from 'node:assert/strict';
import { explainFigure } from './figure-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** The rehearsal candidature of the example, and its address in the office. */
export const rehearsalFile = '/candidatures/digital-grenoble-repetition';
export const rehearsalDesk = '/instruction/digital-grenoble-repetition';

/** The team's lead leaves what is missing blank, with a reason, and files: version 1, as any team would. */
export async function fileRehearsal(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  const check = await lead.get(`${rehearsalFile}/dossier/verification`);
  const links = check.root.querySelectorAll('main section[aria-labelledby^=missing] a');
  for (const link of links.map((one) => one.getAttribute('href') ?? '')) await explain(lead, link);
  const filed = await fileAgain(lead);
  assert.match(filed.path, /depots\/1$/, filed.text.slice(0, 600));
  return lead;
}

/** Files what the draft holds now. */
export async function fileAgain(lead: Visitor): Promise<SeenPage> {
  return lead.submit(await lead.get(`${rehearsalFile}/depot`), 'Déposer', { 'J’atteste': 'yes' });
}

async function explain(lead: Visitor, link: string): Promise<void> {
  if (link.includes('/chiffres#')) return explainFigure(lead, link);
  if (link.includes('#')) {
    const slot = link.slice(link.indexOf('#') + 1);
    const fields = { slot, [`reason-${slot}`]: 'À venir', once: `explained-${slot}` };
    await lead.post(`${rehearsalFile}/dossier/pieces/absences`, fields);
    return;
  }
  await lead.submit(await lead.get(link), 'Laisser vide', {
    'Raison de l’absence de réponse': 'Pas encore connu',
  });
}

/** The office accepts the file as complete and names its contact: the examination begins. */
export async function acceptRehearsal(world: World): Promise<Visitor> {
  const office = await world.enter('mandate/programme-office');
  const page = await office.get(`${rehearsalDesk}/completude`);
  const contact =
    page.root.querySelector('select[name=contact] option:last-child')?.getAttribute('value') ?? '';
  const done = await office.submit(page, 'Déclarer le dossier complet', { Interlocuteur: contact });
  assert.match(done.text, /Complète, en instruction/, done.text.slice(0, 600));
  return office;
}
