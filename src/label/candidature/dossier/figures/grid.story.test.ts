import assert from 'node:assert/strict';
import { privateFigureRefusals } from '#evidence/parts.tsx';
import { rehearsalFile } from '../../../../../test/harness/filed-candidature.ts';
import { storedRows } from '../../../../../test/harness/stored.ts';
import type { SeenPage } from '../../../../../test/harness/visitor.ts';
import { story, type World } from '../../../../../test/harness/world.ts';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { frozenPart } from '../../../model/deposit-content.rules.ts';
import { findCandidature } from '../../candidatures/queries.ts';
import { readFiling } from '../../filing/queries.ts';
import { gridWords as w } from './messages.ts';

const path = `${rehearsalFile}/dossier/chiffres`;

async function toFile(world: World): Promise<Record<string, unknown>> {
  const candidature = await findCandidature(world.ctx, 'digital-grenoble-repetition');
  assert.ok(candidature);
  const { figures } = frozenPart((await readFiling(world.ctx, candidature)).toFreeze);
  return Object.fromEntries(figures.map((one) => [one.indicator, one.figure]));
}

function option(page: SeenPage, key: string, text: string): string {
  const options = page.root.querySelectorAll(`[name=figure-${key}] option`);
  return options.find((one) => one.text.replace(/\s/g, ' ').includes(text))?.getAttribute('value') ?? text;
}

story('one form chooses, counts, types and leaves blank, or stores nothing', async (world) => {
  const team = await world.enter('mandate/territory-editor');
  const page = await team.get(path);
  const before = await toFile(world);
  const count = option(page, 'entreprises', 'Compté dans l’annuaire');
  const refused = await team.send(page.form(w.save), {
    'figure-entreprises': count,
    'figure-emplois': option(page, 'emplois', '30 000'),
    'value-evenements': '1 200',
    'date-evenements': 'mars 2025',
    'source-evenements': 'Agenda 2025',
    'figure-evenements-internationaux': '',
    'value-evenements-internationaux': '150',
    'date-evenements-internationaux': '2025',
    'source-evenements-internationaux': 'Agenda 2025',
    'figure-capital-risque': 'none',
  });
  assert.deepEqual(
    refused.refusals({ ...privateFigureRefusals, REASON_REQUIRED: dossierWords.REASON_REQUIRED }),
    {
      'reason-capital-risque': 'REASON_REQUIRED',
      'value-evenements-internationaux': 'SHARE_OUT_OF_RANGE',
    },
  );
  assert.deepEqual(await toFile(world), before);

  const form = refused.form(w.save);
  const answers = { 'reason-capital-risque': 'Non publié', 'value-evenements-internationaux': '15 %' };
  await team.send(form, answers);
  assert.partialDeepStrictEqual(await toFile(world), {
    entreprises: { given: { value: Number(count.split(':').at(-1)) } },
    emplois: { given: { value: 30000 } },
    evenements: { given: { value: 1200, asOf: '2025-03' } },
    'evenements-internationaux': { given: { value: 15 } },
    'capital-risque': { blank: 'Non publié' },
    'capital-amorcage': before['capital-amorcage'],
  });

  const stored = (): Promise<unknown> =>
    Promise.all(['figure_choice', 'counted_figure'].map((table) => storedRows(world, `label.${table}`)));
  const once = await stored();
  await team.send(form, answers);
  await team.send((await team.get(path)).form(w.save));
  assert.deepEqual(await stored(), once);
});

story('the grid keeps a colleague’s figure, and refuses a count that has changed', async (world) => {
  const first = await world.enter('mandate/territory-editor');
  const second = await world.enter('mandate/territory-editor-2');
  const seen = await second.get(path);
  const blank = { 'figure-entreprises': 'none', 'reason-entreprises': 'À recompter' };
  await first.send((await first.get(path)).form(w.save), blank);
  const typed = { 'value-evenements': '40', 'date-evenements': '2025', 'source-evenements': 'Agenda' };
  const merged = (await second.send(seen.form(w.save), typed)).withStatus(409);
  const { action, fields } = (await second.send(merged.form(w.save))).form(w.save);
  assert.partialDeepStrictEqual(await toFile(world), {
    entreprises: { blank: 'À recompter' },
    evenements: { given: { value: 40 } },
  });
  const stale = await second.post(action, { ...fields, 'figure-emplois': 'count:1' });
  assert.deepEqual(stale.refusals({ COUNT_CHANGED: dossierWords.COUNT_CHANGED }), {
    'figure-emplois': 'COUNT_CHANGED',
  });
  const long = await second.post(action, { ...fields, 'reason-entreprises': 'x'.repeat(2001) });
  assert.deepEqual(long.refusals({ REASON_TOO_LONG: dossierWords.REASON_TOO_LONG }), {
    'reason-entreprises': 'REASON_TOO_LONG',
  });
});
