import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { story } from '../../../test/harness/world.ts';

story(
  'the candidature of 2014: known dates, gaps said, the minority date kept, the waiver on C3',
  async ({ visitor }) => {
    const { text } = await visitor().get('/candidatures/digital-grenoble-2014');
    assert.match(text, /juin 2014, jour non connu/);
    assert.match(text, /été 2014/);
    assert.match(text, /23 septembre 2014/);
    assert.match(text, /12 novembre 2014/);
    assert.match(text, /Une source indique une autre date : « octobre 2014 »/);
    assert.match(text, /date non connue.*dossier complet, interlocuteur désigné/);
    assert.match(text, /dispensé de renseigner cet item/);
    assert.match(text, /laquelle est venue la première n’est pas connu/);
    assert.match(
      text,
      /Label accordé pour un an.*12 novembre 2014|12 novembre 2014.*Label accordé pour un an/s,
    );
    assert.match(text, /bilan du label ouvert/i, 'deduced, never dated');
    assert.match(text, /été 2016.*confirmé pour deux ans de plus, et non trois/s);
    assert.match(text, /unanimité moins deux abstentions/i);
    assert.ok(!/122|86 (pour|votes|voix)/.test(text), 'no invented count of votes');
  },
);

story('the case, team, vote and pledges are in view, and the procedure is folded', async ({ visitor }) => {
  const { root } = await visitor().get('/candidatures/digital-grenoble-2014');
  const inView = (selector: string) =>
    root.querySelectorAll(selector).filter((one) => !one.closest('details'));
  assert.deepEqual(
    inView('main h2').map((one) => one.id),
    ['case', 'standing', 'council-support', 'positions', 'commitments', 'team'],
  );
  assert.equal(inView('.count .unknown').length, 1);
  assert.equal(inView('.commitment-amount .unknown').length, 3);
  assert.equal(inView('.unknown').length, 4);
  assert.equal(inView('a[href="/programme/territoires/digital-grenoble-2014"]').length, 1);
  assert.match(inView('[aria-labelledby="team"]')[0]?.text ?? '', /Verjus/);
  (await visitor().get('/candidatures/digital-grenoble-repetition')).lacks('Verjus');
});

story('the territory links to its application, vote, pledges and results', async ({ visitor }) => {
  const { root } = await visitor().get('/territoire');
  const path = '/candidatures/digital-grenoble-2014';
  assert.deepEqual(
    root.querySelectorAll('main nav .card a').map((one) => one.getAttribute('href')),
    [path, `${path}#council-support`, `${path}#commitments`, '/territoire/resultats'],
  );
});

story('the same in English, and the list of candidatures tells fact from rehearsal', async ({ visitor }) => {
  const english = await visitor().get('/en/candidatures/digital-grenoble-2014');
  assert.match(english.text, /summer 2014/);
  assert.match(english.text, /Label granted for one year/);
  assert.match(english.text, /summer 2016/);
  const list = await visitor().get('/candidatures');
  assert.match(list.text, /Candidature passée/);
  assert.match(list.text, /Candidature d’essai/);
});

story('no answer of 2014 is invented: the historical file is empty and says why', async ({ enter }) => {
  const lead = await enter('mandate/territory-lead');
  const page = await lead.get('/candidatures/digital-grenoble-2014/dossier');
  assert.match(page.text, /Le texte du dossier n’est pas connu/);
  const question = '/candidatures/digital-grenoble-2014/dossier/questions/projet';
  const forced = await lead.post(question, { act: 'save', text: 'inventé', version: '0' });
  assert.equal(forced.status, 422);
  assert.match(forced.text, /ne peut plus être modifié/);
  const filing = await lead.get('/candidatures/digital-grenoble-2014/depot');
  assert.match(filing.text, /ne peut pas être déposé à ce stade/);
});

story(
  'the call is a public page and a JSON: permanent, without a deadline or a ceiling, with sources',
  async ({ visitor }) => {
    const { text } = await visitor().get('/appels/french-tech-2014');
    assert.match(text, /Appel permanent, sans date limite/);
    assert.match(text, /C5\. Des lieux et des infrastructures identifiés/);
    assert.match(text, /une base de discussion/);
    assert.match(text, /ces questions sont rédigées d’après les critères/);
    const response = await visitor().raw('/appels/french-tech-2014?format=json');
    const call = (await response.json()) as {
      closes: null;
      content: { criteria: unknown[]; indicators: unknown[] };
    };
    assert.equal(call.closes, null);
    assert.deepEqual([call.content.criteria.length, call.content.indicators.length], [5, 8]);
    assert.equal((await visitor().get('/appels/nulle-part')).status, 404);
    assert.equal((await visitor().get('/appels/french-tech-2014?version=9')).status, 404);
  },
);

story('the reference that the council keeps leads to the candidature, and back', async ({ visitor }) => {
  const reader = visitor();
  const id = exampleId('candidature/digital-grenoble-2014');
  const led = await reader.get(`/sujets/label/candidature/${id}`);
  assert.equal(led.path, '/candidatures/digital-grenoble-2014');
  const link = led.root.querySelector('a[href^="/conseil/deliberations/"]')?.getAttribute('href') ?? '';
  assert.equal((await reader.get(link)).status, 200);
  for (const unknown of ['autre', exampleId('candidature/nulle-part')]) {
    assert.equal((await reader.get(`/sujets/label/candidature/${unknown}`)).status, 404);
  }
});
