// Forms that no other story sends successfully. The write-leak test needs one such sending for each route.
import assert from 'node:assert/strict';
import { rehearsalIbans } from '#funding/example/example.ts';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { smallPdf } from '../browser/walk.ts';
import { linkTo } from '../harness/bank-steps.ts';
import { addItem, draftSitting } from '../harness/convocation-steps.ts';
import { fileOf, fills, says } from '../harness/funding-steps.ts';
import { propose, session } from '../harness/jury-steps.ts';
import { bringIn, questionOf, readReference, runMatching } from '../harness/match-steps.ts';
import { onlineBody, onlineResult } from '../harness/online-register.ts';
import { withOnline } from '../harness/online-steps.ts';
import { sqlOn } from '../harness/other-file.ts';
import { attachFile } from '../harness/piece-steps.ts';
import { sendPhoto, withVisit } from '../harness/site-visit-steps.ts';
import type { SeenPage, Visitor } from '../harness/visitor.ts';
import { onPeople, story, worldOn } from '../harness/world.ts';

/** Sends the page's first form, or the first whose address matches, with these fields by label. */
async function send(
  who: Visitor,
  path: string,
  typed: Record<string, string> = {},
  action = /.*/,
): Promise<SeenPage> {
  const page = await who.get(path);
  const form = page.root
    .querySelectorAll('main form')
    .find((one) => action.test(one.getAttribute('action') ?? ''));
  const answer = await who.submit(
    page,
    form?.querySelector('button')?.text.replace(/\s+/g, ' ').trim() ?? '',
    typed,
  );
  says(answer, 200);
  return answer;
}

function hrefOf(page: SeenPage, pattern: RegExp): string {
  const href = page.root
    .querySelectorAll('main a')
    .map((link) => link.getAttribute('href') ?? '')
    .find((one) => pattern.test(one));
  assert.ok(href, `no link like ${pattern} on ${page.path}`);
  return href;
}

for (const [mandate, base] of [
  ['territory-lead', '/chiffres/gestion'],
  ['programme-office', '/programme/chiffres'],
])
  onPeople(
    `${base}: a source and an indicator are recorded alone, and a figure is withdrawn`,
    async (world) => {
      const who = await world.enter(`mandate/${mandate}`);
      const listed = await send(who, `${base}/sources/nouvelle`, { 'Titre du document': 'Enquête' });
      says(
        await send(who, hrefOf(listed, /sources\/[\w-]{36}$/), { 'Titre du document': 'Enquête revue' }),
        200,
        'Enquête revue',
      );
      const indicator = { 'Nom de l’indicateur': 'Brevets', Définition: 'Dans l’année', Unité: 'dépôts' };
      says(await send(who, `${base}/indicateurs/nouveau`, indicator), 200, 'Brevets');
      const added = await send(who, `${base}/nouveau`, {
        ...indicator,
        'Nom de l’indicateur': 'Marques',
        Valeur: '731',
        'Date du chiffre': '2025',
        'Titre du document': 'Relevé',
      });
      says(added, 200, '731');
      assert.doesNotMatch(
        (await send(who, `${linkTo(added, 'Corriger')}/retrait`, { Motif: 'Doublon' })).text,
        /731/,
      );
    },
  );

onPeople('signing out ends the session', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await lead.submit(await lead.get('/mon-espace'), 'Se déconnecter');
  assert.deepEqual(await sqlOn(world, 'select from people.session'), []);
});

story('an agenda item is renamed, and its attachment withdrawn', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const item = await addItem(clerk, await draftSitting(clerk, { day: '2026-12-15' }), 'Budget');
  const path = item.path.replace(/[#?].*/, '');
  says(
    await clerk.submit(item, 'Enregistrer le point', { 'Titre en français': 'Budget 2027' }),
    200,
    'Budget 2027',
  );
  says(
    await attachFile(clerk, `${path}/pieces`, 'piece', new File([new Uint8Array(smallPdf())], 'annexe.pdf')),
    200,
    'annexe.pdf',
  );
  assert.doesNotMatch((await send(clerk, path, {}, /pieces\/.+\/retrait/)).text, /annexe\.pdf/);
});

story('a member gives a proxy from their seat, then revokes it', async (world) => {
  const member = await world.enter('mandate/council-member-100');
  const given = await member.submit(
    await member.get('/conseil/seances/repetition/ma-place'),
    'Donner pouvoir',
    { 'Membre qui reçoit le pouvoir': '7' },
  );
  says(given, 200, 'Vous avez donné pouvoir au siège 7');
  assert.doesNotMatch((await send(member, given.path, {}, /revocation/)).text, /Vous avez donné pouvoir/);
});

story('an application is withdrawn, a bank account changed and a holding valued', async (world) => {
  const applicant = await world.enter('mandate/beneficiary-2');
  says(
    await fills(applicant, `${fileOf('filed')}/retrait`, { reasons: 'Projet reporté.' }),
    200,
    'Projet reporté.',
  );
  const iban = rehearsalIbans[4];
  const accounts = async (): Promise<number> =>
    (await sqlOn(world, `select from funding.bank_account where iban = '${iban}'`)).length;
  const before = await accounts();
  says(await fills(await world.enter('mandate/beneficiary-1'), `${fileOf('equity')}/compte`, { iban }), 200);
  assert.equal(await accounts(), before + 1);
  const valued = { amount: '310 000', day: '2026-11-23', method: 'Dernier tour' };
  says(
    await fills(await world.enter('mandate/fund-manager'), `${fileOf('equity')}/valorisation`, valued),
    200,
    '310 000',
  );
});

// The register's own stories count the calls that go out, so their forms cannot be sent twice.
story('the online register is asked for a first legal unit, and for a further one', async (world) => {
  await readReference(world);
  const { onlineRegister } = await withOnline(world, () => onlineBody([onlineResult({})]));
  const lead = await worldOn(world.source, { example: true, onlineRegister }).enter('mandate/territory-lead');
  await bringIn(lead, 'Nom;Ville;CP;Type\nAtelier d’Essai;Grenoble;38000;PME\n');
  await runMatching(lead);
  for (const path of [questionOf('atelier-d-essai'), '/acteurs/kalray/unites'])
    says(await send(lead, path, {}, /repertoire-en-ligne/), 200, 'Recherche en ligne terminée');
});

story('a photograph is taken out of a visit report', async (world) => {
  const { page } = await withVisit(world);
  world.at('2026-12-03T15:00:00Z');
  const office = await world.enter('mandate/programme-office');
  await office.submit(await office.get(page.path), 'Enregistrer le compte rendu', { 'C1.': 'Vu.' });
  says(
    await sendPhoto(office, page.path, new File([sampleFiles.png], 'hall.png'), {
      taken: '2026-12-03',
      caption: 'Le grand hall',
    }),
    200,
    'Le grand hall',
  );
  assert.doesNotMatch((await send(office, page.path, {}, /photos\/retrait/)).text, /Le grand hall/);
});

story(
  'a team challenges an expert, the office searches for conflicts, and the team takes it back',
  async (world) => {
    await propose(world, 'lille');
    const team = await world.enter('mandate/lille-lead');
    const page = await team.post('/candidatures/lille/dossier/recusations', {
      named: 'Expert 7 (fictif)',
      reason: 'Un concurrent.',
    });
    says(
      await (await world.enter('mandate/programme-office')).post(`${session}/conflits/recherche`, {}),
      200,
    );
    const action = page.root.querySelector('form[action$="/fin"]')?.getAttribute('action') ?? '';
    says(await team.post(action, { reason: 'Un homonyme.' }), 200);
    assert.deepEqual(await sqlOn(world, 'select ended_why from label.conflict_declaration'), [
      { ended_why: 'Un homonyme.' },
    ]);
  },
);
