import assert from 'node:assert/strict';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { PdfText, readPdf } from '../../../test/harness/read-pdf.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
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
