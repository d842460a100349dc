import assert from 'node:assert/strict';
import { bringToAdvice, decided, handOn, teamDecision } from '../../../../test/harness/decision-steps.ts';
import { canReadPdf, pdfText } from '../../../../test/harness/pdf-text.ts';
import { story } from '../../../../test/harness/world.ts';
import type { ExpectedAct } from '../../candidature/candidatures/expected-now.rules.ts';
import { expectedSentence } from '../../candidature/candidatures/progress.messages.ts';
import { decisionWords } from './messages.ts';

const publicPage = '/candidatures/digital-grenoble-repetition';
const desk = '/instruction/digital-grenoble-repetition';
const extract = `${publicPage}/decisions/1/extrait.pdf`;
const said = (act: ExpectedAct): string =>
  expectedSentence({ by: 'state', act, due: null, days: null }, 'fr');

story(
  'the next step names who must take it, and a visitor reads the signed decision without its signatory',
  async (world) => {
    await bringToAdvice(world);
    const office = await world.enter('mandate/programme-office');
    const authority = await world.enter('mandate/deciding-authority');
    const lead = await world.enter('mandate/territory-lead');
    const visitor = world.visitor();
    const isWithOffice = async (): Promise<void> => {
      (await office.get(desk)).shows(said('prepare_decision')).lacks(said('decide'));
      (await visitor.get(publicPage)).shows(said('prepare_decision'));
    };
    await isWithOffice();
    await handOn(world, 'refused');
    (await office.get(desk)).shows(said('decide'));
    await authority.submit(await authority.get(decided), 'Demander une modification', {
      Commentaire: 'Précisez.',
    });
    await isWithOffice();
    await handOn(world, 'refused', { considerations: 'Les emplois manquent.' });
    await authority.submit(await authority.get(decided), 'Prévenir le candidat');
    (await office.get(desk)).shows(said('reply_before_decision'));
    (await visitor.get(publicPage)).shows(said('decide')).lacks(said('reply_before_decision'));
    await lead.submit(await lead.get(teamDecision), 'Envoyer la réponse', {
      'Votre réponse': 'Trois arrivent.',
    });
    (await office.get(desk)).shows(said('decide')).lacks(said('reply_before_decision'));

    assert.equal((await visitor.raw(extract)).status, 404);
    await authority.submit(await authority.get(decided), 'Signer la décision');
    assert.equal((await visitor.get(publicPage)).link(decisionWords.extractPdf), extract);
    const published = await visitor.download(extract);
    if (!canReadPdf()) return;
    const signed = pdfText(await lead.download(`${publicPage}/decisions/1/acte.pdf`));
    assert.match(signed, /Décideur 1/);
    assert.doesNotMatch(
      pdfText(published) + published.toString('latin1'),
      /cideur 1|avis du comité|autorité qui décide,/,
    );
    for (const text of [signed, pdfText(published)])
      assert.match(text, /Les emplois manquent.*Article 1er\. Le label est refusé/s);
  },
);
