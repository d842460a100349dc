import assert from 'node:assert/strict';
import { mailingRefusals, templateWords as t, mailingWords as w } from '#people/outbox/mailing.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople } from '../../../../test/harness/world.ts';

const write = '/territoire/acteurs/selection/courriel?selection=tout';

onPeople('a first name is imported, entered and corrected, and never guessed', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const list = `Entreprise,Prénom du contact,Nom du contact,E-mail du contact
Algolab,Zoé,Martin,a@exemple.invalid
Brume,,DUPONT Jean,b@exemple.invalid
Calao,,Service compta,c@exemple.invalid
Dune,Léo,PETIT Léo,d@exemple.invalid
`;
  await confirmImport(lead, await judgeList(lead, list));
  const contact = (letter: string) =>
    storedRow(world, 'register.contact', { email: `${letter}@exemple.invalid` });
  assert.partialDeepStrictEqual(await contact('a'), { name: 'Zoé Martin', first_name: 'Zoé' });
  assert.partialDeepStrictEqual(await contact('d'), { name: 'Léo PETIT', first_name: 'Léo' });

  const message = { subject: 'Nouvelles', text: 'Bonjour {prenom},\n\nÀ lundi.' };
  const preview = await lead.send((await lead.get(write)).form(w.preview), message);
  preview.shows(filled(w.noFirstName, 2), 'Bonjour Zoé,');

  await confirmImport(
    lead,
    await judgeList(lead, 'Entreprise,Prénom,E-mail du contact\nBrume,Jean,b@exemple.invalid\n'),
  );
  assert.partialDeepStrictEqual(await contact('b'), { name: 'DUPONT Jean', first_name: 'Jean' });
  await saveForm(lead, `/acteurs/algolab/contacts/${(await contact('a'))['id']}`, { firstName: 'Zoë' });
  await saveForm(lead, `/acteurs/dune/contacts/${(await contact('d'))['id']}`, { name: 'Inès Roux' });
  await lead.send((await lead.get(write)).form(w.send), message);
  const sent = await outbox(world, { subject: 'Nouvelles' });
  assert.deepEqual(sent.map((one) => `${one.to[0]} ${one.body.split('\n')[0]}`).sort(), [
    'a Bonjour Zoë,',
    'b Bonjour Jean,',
    'c Bonjour,',
    'd Bonjour,',
  ]);
});

onPeople('a team saves, reuses, changes and deletes its own templates', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(
    lead,
    await judgeList(lead, 'Entreprise,E-mail du contact\nAlgolab,a@exemple.invalid\n'),
  );
  const message = {
    subject: 'Relance',
    text: 'Bonjour {prenom},',
    otherSubject: 'Reminder',
    otherText: 'Hi',
  };
  const blank = await lead.get(write);
  const unknown = await lead.send(blank.form(t.save), { ...message, text: '{surnom}' });
  assert.deepEqual(unknown.refusals(mailingRefusals), { text: 'UNKNOWN_FIELD' });
  const saved = await lead.send(blank.form(t.save), message);
  assert.partialDeepStrictEqual(await lastEntry(world), {
    event: 'letter_template.saved',
    role: 'territory_lead',
  });
  const twice = await lead.send(saved.form(t.save), { text: 'Autre' });
  assert.deepEqual(twice.refusals(mailingRefusals), { templateTitle: 'TITLE_TAKEN' });

  const opened = await lead.follow(
    await lead.get('/territoire/contacts/selection/courriel?selection=tout'),
    'Relance',
  );
  assert.partialDeepStrictEqual(opened.form(w.send).fields, message);
  const changed = await lead.send(opened.form(t.update), {
    templateTitle: 'Rappel',
    text: 'Merci {prenom|à vous}',
  });
  const stale = await lead.send(saved.form(t.update), { text: 'Trop tard' });
  assert.deepEqual(stale.refusals(mailingRefusals), { _form: 'TEMPLATE_CHANGED' });
  const { id } = await storedRow(world, 'funding.letter_template', { title: 'Rappel', other_body: 'Hi' });
  (await lead.get('/financements/modeles')).lacks('Rappel');

  const other = await territoryLead(world, 'Léon', 'lead@leon.example');
  const theirs = '/territoires/leon/territoire/acteurs/selection/courriel';
  const list = `?selection=tout&modele=${id}`;
  (await other.get(theirs + list)).lacks('Rappel');
  for (const act of ['updateTemplate', 'deleteTemplate']) await other.post(theirs, { ...message, act, list });
  await storedRow(world, 'funding.letter_template', { title: 'Rappel' });

  await lead.send(changed.form(w.send), {});
  assert.match((await outbox(world, { subject: 'Relance' }))[0]?.body ?? '', /Merci à vous/);
  await lead.send(changed.form(t.confirmRemoval), {});
  assert.deepEqual(await storedRows(world, 'funding.letter_template'), []);
  const gone = await lead.send(changed.form(t.update), {});
  assert.deepEqual(gone.refusals(mailingRefusals), { _form: 'TEMPLATE_GONE' });
});

onPeople('each recipient gets their own values, for the columns that the text names', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const list = `Entreprise,Commune,Effectif 2025,Nom du contact,E-mail du contact
Brume,Voiron,7,Jean Dupont,b@exemple.invalid
Algolab,Meylan,12,Zoé Martin,a@exemple.invalid
`;
  await confirmImport(lead, await judgeList(lead, list));
  const message = { subject: '{commune}', text: 'Bonjour,\n\n{name} : {headcount_2025}, {contact_email}' };
  await lead.send((await lead.get(write)).form(w.send), message);
  const sent = await outbox(world);
  assert.deepEqual(sent.map(({ subject, body }) => `${subject} ${body.split('\n')[2]}`).sort(), [
    'Meylan Algolab : 12, a@exemple.invalid',
    'Voiron Brume : 7, b@exemple.invalid',
  ]);
});
