import assert from 'node:assert/strict';
import { defaultIdentity } from '#kit/http/visit.ts';
import { findScopeBySlug } from '#people/public.ts';
import { selectedFigureWords } from '#register/team-table/table/visibility/figures.messages.ts';
import { importFacts } from '../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../test/harness/import-steps.ts';
import { draftReport, publishReport } from '../../test/harness/report-steps.ts';
import { rowsOf } from '../../test/harness/table-steps.ts';
import { onPeople } from '../../test/harness/world.ts';
import { publishedFingerprints } from './content/assembly.rules.ts';
import { draftContent } from './content/report.component.ts';
import { readEditions } from './core/queries.ts';

onPeople(
  'figures that were once public protect no other, in a correction or in next year’s report',
  async (world) => {
    world.at('2027-01-15T10:00:00Z');
    const lead = await world.enter('mandate/territory-lead');
    const names = ['Beta', 'Gamma', 'Delta', 'Kappa'].map((name) => `${name};PME;;\n`).join('');
    await confirmImport(
      lead,
      await judgeList(lead, `Nom;Type;Effectif 2025;CA 2025\nAlpha;PME;10;700000\n${names}`),
    );
    const addFacts = (name: string, confidential: string) =>
      importFacts(
        lead,
        `Entreprise;Fait;Date;Valeur\n${name};headcount;2025;11\n${name};turnover;2025;812345\n${name};round;2025-03-02;1 M€\n`,
        { confidential },
      );
    await importFacts(lead, 'Entreprise;Fait;Date;Valeur\nAlpha;round;2025-03-02;2 M€\n', {
      confidential: '',
    });
    await addFacts('Beta', '');
    await addFacts('Gamma', 'yes');
    await publishReport(lead, await draftReport(lead, 2025));

    const keys = (await rowsOf(lead)).slice(0, 2).map((row) => row.key);
    const selection = await lead.get(`/territoire/acteurs/selection/chiffres?ligne=${keys.join('_')}`);
    await lead.send(selection.form(selectedFigureWords.save), {
      figures: ['accounts', 'headcount', 'funding'],
    });

    const territory = (await findScopeBySlug(world.ctx, 'territory', 'digital-grenoble')) ?? assert.fail();
    const ctx = { ...world.ctx, territory };
    const editions = await readEditions(ctx);
    /** The confidential sums of 2025 that a report of this year would give. */
    const sumsIn = async (year: number): Promise<string[]> => {
      const draft = { year, settings: (editions[0] ?? assert.fail()).settings };
      const { content } = await draftContent({ ctx, site: { identity: defaultIdentity } }, draft, editions);
      return [...publishedFingerprints([content], 2025).keys()].sort();
    };
    await importFacts(lead, 'Nom;CA 2026\nAlpha;710000\nBeta;820000\nGamma;930000\n', {
      confidential: 'yes',
    });
    assert.deepEqual([await sumsIn(2025), await sumsIn(2026)], [[], []]);
    await addFacts('Delta', 'yes');
    assert.deepEqual([await sumsIn(2025), await sumsIn(2026)], [[], []]);
    await addFacts('Kappa', 'yes');
    assert.deepEqual(await sumsIn(2025), ['headcount-all', 'round-all', 'turnover-all']);
    assert.deepEqual(await sumsIn(2026), ['turnover-all']);
  },
);
