import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { decided, handOn, moveTo } from '../../../../test/harness/decision-steps.ts';
import {
  acceptRehearsal,
  fileAgain,
  fileRehearsal,
  rehearsalDesk,
  rehearsalFile,
} from '../../../../test/harness/filed-candidature.ts';
import { story } from '../../../../test/harness/world.ts';
import { findDeposit } from '../../candidature/candidatures/deposits.queries.ts';
import { awaitedWords } from '../../core/awaited-requests.messages.ts';
import { dossierWords } from '../../core/dossier.messages.ts';

const exchanges = `${rehearsalFile}/dossier/echanges`;
const candidature = exampleId('candidature/digital-grenoble-repetition');

story(
  'the office asks, the team answers, the office asks again, the team corrects, the office closes',
  async (world) => {
    const lead = await fileRehearsal(world);
    const office = await acceptRehearsal(world);
    const list = await office.get(`${rehearsalDesk}/demandes`);
    const refused = await office.submit(list, 'Envoyer la demande', {
      'Date limite de réponse': '2026-11-01',
    });
    assert.equal(refused.status, 422);
    assert.match(refused.text, /Saisissez un message pour l’équipe/);
    const request = await office.submit(refused, 'Envoyer la demande', {
      'À propos de': 'projet',
      'Type de demande': 'outdated',
      'Message à l’équipe': 'Les axes ont changé depuis le vote.',
      'Date limite de réponse': '2026-11-30',
    });
    assert.match(
      request.text,
      /En attente de l’équipe Réponse attendue d’ici le 30 novembre 2026 \(reste 7 jours\)/,
    );

    const twice = await office.submit(refused, 'Envoyer la demande', { 'Message à l’équipe': 'Encore ?' });
    assert.equal(twice.root.querySelectorAll('article').length, 1, 'the same form sent twice asks once');

    const document = await lead.get(exchanges.replace('echanges', 'questions/projet'));
    const questions = document.root.querySelectorAll('.dossier-question');
    const concerned = questions.filter(({ text }) => text.includes(awaitedWords.count.fr(1)));
    assert.deepEqual(
      concerned.map((one) => one.getAttribute('data-address')?.match(/questions\/([\w-]+)/)?.[1]),
      ['projet'],
    );
    assert.match(concerned[0].text, /Les axes ont changé depuis le vote/);
    const asked = await lead.get(exchanges);
    assert.match(
      asked.text,
      /L’équipe répond aux demandes de la direction du programme, d’ici le 30 novembre 2026/,
    );
    assert.match(asked.text, /Les axes ont changé depuis le vote/);
    const empty = await lead.submit(asked, 'Répondre, Demande 1');
    assert.equal(empty.status, 422);
    assert.match(empty.text, /Saisissez votre explication/);
    await lead.submit(asked, 'Répondre, Demande 1', { 'Votre réponse': 'Le conseil les a confirmés.' });
    assert.match((await world.visitor().get('/boite-locale')).text, /L’équipe a répondu à une demande/);

    const read = await office.get(request.path);
    assert.match(read.text, /Le conseil les a confirmés/);
    assert.match(read.text, /La direction du programme examine les réponses de l’équipe/);
    const again = await office.submit(read, 'Envoyer', {
      'Message à l’équipe': 'Alors citez la délibération.',
    });
    assert.match(again.text, /Alors citez la délibération/);
    assert.match(again.text, /En attente de l’équipe/);

    const promised = await lead.submit(await lead.get(exchanges), 'Répondre, Demande 1', {
      'Type de réponse': 'promised',
    });
    assert.match(promised.text, /En attente de la prochaine version/);
    await fileAgain(lead);
    assert.match((await world.visitor().get('/boite-locale')).text, /L’équipe a déposé une nouvelle version/);
    const filed = await office.get(request.path);
    assert.match(filed.text, /L’équipe a déposé une nouvelle version \(version 2\)/);
    const closed = await office.submit(filed, 'Clore', { Comment: 'modification' });
    assert.match(closed.text, /Clôturée Le dossier a été corrigé/);
    assert.match(
      (await lead.get(exchanges)).text,
      /Aucune demande n’attend votre réponse.*Demandes clôturées/,
    );
    const unheard = await lead.submit(promised, 'Répondre, Demande 1', {
      'Votre réponse': 'Un mot encore.',
    });
    assert.match(unheard.text, /Cette demande est déjà clôturée.*pas été enregistré.*Un mot encore/);
    const { action } = filed.form('Clore');
    const over = await office.post(action, { resolution: 'withdrawn', once: 'a-second-end' });
    assert.match(over.text, /Cette demande est déjà clôturée/);
  },
);

story(
  'a question is answered in words, and a version filed before the request answers nothing',
  async (world) => {
    const lead = await fileRehearsal(world);
    const office = await acceptRehearsal(world);
    world.at('2026-11-23T10:00:00Z');
    const ask = async (reason: string) =>
      office.submit(await office.get(`${rehearsalDesk}/demandes`), 'Envoyer la demande', {
        'Type de demande': reason,
        'Message à l’équipe': 'Combien de salariés ?',
      });
    const question = await ask('question');
    await ask('incorrect');
    const page = await lead.get(exchanges);
    const forced = async (number: number, how: string) => {
      const { action, fields } = page.form(`Répondre, Demande ${number}`);
      return lead.post(action, { ...fields, [`how-${number}`]: how, once: `forced-${number}-${how}` });
    };
    assert.match((await forced(1, 'promised')).text, /est une question : répondez par une explication/);
    assert.match((await forced(2, 'version-1')).text, /Choisissez une version déposée après la demande/);
    const early = await office.submit(question, 'Clore');
    assert.match(early.text, /La demande est retirée/, 'unanswered, it can only be withdrawn');
    const { action } = (await office.get(`${rehearsalDesk}/demandes`)).root
      .querySelectorAll('article a')
      .map((one) => ({ action: one.getAttribute('href') ?? '' }))[0] ?? { action: '' };
    const unearned = await office.post(`${action}/cloture`, { resolution: 'explanation', once: 'too-early' });
    assert.match(unearned.text, /L’équipe n’a pas encore répondu/);
  },
);

story(
  'while completeness is checked, a request lets its month run, or start again at the answer',
  async (world) => {
    await fileRehearsal(world);
    world.at('2026-11-25T09:00:00Z');
    let office = await world.enter('mandate/programme-office');
    const ask = async (clock: string) =>
      office.submit(await office.get(`${rehearsalDesk}/demandes`), 'Envoyer la demande', {
        'Message à l’équipe': 'Une précision ?',
        Délai: clock,
      });
    const check = /vérifie que le dossier est complet, d’ici le (\d+ \S+)/;
    assert.equal(check.exec((await ask('continue')).text)?.[1], '23 décembre');
    const stopped = await ask('reset');
    assert.match(stopped.text, /vérifie que le dossier est complet\./);
    world.at('2026-11-27T09:00:00Z');
    const lead = await world.enter('mandate/territory-lead');
    office = await world.enter('mandate/programme-office');
    const page = await lead.get(exchanges);
    assert.match(
      page.text,
      /Le délai de vérification est suspendu\. Il recommencera à courir à la date de votre réponse/,
    );
    const answered = await lead.submit(page, 'Répondre, Demande 2', { 'Votre réponse': 'La voici.' });
    assert.equal(check.exec(answered.text)?.[1], '27 décembre');
    // Withdrawn without an answer, a request gives the office no more time, and takes none.
    const other = await ask('reset');
    await office.submit(other, 'Clore');
    assert.equal(check.exec((await office.get(rehearsalDesk)).text)?.[1], '27 décembre');
  },
);

story(
  'a file sent back lists each recommendation with its answer in its next version (LBL-10)',
  async (world) => {
    const lead = await fileRehearsal(world);
    await acceptRehearsal(world);
    await moveTo(world, 'advised');
    await handOn(world, 'sent_back', { recommendations: 'Nommer un directeur\nOuvrir un lieu' });
    const authority = await world.enter('mandate/deciding-authority');
    const taken = await authority.submit(await authority.get(decided), 'Signer la décision');
    assert.match(taken.text, /Renvoi à l’équipe, avec recommandations/);
    const dossier = exchanges.replace('/dossier/echanges', '');
    for (const path of ['/dossier', '/dossier/verification', '/depot'])
      (await lead.get(dossier + path))
        .shows(awaitedWords.count.fr(2), 'Nommer un directeur')
        .lacks(dossierWords.missingCount.fr(0));
    const early = await lead.post(`${dossier}/depot`, { attests: 'yes' });
    assert.equal(early.status, 422);
    assert.match(early.text, /Répondez à chaque recommandation/);
    await lead.submit(await lead.get(exchanges), 'Répondre, Demande 1', {
      'Votre réponse': 'Nommé en mai.',
    });
    await lead.submit(await lead.get(exchanges), 'Répondre, Demande 2', { 'Type de réponse': 'promised' });
    const filed = await fileAgain(lead);
    assert.match(filed.text, /Nommer un directeur Nommé en mai\./);
    assert.match(filed.text, /Ouvrir un lieu Corrigé dans cette version\./);
    const deposit = await findDeposit(world.ctx, candidature, 2);
    assert.deepEqual(
      deposit?.content.recommendations?.map((one) => one.how),
      ['explained', 'corrected'],
    );
    assert.equal((await findDeposit(world.ctx, candidature, 1))?.content.recommendations, undefined);
  },
);
