import assert from 'node:assert/strict';
import { createApp } from '#app/app.ts';
import { documentWords } from '#intake/parts.tsx';
import { signUpWords } from '#intake/sign-up/messages.ts';
import {
  asksAccount,
  call,
  form,
  linkSentTo,
  mailsTo,
  openCall,
  presses,
  question,
  request,
  signUp,
} from '../../../test/harness/applying-steps.ts';
import { fills, says } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { replyAddresses } from '../../../test/harness/reply-addresses.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { type SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { draftWords } from '../applications/drafts.messages.ts';
import { applicantRefusals, applicantWords } from './messages.ts';

const terms = {
  met0: 'yes',
  'tranche-1-amount': '200 000',
  'tranche-1-day': '2027-01-15',
  'tranche-1-condition': 'Lancement',
  finalReportOn: '2027-06-30',
};
const decision = { act: 'Décision 1', reasons: 'Bon projet.' };

const count = async (world: World, from: string) => (await sqlOn(world, `select from ${from}`)).length;
const applicants = "people.organisation where kind = 'applicant'";
const hrefOf = (page: SeenPage, selector: string) =>
  page.root.querySelector(selector)?.getAttribute('href') ?? '';
const optionOf = (page: SeenPage, text: string) =>
  page.root
    .querySelectorAll('option')
    .find((one) => one.text.includes(text))
    ?.getAttribute('value') ?? '';

async function pdfAt(who: Visitor, path: string): Promise<string> {
  const answer = await who.raw(path);
  assert.equal(answer.status, 200);
  return (await pdfText(new Uint8Array(await answer.arrayBuffer()))).replace(/\s+/g, ' ');
}

onEmpty('a start-up signs up, drafts with a colleague, submits, and answers the manager', async (world) => {
  const { manager } = await openCall(world, {}, {}, [question('d1', 'Kbis')]);
  const shown = await world.visitor().get(call);
  says(shown, 200, 'jeunes pousses <b>', 'aides@cap.invalid', 'Qui sont vos clients', 'Kbis');
  assert.ok(shown.body.includes(`href="${call}/inscription"`));
  says(await fills(manager, `${call}/reglement`, {}, 'regles.pdf'), 200, 'Le règlement est publié');
  assert.match(
    (await world.visitor().raw(`${call}/reglement.pdf`)).headers.get('content-disposition') ?? '',
    /regles\.pdf/,
  );

  const lea = await signUp(world, 'lea@ondine.invalid');
  says(await lea.get(await linkSentTo(world, 'lea@ondine.invalid')), 404, signUpWords.linkGone.fr);
  const saved = await presses(lea, await lea.get(form), draftWords.save.fr, {
    title: 'Capteurs',
    cost: 'à voir',
  });
  assert.deepEqual(
    saved.root.querySelectorAll('.notice li').map((one) => one.text.replace(/\s/g, ' ')),
    [
      'Territoire',
      'Description',
      'Montant demandé',
      'Moins de trois ans',
      'Aides de minimis reçues ailleurs',
      'Qui sont vos clients ?',
      'Kbis',
    ],
  );
  assert.doesNotMatch((await manager.get('/financements/dossiers')).text, /Capteurs/);

  const team = await presses(lea, saved, draftWords.saveAndInvite.fr);
  says(
    await presses(lea, team, applicantWords.sendInvitation.fr, { name: 'Sam', email: 'sam@ondine.invalid' }),
    200,
    'Invitation en attente',
  );
  const sam = world.visitor();
  says(await fills(sam, await linkSentTo(world, 'sam@ondine.invalid'), {}), 200, draftWords.drafts.fr);
  const [his, hers] = [await sam.get(form), await lea.get(form)];
  assert.equal(his.form(draftWords.save.fr).fields['cost'], 'à voir');
  await presses(sam, his, draftWords.save.fr, { territory: 'Brest' });
  says(await presses(lea, hers, draftWords.save.fr, { description: 'Un prototype.' }), 409, 'Un prototype.');

  says(
    await fills(lea, form, { ...request, reply1: '' }),
    422,
    'Il manque le document « Kbis »',
    'Qui sont vos clients ? — Ce champ',
  );
  let documents = await presses(lea, await lea.get(form), draftWords.saveAndAttach.fr, request);
  documents = await presses(lea, documents, documentWords.attach.fr, {}, 'erreur.pdf');
  documents = await presses(lea, documents, documentWords.remove.fr);
  documents = await presses(lea, documents, documentWords.attach.fr, {}, 'kbis.pdf');
  assert.equal((await sam.raw(hrefOf(documents, 'a.piece-name'))).status, 200);
  const filed = await fills(lea, form, { attests: 'yes' });
  const { path } = filed;
  says(filed, 200, 'Votre demande est déposée', 'kbis.pdf', 'Les ports.');
  assert.doesNotMatch(filed.text, /erreur\.pdf/);
  assert.equal(await count(world, 'funding.draft'), 0);
  const mails = (await mailsTo(world, 'sam@ondine.invalid')).join();
  assert.ok(mails.includes(path) && !mails.includes(` ${path.split('/').at(-1)}`));
  assert.ok((await replyAddresses(world, 'sam@ondine.invalid')).includes('aides@cap.invalid'));
  says(await manager.get(path), 200, 'lea@ondine.invalid', 'sam@ondine.invalid', 'kbis.pdf');

  const exchanges = `${path}/echanges`;
  const asks = async (fields: Record<string, string>) =>
    presses(manager, await manager.get(exchanges), 'Envoyer la demande', fields);
  says(await asks({ said: 'Le bilan', due: '2026-11-01' }), 422, 'déjà passée');
  says(
    await asks({ reason: 'missing', said: 'Le bilan', due: '2026-12-05' }),
    200,
    'En attente du demandeur',
  );
  assert.match(
    (await mailsTo(world, 'lea@ondine.invalid')).join(),
    /d’ici le 5\sdécembre\s2026\s:\nLe bilan/,
  );
  says(await lea.get('/mon-espace'), 200, 'Répondre au gestionnaire');
  says(await presses(lea, await lea.get(exchanges), 'Répondre'), 422, 'joignez un fichier');
  says(await presses(lea, await lea.get(exchanges), 'Répondre', {}, 'bilan.pdf'), 200, 'bilan.pdf');
  says(await manager.get('/mon-espace'), 200, 'Lire la réponse');
  says(
    await presses(manager, await manager.get(exchanges), 'Envoyer', { said: 'Signé, merci.' }),
    200,
    'En attente du demandeur',
  );
  says(await presses(manager, await manager.get(exchanges), 'Clore'), 200, 'Clôturée');

  await fills(manager, `${path}/proposition`, terms);
  says(await lea.post(`${path}/correction`, request), 422, 'qu’à la demande du gestionnaire');
  await asks({ reason: 'incorrect', said: 'Le titre' });
  says(await fills(lea, `${path}/correction`, { cost: '100' }), 422, 'au plus');
  says(
    await fills(lea, `${path}/correction`, { title: 'Bouées', beneficiary: 'Ondine SAS' }),
    200,
    'Capteurs marins',
    'Bouées',
    'En attente du gestionnaire',
  );
  says(await fills(manager, `${path}/attribution`, decision), 200, 'Bouées', '200 000 €');
  assert.doesNotMatch((await world.visitor().get(path)).text, /ondine\.invalid|kbis|Les ports/);

  says(
    await presses(sam, await sam.get(`${call}/equipe`), applicantWords.remove.fr),
    200,
    applicantWords.removed.fr,
  );
  assert.equal((await lea.get(exchanges)).status, 403);
  assert.equal((await manager.get('/journal/verification?format=json')).status, 200);
});

onEmpty(
  'a known SIRET opens nothing and still adds up; a successor joins the organisation',
  async (world) => {
    const { manager } = await openCall(world);
    const lea = await signUp(world, 'lea@ondine.invalid');
    const { path } = await fills(lea, form, request);
    const draft = await presses(lea, await lea.get(form), draftWords.saveAndAttach.fr, {
      title: 'Second projet',
    });
    const stranger = await signUp(world, 'tiers@ailleurs.invalid');
    for (const hidden of [path, `${path}/echanges`, `${path}/recepisse.pdf`, draft.path])
      says(await stranger.get(hidden), 404);
    const other = await fills(stranger, form, { ...request, title: 'Autre' });
    for (const page of [
      other,
      await stranger.get('/financements/dossiers'),
      await stranger.get(`${call}/equipe`),
    ])
      assert.doesNotMatch(page.text, /Capteurs|Second projet|lea@|autre compte/);
    says(await manager.get(path), 200, 'Un autre compte a déposé');
    await fills(manager, `${path}/proposition`, terms);
    await fills(manager, `${path}/attribution`, decision);
    says(await fills(manager, `${other.path}/proposition`, terms), 422, 'de minimis atteindraient 400 000 €');
    says(await stranger.get(`${path}/echanges`), 404);

    await sqlOn(world, 'delete from people.outbox_message');
    await asksAccount(world.visitor(), 'lea@ondine.invalid');
    const again = await fills(world.visitor(), await linkSentTo(world, 'lea@ondine.invalid'), {});
    assert.match(again.path, /^\/connexion/, 'the link opens no session for an existing account');
    assert.equal(await count(world, applicants), 2);

    const successor = { organisation: 'ondine', name: 'Inès', email: 'ines@ondine.invalid' };
    const refused = await fills(manager, `${call}/invitation`, successor);
    says(refused, 422, 'Une organisation porte déjà ce nom');
    says(
      await fills(manager, `${call}/invitation`, { ...successor, existing: optionOf(refused, 'lea@') }),
      200,
    );
    assert.equal(await count(world, applicants), 2);
    assert.match((await mailsTo(world, 'lea@ondine.invalid')).join(), /a ajouté Inès/);
    const ines = world.visitor();
    await fills(ines, '/connexion', { email: successor.email });
    await fills(
      ines,
      /\/connexion\/[\w-]+/.exec((await mailsTo(world, successor.email)).join())?.[0] ?? '',
      {},
    );
    says(await ines.get('/financements/dossiers'), 200, 'Capteurs marins', draftWords.drafts.fr);
    says(
      await presses(ines, await ines.get(draft.path), draftWords.deleteNow.fr),
      200,
      draftWords.deleted.fr,
    );
  },
);

onEmpty(
  'the last millisecond is in time and midnight is not; a late submission; a new version',
  async (world) => {
    const { person } = await openCall(world);
    world.at('2026-11-30T20:00:00Z');
    const bruno = await person('Basile', ['fund_manager', 'fund']);
    const [lea, sam] = [await signUp(world, 'lea@ondine.invalid'), await signUp(world, 'sam@autre.invalid')];
    const [hers, his] = [await lea.get(form), await sam.get(form)];
    world.at('2026-11-30T22:59:59.999Z');
    const first = await presses(lea, hers, 'Déposer une demande', request);
    says(first, 200, '30 novembre 2026', '23:59');
    world.at('2026-11-30T23:00:00Z');
    const refused = await presses(sam, his, 'Déposer une demande', request);
    says(refused, 422, 'pas ouvert');
    says(await presses(sam, refused, draftWords.save.fr), 200, draftWords.saved.fr);

    const late = `${call}/depot-tardif`;
    const permission = {
      organisation: optionOf(await bruno.get(late), 'sam@'),
      until: '2026-12-01',
      reason: 'Panne',
    };
    says(await fills(bruno, late, { ...permission, until: '2026-11-30' }), 422, 'date de clôture de l’appel');
    says(await presses(bruno, await fills(bruno, late, permission), 'Retirer'), 200, 'Aucune autorisation');
    says(await sam.post(form, request), 422, 'pas ouvert');
    await fills(bruno, late, permission);
    assert.match(
      (await mailsTo(world, 'sam@autre.invalid')).join(),
      /après la clôture de l’appel, jusqu’au 1/,
    );
    says(await lea.post(form, request), 422, 'pas ouvert');
    const stale = await sam.get(form);
    says(
      await presses(sam, stale, 'Déposer une demande', { attests: 'yes' }),
      200,
      'Votre demande est déposée',
    );

    const correction = `${call}/modification`;
    says(await fills(bruno, correction, { reason: 'Rien' }), 422, 'rien modifié');
    const changes = {
      reason: 'Budget {day} revu',
      closesOn: '2026-12-15',
      'track-1-max': '300 000',
    };
    says(
      await fills(bruno, correction, changes, 'v2.pdf'),
      200,
      'Version 2',
      '250 000,50 €',
      'nouveau règlement',
    );
    assert.match(
      (await mailsTo(world, 'lea@ondine.invalid')).join(),
      /prolongé jusqu’au 15.*version 2.*Budget \{day\} revu/s,
    );
    says(await world.visitor().get(`${call}?version=1`), 200, 'ancienne version', '250 000,50 €');
    says(await world.visitor().get(`${call}?version=3`), 404);
    says(await fills(lea, form, { ...request, callVersion: '1' }), 422, 'nouvelle version de l’appel');
    says(await fills(lea, form, { ...request, asked: '280 000' }), 200, 'version 2');
    const decided = await fills(bruno, `${first.path}/refus`, decision);
    assert.match(decided.root.querySelector('#decision')?.text ?? '', /Amorçage\s», version 1/);
    says(decided, 200, 'Qui sont vos clients');
    const outsider = await person('Fanny', ['fund_manager', 'agency']);
    for (const path of [late, correction]) says(await outsider.get(path), 403);
  },
);

onEmpty('sign-ups are limited, expire, and go through the manager where no mail leaves', async (world) => {
  const { manager } = await openCall(world);
  for (const tag of ['a', 'b', 'c'])
    says(await asksAccount(world.visitor(), `lea+${tag}@ondine.invalid`), 200);
  says(await asksAccount(world.visitor(), 'LEA@ondine.invalid'), 429, applicantRefusals.MAILBOX_LIMIT.fr);
  assert.deepEqual(await mailsTo(world, 'lea@ondine.invalid'), []);
  assert.equal(await count(world, applicants), 0);

  const appWithoutMail = createApp({ ...world.parts, demo: false });
  const withoutMail = new Visitor(appWithoutMail);
  let cookie = '';
  const { beforeSending } = manager;
  manager.beforeSending = async (sent) => {
    cookie = sent.cookie;
    await beforeSending?.(sent);
  };
  for (const email of ['ines@ondine.invalid', 'tiers@ailleurs.invalid'])
    says(await asksAccount(withoutMail, email), 200, signUpWords.awaitsManager.fr, 'aides@cap.invalid');
  says(await manager.get('/mon-espace'), 200, signUpWords.toApprove.fr);
  says(
    await presses(manager, await manager.get(`${call}/invitation`), signUpWords.accept.fr),
    200,
    'totem sign-in-link',
  );
  says(
    await presses(manager, await manager.get(`${call}/invitation`), signUpWords.reject.fr),
    200,
    'refusée',
  );
  assert.equal(await count(world, applicants), 1);
  // A demo session is not valid on an instance without the demo.
  await sqlOn(world, 'update people.session set demo = false');
  const correction = await new Visitor(appWithoutMail).raw(`${call}/modification`, { headers: { cookie } });
  assert.match(await correction.text(), /n’envoie pas de courriel.*Prévenez vous-même/s);
  assert.doesNotMatch((await manager.get(`${call}/modification`)).text, /Prévenez vous-même/);

  const link = await linkSentTo(world, 'lea+a@ondine.invalid');
  world.at('2026-11-30T09:00:00Z');
  says(await world.visitor().post(link, {}), 404, signUpWords.linkGone.fr);
  await runTask(world, 'retention.sign-ups');
  assert.equal(await count(world, 'intake.sign_up where email is not null'), 0);
});

const papers = 'the rules and the receipt are PDFs; a correction does not change the receipt';
onEmpty(papers, async (world) => {
  await openCall(world, {}, {}, [question('d1', 'Kbis')]);
  assert.match(await pdfAt(world.visitor(), `${call}/reglement.pdf`), /Moins de trois ans.*Kbis/);
  const lea = await signUp(world, 'lea@ondine.invalid');
  const documents = await presses(lea, await lea.get(form), draftWords.saveAndAttach.fr);
  await presses(lea, documents, documentWords.attach.fr, {}, 'kbis.pdf');
  const { path } = await fills(lea, form, request);
  says(await fills(lea, `${path}/correction`, { title: 'Bouées' }), 200, 'Bouées');
  assert.match(await pdfAt(lea, `${path}/recepisse.pdf`), /Capteurs marins.*200 ?000.*version 1.*kbis\.pdf/);
});
