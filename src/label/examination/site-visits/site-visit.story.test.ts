import assert from 'node:assert/strict';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { rehearsalFile } from '../../../../test/harness/filed-candidature.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { deliveredMail } from '../../../../test/harness/sent-mail.ts';
import { planVisit, sendPhoto, siteVisits, withVisit } from '../../../../test/harness/site-visit-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';

story(
  'a visit is planned, seen, reported, answered and closed; the public learns when and who by role',
  async (world) => {
    const { office, lead, page, team, id } = await withVisit(world);
    assert.match(page.text, /Gare de Grenoble Le totem/);
    assert.match(
      (await world.visitor().get('/boite-locale')).text,
      /La direction du programme vous rendra visite le 3 décembre 2026/,
    );
    assert.match(
      (await lead.get(`${rehearsalFile}/dossier`)).text,
      /Visites de la direction du programme Visite du 3 décembre/,
    );
    assert.match((await lead.get(team)).text, /le directeur de la Mission.*Ada Exemple/);
    const moved = await planVisit(office, page, { Heure: '10:15' });
    assert.match(moved.text, /3 décembre 2026 à 10:15/);

    world.at('2026-12-03T15:00:00Z');
    const onTheDay = await world.enter('mandate/programme-office');
    const saved = await onTheDay.submit(await onTheDay.get(page.path), 'Enregistrer le compte rendu', {
      'C1.': 'Douze entreprises visitées.',
      'Ce que dit le dossier': 'Le totem ouvre en janvier.',
      'Ce qui a été vu': 'Les travaux commencent.',
    });
    assert.match(saved.text, /Version 1 enregistrée/);
    const photo = new File([sampleFiles.png], 'totem.png');
    const pictured = await sendPhoto(onTheDay, page.path, photo, {
      taken: '2026-12-03',
      caption: 'Le futur totem',
    });
    assert.match(pictured.text, /Le futur totem Prise le 3 décembre 2026\.\D+sha256:/);
    assert.ok(
      !(await lead.get(team)).text.includes('Douze entreprises'),
      'nothing is read before it is sent',
    );
    await onTheDay.submit(pictured, 'Envoyer à l’équipe');

    const author = await world.enter('mandate/territory-lead');
    const draft = await author.get(team);
    assert.match(draft.text, /Vous pouvez répondre jusqu’au 18 décembre 2026 inclus/);
    assert.match(
      draft.text,
      /Ce que dit le dossier Le totem ouvre en janvier\. Ce qui a été vu Les travaux commencent/,
    );
    const image = draft.root.querySelector('img');
    assert.equal(image?.getAttribute('alt'), 'Le futur totem');
    assert.equal(
      (await author.raw(image?.getAttribute('src') ?? '')).headers.get('content-type'),
      'image/png',
    );
    const replied = await author.submit(draft, 'Envoyer la réponse', {
      'Réponse générale': 'Merci de la visite.',
      'À propos de « C1': 'Il y en avait treize.',
    });
    assert.match(replied.text, /Réponse de l’équipe Il y en avait treize/);

    const closing = await onTheDay.get(page.path);
    assert.match(closing.text, /L’équipe a répondu/);
    const closed = await onTheDay.submit(closing, 'Rendre le compte rendu définitif', {
      'Conclusion de la direction du programme': 'Treize, en effet.',
    });
    assert.match(closed.text, /Treize, en effet.*Code de contrôle du compte rendu : sha256:[0-9a-f]{64}/);
    assert.ok(!closed.text.includes('Ada Exemple'), 'names are erased once the visit is over');

    const open = (await world.visitor().get(rehearsalFile)).text;
    assert.match(open, /Visite sur place La direction du programme est venue sur place le 3 décembre 2026/);
    assert.match(open, /Présents : le directeur de la Mission, le président du projet/);
    for (const secret of ['Douze entreprises', 'treize', 'Gare de Grenoble', 'Ada Exemple', id])
      assert.ok(!open.includes(secret), secret);
  },
);

story(
  'a plan is refused for every reason at once; it changes until the eve, and nobody writes over a colleague',
  async (world) => {
    const { office, page, id } = await withVisit(world);
    const form = await office.get(siteVisits);
    const empty = await office.submit(form, 'Planifier la visite');
    assert.equal(empty.status, 422);
    for (const sentence of [
      /Saisissez la date de la visite/,
      /Saisissez l’heure/,
      /au moins un lieu/,
      /participants de la direction du programme/,
      /participants de l’équipe/,
      /au moins un critère/,
    ])
      assert.match(empty.text, sentence);
    assert.match((await planVisit(office, form, { Date: '2026-11-22' })).text, /Cette date est déjà passée/);
    assert.match(
      (await planVisit(office, form, { Date: '2027-03-28', Heure: '02:30' })).text,
      /Saisissez l’heure/,
    );

    await planVisit(office, page, { Heure: '11:00', 'Lieux, dans l’ordre': 'Le campus' });
    const stale = await planVisit(office, page, { Heure: '12:00' });
    assert.equal(stale.status, 409);
    assert.match(stale.text, /L’autre personne a enregistré « 11:00 »/);
    assert.equal(stale.form('Enregistrer le programme').fields['places'], 'Le campus');
    assert.match(stale.text, /à 11:00/);
    assert.match((await planVisit(office, stale, { Heure: '12:00' })).text, /à 12:00/);

    world.at('2026-12-02T22:59:00Z');
    const eve = await world.enter('mandate/programme-office');
    const last = await eve.get(page.path);
    assert.match((await planVisit(eve, last, { Heure: '13:00' })).text, /à 13:00/);
    const early = await eve.post(`${page.path}/compte-rendu`, { version: '0', 'observed-C1': 'Déjà vu' });
    assert.match(early.text, /La visite n’a pas encore eu lieu/);
    const again = await eve.get(page.path);
    world.at('2026-12-02T23:00:00Z');
    const late = await planVisit(eve, again, { Heure: '14:00' });
    assert.match(late.text, /Le programme ne peut plus être modifié/);

    const cancelled = await eve.submit(await eve.get(page.path), 'Annuler la visite');
    assert.match(cancelled.text, /Annulée/);
    assert.deepEqual(
      await sqlOn(world, 'select 1 from label.site_visit_names where visit_id = $1', [id]),
      [],
    );
    assert.match(
      (await eve.post(`${page.path}/annulation`, { once: 'twice-cancelled' })).text,
      /visite est terminée/,
    );
    const aboutVisit = (await deliveredMail(world)).filter((one) => one.text.includes(`/visites/${id}`));
    assert.deepEqual([...new Set(aboutVisit.map((one) => /annulée/.test(one.text)))], [true]);
  },
);

story(
  'two people write one report: what is apart is put together, what clashes is shown, nothing is lost',
  async (world) => {
    const { page } = await withVisit(world);
    world.at('2026-12-04T09:00:00Z');
    const office = await world.enter('mandate/programme-office');
    const both = await office.get(page.path);
    const save = (from: SeenPage, typed: Record<string, string>) =>
      office.submit(from, 'Enregistrer le compte rendu', typed);
    await save(both, { 'C1.': 'Vu par la première' });
    const merged = await save(both, { 'Autres observations': 'Vu par le second' });
    assert.match(merged.body, /Vu par la première[\s\S]*Vu par le second/);
    const clash = await save(both, { 'C1.': 'Vu autrement' });
    assert.equal(clash.status, 409);
    assert.match(clash.text, /Quelqu’un a modifié le même texte.*Vu par la première/);
    const kept = await save(clash, {});
    assert.equal(kept.status, 200);
    assert.match(kept.body, /Vu autrement/);
    assert.equal((await save(clash, {})).status, 200, 'sent twice, it adds no version');
    const versions = await sqlOn(world, 'select version from label.site_visit_notes order by version');
    assert.equal(versions.length, 3);
    const odd = await office.post(`${page.path}/compte-rendu`, { version: '1.5', 'observed-C1': 'Revu' });
    assert.equal(odd.status, 409, 'a version that is none has seen nothing');
  },
);

story(
  'a report is sent once somebody was there and something was seen; a photograph has its day and caption',
  async (world) => {
    const { page } = await withVisit(world);
    world.at('2026-12-03T15:00:00Z');
    const office = await world.enter('mandate/programme-office');
    const blank = await office.submit(await office.get(page.path), 'Envoyer à l’équipe');
    assert.equal(blank.status, 422);
    assert.match(blank.text, /Saisissez les participants.*Saisissez au moins une observation/);
    const half = await office.submit(blank, 'Enregistrer le compte rendu', {
      'Ce que dit le dossier': 'Dix',
    });
    assert.match(
      (await office.submit(half, 'Envoyer à l’équipe')).text,
      /indiquez ce que dit le dossier et ce qui a été vu/,
    );
    const png = new File([sampleFiles.png], 'vue.png');
    const cases: [File, Record<string, string>, RegExp][] = [
      [png, { taken: '2026-12-03' }, /Saisissez une légende/],
      [png, { caption: 'Vue' }, /Saisissez la date de la photographie/],
      [png, { taken: '2026-12-04', caption: 'Vue' }, /ne peut pas être dans le futur/],
      [new File([], ''), { taken: '2026-12-03', caption: 'Vue' }, /Choisissez un fichier/],
      [new File([sampleFiles.pdf], 'vue.pdf'), {}, /Utilisez un fichier PNG ou JPEG/],
      [new File([sampleFiles.pdf], 'vue.png'), {}, /ne correspond pas à son extension/],
      [new File([Buffer.alloc(10_000_001)], 'vue.png'), {}, /dépasse 40 Mo/],
    ];
    for (const [file, texts, sentence] of cases) {
      const refused = await sendPhoto(office, page.path, file, texts);
      assert.equal(refused.status, 422, String(sentence));
      assert.match(refused.text, sentence);
    }
    const added = await sendPhoto(office, page.path, png, { taken: '2026-12-03', caption_en: 'The hall' });
    assert.equal(added.root.querySelector('img')?.getAttribute('lang'), 'en');
    assert.match((await office.submit(added, 'Retirer, The hall')).text, /Aucune photographie/);
  },
);
