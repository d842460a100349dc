import assert from 'node:assert/strict';
import { explainFigure } from './figure-steps.ts';
import { sqlOn } from './other-file.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Another territory with a lead of its own, as an administrator sets it up: a real account, signed in by its link. */
export async function territoryLead(world: World, name: string, email: string): Promise<Visitor> {
  const administrator = await world.enter('mandate/administrator');
  await administrator.post('/mandats/organisation', { name, kind: 'territory' });
  const form = await administrator.get('/mandats/nouveau');
  const organisation = form.root
    .querySelectorAll('#f-organisation option')
    .find((one) => one.text === name)
    ?.getAttribute('value');
  assert.ok(organisation, `${name} is an organisation`);
  const { fields, action } = form.form('Envoyer l’invitation');
  await administrator.post(action, {
    ...fields,
    ...{ organisation, email, name: `Responsable de ${name}`, role: 'territory_lead' },
  });
  return signIn(world, email);
}

/** Somebody who asks for a link, reads it in their mail and presses its button. */
export async function signIn(world: World, email: string): Promise<Visitor> {
  const visitor = world.visitor();
  await visitor.post('/connexion', { email });
  const mails = await sqlOn(
    world,
    'select body from people.outbox_message where recipient = $1 order by id desc',
    [email],
  );
  const href = /\/connexion\/[\w-]{20,}/.exec(JSON.stringify(mails))?.[0] ?? '';
  const space = await visitor.submit(await visitor.get(href), 'Me connecter');
  assert.equal(space.path, '/mon-espace');
  return visitor;
}

/** Opens a draft that answers the call of 2014, on this territory. Answers its address. */
export async function openDraft(lead: Visitor, title: string, territory: string): Promise<string> {
  const form = await lead.get('/candidatures/nouvelle?appel=french-tech-2014');
  const opened = await lead.submit(form, 'Ouvrir le brouillon', {
    ...{ 'Titre en français': title, 'Titre en anglais': title, Territoire: territory },
  });
  assert.match(opened.path, /\/dossier$/, opened.text.slice(0, 600));
  return opened.path.replace(/\/dossier$/, '');
}

/** Leaves blank, with a reason, everything that is still missing, then files. Answers the address of the filed version. */
export async function fileEverything(lead: Visitor, file: string): Promise<string> {
  for (let left = 60; left > 0; left -= 1) {
    const check = await lead.get(`${file}/dossier/verification`);
    const link = check.root.querySelector('main section[aria-labelledby^=missing] a')?.getAttribute('href');
    if (!link) break;
    const page = await lead.get(link.replace(/#.*/, ''));
    if (link.includes('/questions/'))
      await lead.submit(page, 'Laisser vide', { 'Raison de l’absence de réponse': 'Pas encore connu' });
    else if (link.includes('/chiffres#')) await explainFigure(lead, link);
    else {
      const slot = link.slice(link.indexOf('#') + 1);
      const reason = { slot, [`reason-${slot}`]: 'À venir', once: `${file}-${slot}`.replaceAll('/', '-') };
      await lead.post(`${file}/dossier/pieces/absences`, reason);
    }
  }
  return (await lead.submit(await lead.get(`${file}/depot`), 'Déposer', { 'J’atteste': 'yes' })).path;
}
