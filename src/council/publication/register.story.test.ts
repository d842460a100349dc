import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { addItem, arrive, convene, draftSitting } from '../../../test/harness/convocation-steps.ts';
import { accepted, laterOn, seatAssembly } from '../../../test/harness/own-council.ts';
import { playedSitting } from '../../../test/harness/played-sitting.ts';
import { newCouncil } from '../../../test/harness/real-assembly.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { findDeliberation } from '../deliberations/queries.ts';
import { correctionWords } from '../members/correction.messages.ts';
import { preparingRefusals, preparingWords as w } from './register.messages.ts';

const text = {
  report: 'Le **rapport** <b>fictif</b> expose :\n\n- un lieu ;\n- un programme.',
  visas: 'le code général des collectivités territoriales ;\nVu l’avis du bureau ;',
  recitals: 'que le projet sert le territoire ;',
  articles: 'Soutient la candidature.\n\nAutorise la signature de la convention.',
};

async function bytes(who: Visitor, path: string): Promise<Uint8Array> {
  const answer = await who.raw(path);
  assert.equal(answer.status, 200, path);
  return new Uint8Array(await answer.arrayBuffer());
}

onPeople(
  'a clerk writes the texts, holds the sitting, and publishes numbered extracts at once',
  async (world) => {
    await laterOn(world, '2026-12-20T09:00:00Z');
    const clerk = await newCouncil(world, 'Tregor');
    await seatAssembly(clerk, 'Conseil du Trégor', ['tregor@exemple.invalid', '', '', '']);
    assert.equal((await clerk.post('/conseil/numerotation', { pattern: '{AAAA}' })).status, 422);
    await accepted(clerk, '/conseil/numerotation', { pattern: 'D{AAAA}-{NN}' });
    const base = await draftSitting(clerk, { day: '2026-12-31' });
    const item = await addItem(clerk, base, 'Soutien');
    await addItem(clerk, base, 'Tarifs');
    const textPath = item.root.querySelector('a[href*="/textes/"]')?.getAttribute('href') ?? '';
    const form = (await clerk.get(textPath)).form(w.save.fr);
    await accepted(clerk, textPath, { ...form.fields, ...text });
    const wordText = async (path: string) =>
      Buffer.from(unzipSync(await bytes(clerk, path))['word/document.xml'] ?? []).toString();
    assert.match(await wordText(`${textPath}/projet.docx`), /Soutient la candidature/);
    await convene(clerk, base);

    await laterOn(world, '2026-12-31T17:30:00Z');
    await arrive(clerk, base, [1, 2, 3]);
    const steps = [
      'Ouvrir le point #',
      'Mettre aux voix le point #',
      'Enregistrer le décompte',
      'Clore le scrutin du point #',
      'Proclamer le résultat du point #',
    ];
    const votes = ['1', '2'].flatMap((rank) => steps.map((step) => step.replace('#', rank)));
    let desk = await clerk.get(`${base}/secretariat`);
    for (const button of ['Ouvrir la séance', ...votes, 'Lever la séance']) {
      const { action, fields } = desk.form(button);
      desk = await accepted(clerk, action, { ...fields, mode: 'ordinary' });
    }
    const slugs = [1, 2].map((rank) => `${base.split('/').at(-1)}-point-${rank}`);
    const act = `/conseil/deliberations/${slugs[0]}`;
    const numbers = () =>
      Promise.all(slugs.map(async (slug) => (await findDeliberation(world.ctx, slug))?.number?.text));
    assert.deepEqual(await numbers(), ['D2026-01', 'D2026-02']);
    await accepted(clerk, `${act}/numero`, { number: 'D2026-02', matterCode: '7.5', version: '0' });
    assert.deepEqual(await numbers(), ['D2026-02', 'D2026-01'], 'a typed number wins over an automatic one');

    const missing = (await clerk.get(`${act}/publicite`)).root.querySelectorAll(
      '[aria-labelledby=publication] li a',
    );
    assert.deepEqual(
      missing.map((link) => link.getAttribute('href')),
      [`${base}/secretaires`],
    );
    await accepted(clerk, `${base}/secretaires`, { seats: '2', version: '0' });
    assert.doesNotMatch((await world.visitor().get(`${act}/extrait`)).text, /Membre \d|Soutient/);
    assert.match(await wordText(`${act}/extrait.docx`), /Membre 4/);

    const extracts = await clerk.get(`${base}/extraits`);
    assert.ok(extracts.text.includes(w.lacks.fr.articles));
    const done = await clerk.submit(extracts, w.publishAll.fr, { Qualité: 'président' });
    assert.ok(done.text.includes(w.allPublished.fr), done.text);
    const sheet = (await world.visitor().get(`${act}/extrait`)).text;
    for (const line of [
      /Conseil du Trégor Séance du 31 décembre 2026/,
      /Lieu Salle 1 \(fictive\) Date de convocation 20 décembre 2026 Présidence Secrétariat 2 \(fictif\) Secrétaire de séance Membre 2/,
      /Membres en exercice : 4 · Présents : 3 .* Votants : 3/,
      /Présents \(3\) : Secrétariat 2 \(fictif\), Membre 2 et Membre 3\. Représentés : aucun\. Absents \(1\) : Membre 4\./,
      /Délibération n° D2026-02 – Soutien/,
      /<b>fictif<\/b>.* Vu le code .* Vu l’avis du bureau ; Considérant que le projet/,
      /après en avoir délibéré.* Article 1\. Soutient la candidature\. Article 2\. Autorise/,
      /Pour extrait conforme.*Mis en ligne le 31 décembre 2026 .*tribunal administratif/,
    ])
      assert.match(sheet.slice(sheet.indexOf('Extrait du registre')), line);
    assert.doesNotMatch(sheet, /non connu|pas connu/);
    const files = Object.values(unzipSync(await bytes(clerk, `${base}/extraits.zip`)));
    assert.equal(files.length, 2);
    const correction = (await clerk.get('/conseil/membres/2/correction')).form(correctionWords.save.fr);
    await accepted(clerk, correction.action, { ...correction.fields, name: 'Nom corrigé' });
    assert.deepEqual(files[0], await bytes(world.visitor(), `${act}/extrait.pdf`));
    await accepted(clerk, `${base}/secretaires`, { seats: '3', version: '1' });
    assert.equal(
      (await world.visitor().get(`${act}/extrait`)).text,
      sheet,
      'the page says what the file says',
    );

    assert.ok(
      (await clerk.post(textPath, { articles: 'Autre.' })).text.includes(preparingRefusals.TEXT_PUBLISHED.fr),
    );
    assert.equal(
      (await clerk.post(`${act}/numero`, { number: 'X', matterCode: '7.5', version: '1' })).status,
      422,
    );
    assert.deepEqual(await numbers(), ['D2026-02', 'D2026-01']);
    assert.equal((await (await world.enter('mandate/council-secretariat')).raw(textPath)).status, 404);
  },
);

story(
  'an extract names proxies, recusals and a roll call, and no voter of a secret ballot or a closed session',
  async (world) => {
    const play = playedSitting(world);
    await play.arrive(1, 70);
    await play.proxy(80, 3);
    await play.recuse(5, 1, 'personal_interest');
    await play.open();
    await play.openItem(1);
    await play.vote(1, 'public', [
      { seats: [1, 80], choice: 'for' },
      { seats: [2], choice: 'against' },
    ]);
    await play.openItem(2);
    await play.vote(2, 'secret', [{ seats: [1, 2], choice: 'for' }]);
    const clerk = await world.enter('mandate/council-secretariat');
    const open = await clerk.get('/conseil/deliberations/repetition-point-1/extrait');
    assert.match(
      open.text,
      /Représentés \(1\) : siège 80, pouvoir à siège 3\. Absents \(53\) : sièges 71 à 79 et 81 à 124\..* siège 5 \(déport\)/,
    );
    assert.match(open.text, /siège 1 Pour siège 2 Contre siège 80 \(pouvoir à siège 3\) Pour/);
    const secret = await clerk.get('/conseil/deliberations/repetition-point-2/extrait');
    assert.match(secret.text, /n° 2026-002/);
    assert.equal(secret.root.querySelector('.extract table'), null);

    const base = '/conseil/seances/repetition';
    const links = (await clerk.get(`${base}/extraits`)).root.querySelectorAll('a[href*="/textes/"]');
    await accepted(clerk, links.at(-1)?.getAttribute('href') ?? '', text);
    await accepted(clerk, `${base}/huis-clos`, { by: 'president', for: '61', against: '10', abstain: '0' });
    await play.openItem(3);
    await play.vote(3, 'public', [{ seats: [1, 2], choice: 'for' }]);
    const closed = await clerk.get('/conseil/deliberations/repetition-point-3/extrait');
    assert.match(closed.text, /examiné à huis clos.* Article 1\. Soutient/);
    assert.doesNotMatch(closed.text, /un programme|siège 1 Pour|(Ont|A) voté/);
  },
);
