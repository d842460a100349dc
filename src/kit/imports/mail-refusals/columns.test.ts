import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tryFile } from '../../../../test/harness/import-file.ts';
import { personFields } from '../person-columns.ts';
import type { ImportFile } from '../spec.ts';
import { mailRefusalField } from './columns.ts';
import { refusalsOfRow } from './rows.ts';

const target = { name: 'people', label: { fr: '', en: '' }, fields: [...personFields, mailRefusalField] };

function plan({ rows, choices }: ImportFile) {
  return { rows: [], items: rows.map((row) => refusalsOfRow(row.texts, choices.columns)[0]) };
}

/** The open questions; else, for each cell, the first letter of its status and its day, or a dash. */
async function read(heading: string, cells: string, answers = {}, subscribes = false): Promise<string> {
  const rows = cells.split('|').map((cell, rank) => `Ana Roy;a${rank}@exemple.invalid;${cell}`);
  const { open, items } = await tryFile(
    { ...target, subscribes },
    [`Nom;Email;${heading}`, ...rows].join('\n'),
    plan,
    answers,
  );
  return open.join(' ') || items.map((one) => (one ? `${one.status[0]}${one.since ?? ''}` : '-')).join('');
}

test('a column that clearly says who refuses mail is applied', async () => {
  for (const [heading = '', cells = '', expected] of [
    ['Status', 'subscribed|UNSUBSCRIBED|cleaned|nonsubscribed', '-odo'],
    ['Statut', 'Abonné(e)|Désabonnée|Nettoyé|Désinscrit|', '-odo-'],
    ['State', 'active|bounced|complained', '-do'],
    ['Email Marketing Status', 'Subscribed|Never subscribed|Hard bounce|Soft bounce', '-od-'],
    ['EMAIL_BLACKLISTED', 'Yes|No', 'o-'],
    ['HasOptedOutOfEmail', '0|1', '-o'],
    ['Unsubscribed from all email', 'true||false', 'o--'],
    ['Ne pas contacter', 'x|', 'o-'],
    ['Ne souhaite pas recevoir la newsletter', 'oui|non', 'o-'],
    ['Refus newsletter', 'oui|non', 'o-'],
    ['Opt-in', 'oui|non|', '-o-'],
    ['Accepts Email Marketing', 'yes|no', '-o'],
    ['J’accepte de recevoir la lettre d’information', 'VRAI|FAUX', '-o'],
    ['Newsletter', 'inscrit|désinscrit', '-o'],
    ['email_disabled', 'false|true', '-o'],
    ['NPAI', '|oui', '-d'],
    ['UNSUB_TIME', '2025-03-04 10:12:00|', 'o2025-03-04-'],
    ['CLEAN_TIME', '2025-03-04', 'd2025-03-04'],
    ['Date de désabonnement', '03/04/2025|', 'o-'],
    ['Envois groupés', 'Aucun refus|Désabonné|Opposition|Adresse invalide', '-ood'],
    ['Mailing status', 'No refusal|Unsubscribed|Objected|Invalid address', '-ood'],
  ])
    assert.equal(await read(heading, cells), expected, heading);
});

test('other columns exclude nobody, without a question', async () => {
  for (const [heading = '', cells = ''] of [
    ['Statut', 'actif|refusé'],
    ['SMS blacklisted', 'yes|no'],
    ['OPTIN_TIME', '2025-03-04 10:12:00|'],
    ['Abonnés', '1200|0'],
    ['Consentement photo', 'oui|non'],
    ['Adhérent', 'oui|non'],
    ['Relancé', 'oui|non'],
    ['Secteur', 'Anti-spam|Santé'],
  ])
    assert.equal(await read(heading, cells), '--', heading);
});

test('an unknown word, in the heading or in a cell, is asked about', async () => {
  const yes = { refusal: 'yes', 'refusal-value': 'objected' };
  assert.equal(await read('Status', 'subscribed|unsubscribed|snoozed'), 'refusal-value');
  assert.equal(await read('Status', 'subscribed|unsubscribed|snoozed', yes), '-oo');
  assert.equal(await read('Opt-in', 'x|'), 'refusal-value');
  assert.equal(await read('Boude la newsletter', 'oui|non'), 'refusal');
  assert.equal(
    await read('Boude la newsletter', 'oui|non', { refusal: 'yes' }),
    'refusal-value refusal-value',
  );
  assert.equal(await read('Consentement RGPD', 'oui|non', { refusal: 'no' }), '--');
  assert.equal(await read('Remarque', 'Ne plus contacter svp|', yes), 'o-');
  assert.equal(await read('Newsletter', '0|1|1'), 'o--');
});

test('answers under a heading that may be about news are asked about', async () => {
  for (const [heading = '', cells = ''] of [
    ['Je souhaite recevoir les actualités de Val Tech', 'Non|Oui'],
    ['Souhaitez-vous être tenu informé ?', 'Non merci|Oui, volontiers'],
    ['Keep me updated on more events from this organizer', 'No|No'],
    ['Pouvons-nous vous recontacter ?', 'non|oui'],
    ['Newsletter et SMS', 'non|oui'],
    ['J’accepte', 'FALSE|TRUE'],
    ['Ne pas déranger', 'x|'],
    ['Pas de pub', 'oui|non'],
    ['Cases à cocher', 'Je souhaite recevoir vos actualités|'],
  ]) {
    assert.equal(await read(heading, cells), 'refusal', heading);
  }
  assert.equal(await read('Je souhaite recevoir vos actualités', 'Non|Oui', { refusal: 'yes' }), 'o-');
  assert.equal(
    await read('Je souhaite ne plus recevoir vos actualités', 'Non|Oui', { refusal: 'yes' }),
    'refusal-value refusal-value',
  );
  assert.equal(
    await read('Choix', 'Je souhaite recevoir vos actus|', { refusal: 'yes' }),
    'refusal-value refusal-value',
  );
  assert.equal(await read('J’accepte les statuts', 'oui|oui'), '--');
});

test('a column that an earlier file created is still asked about', async () => {
  const heading = 'Reçoit nos actualités';
  const own = { name: 'own', label: { fr: heading, en: heading }, headings: [heading] };
  const file = `Nom;Email;${heading}\nAna Roy;ana@exemple.invalid;Non`;
  const { open } = await tryFile({ ...target, fields: [...target.fields, own] }, file, plan);
  assert.deepEqual(open, ['refusal']);
});

test('a file of subscribers is asked about any answers, any leaving and any remark that may refuse', async () => {
  const remarks = Array.from({ length: 20 }, (_, rank) => `Vue au salon ${'x'.repeat(rank + 2)}`).join('|');
  for (const [heading = '', cells = ''] of [
    ['Q4', 'Non|Oui'],
    ['Actualités', 'Volontiers|Pas intéressé'],
    ['', 'true|false'],
    ['status', 'active|cancelled'],
    ['deleted_at', '|2025-03-04'],
    ['Notes', `${remarks}|Ne plus contacter`],
  ]) {
    assert.equal(await read(heading, cells, {}, true), 'refusal', heading);
    assert.match(await read(heading, cells), /^-+$/, heading);
  }
  for (const [heading = '', cells = ''] of [
    ['active_subscription', 'false|true'],
    ['MEMBER_RATING', '1|1'],
    ['Adhérent', 'oui|non'],
    ['Statut', 'Étudiant|Salarié'],
  ])
    assert.equal(await read(heading, cells, {}, true), '--', heading);
});
