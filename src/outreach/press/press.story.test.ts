import assert from 'node:assert/strict';
import { mainOrganisation } from '#people/public.ts';
import { fundingWords } from '#register/observatory/dashboards/funding.messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../../../test/harness/champions-steps.ts';
import { addFact, importFacts } from '../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { PdfText, readPdf } from '../../../test/harness/read-pdf.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { pressSettingsWords as w } from './messages.ts';

onPeople(
  'the team introduces its press kit, whose English falls back to French and has no row of zeros',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\n'));
    await saveForm(lead, '/acteurs/algolab/modifier', { summary_fr: 'Des capteurs pour la vigne.' });
    const form = '/territoire/presse/modifier';
    assert.ok((await lead.get('/territoire/presse')).root.querySelector(`main a[href="${form}"]`));
    assert.equal((await saveForm(lead, form, { name: 'Léa (fictive)' })).status, 422);
    const saved = await saveForm(lead, form, {
      introFr: 'Un territoire qui invente.',
      name: 'Léa (fictive)',
      email: 'presse@example.org',
    });
    assert.ok(saved.text.includes(w.saved.fr));

    assert.ok((await visitor.get('/en/acteurs')).root.querySelector('a[href="/en/territoire/presse"]'));
    const kit = await visitor.get('/en/territoire/presse');
    assert.deepEqual(
      kit.root.querySelectorAll('main p[lang=fr]').map((one) => one.text),
      ['Un territoire qui invente.', 'Des capteurs pour la vigne.', 'Des capteurs pour la vigne.'],
    );
    assert.match(kit.text, /Press contact.*Léa \(fictive\).*presse@example\.org/);
    assert.deepEqual(
      kit.root.querySelectorAll('main tbody td:last-child').map((one) => one.text),
      ['1'],
    );
    const french = async (path: string) => {
      const pdf = readPdf(new Uint8Array(await (await visitor.raw(path)).arrayBuffer()));
      const languages = [...pdf.objects.values()].map((one) => pdf.entry(one, 'Lang'));
      return languages.filter((one) => one instanceof PdfText && one.text === 'fr').length;
    };
    assert.equal(await french('/en/territoire/presse.pdf'), 2, 'the introduction and the summary');

    const other = await territoryLead(world, 'Littoral', 'littoral@example.org');
    await saveForm(other, `/territoires/littoral${form}`, { introFr: 'Au bord de la mer.' });
    const own = await visitor.get('/territoires/littoral/territoire/presse');
    assert.ok(own.text.includes('Au bord de la mer.') && !own.text.includes('Léa'));
    assert.ok(own.root.querySelector('main a[href="/en/territoires/littoral/territoire/presse.pdf"]'));
    await saveForm(lead, form, { email: 'Presse@Société.example' });
    await storedRow(world, 'outreach.press_contact', { email: 'presse@société.example' });
    assert.ok(!(await saveForm(lead, form, { name: '', email: '' })).text.includes(w.contact.fr));
  },
);

onPeople(
  'the press kit opens on its first champion, and offers the year’s rounds with their charts',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    const names = ['Alba', 'Brume', 'Cime', 'Dune', 'Écrin', 'Faille', 'Givre', 'Houle', 'Zénith'];
    const lines = (cell: string): string => names.map((name) => `${name};${cell}\n`).join('');
    await confirmImport(lead, await judgeList(lead, `Nom;Type\n${lines('PME')}`));
    await importFacts(lead, `Nom;Effectif 2025\n${lines('20')}`);
    await addFact(lead, 'zenith', 'round', { date: '05/2026', value: '9000000' });
    await addFact(lead, 'dune', 'round', { date: '2026', value: '1000000' });
    await addFact(lead, 'cime', 'round', { date: '2026', value: '77000000', confidential: 'yes' });
    await publishCohort(lead, await writeRules(lead, 'Promotion', criteriaFields('headcount >= 10')));

    const kit = await visitor.get('/territoire/presse');
    for (const page of [kit, await visitor.follow(kit, 'Promotion')]) {
      const shown = page.root.querySelectorAll('.champion h3').map((one) => one.text);
      assert.deepEqual([shown.length, ...shown.slice(0, 2)], [9, 'Zénith', 'Dune']);
    }
    const csv = await lead.get(kit.link(fundingWords.csv));
    assert.deepEqual(csv.body.match(/^\p{L}+,\d+/gmu), ['Zénith,9000000', 'Dune,1000000']);
    assert.equal((await visitor.get('/acteurs/tableau/levees.pdf?annee=2020')).status, 404);
    const rounds = pdfText(await lead.download(kit.link(filled(fundingWords.pdf, 2026))));
    assert.match(rounds, /10\sM€ levés par 2 entreprises.*Zénith fait plus du tiers.*T2.*Hors 1\sM€/s);
    assert.match(
      pdfText(await visitor.download('/territoire/presse.pdf')),
      /9 champions.*Zénith.*9\sM€.*Dune.*Houle/s,
    );

    await importFacts(lead, 'Nom;Fonds levés 2026\nZénith;12000000\nAlba;2000000\n');
    const { body } = await visitor.get(kit.link(fundingWords.csv));
    assert.ok(body.includes(`Zénith,3000000,${fundingWords.restOfYear.fr},`), body);
    assert.ok(body.includes('Alba,2000000,Total de l’année,'), body);
  },
);

onPeople('a site that bore its territory’s name is renamed with it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const { id } = await mainOrganisation(world.ctx, 'territory');
  await saveForm(lead, '/territoire/identite', { name: 'Zanzibar Tech' });
  for (const name of ['Zanzibar Tech', 'Armor Tech'])
    await saveForm(lead, '/mandats/organisation/nom', { organisation: id, name });
  const { body } = await world.visitor().get('/territoire/presse');
  assert.deepEqual([body.includes('Armor Tech'), body.includes('Zanzibar')], [true, false]);
});
