import assert from 'node:assert/strict';
import { factImportWords } from '#register/imports/facts.messages.ts';
import { headlineWords } from '#register/imports/headline/messages.ts';
import { importStepsWords } from '#register/imports/steps.messages.ts';
import { saveForm } from './actor-steps.ts';
import { perimeterCode } from './counting-model.ts';
import { checkColumns, confirmImport, sendOwnFile } from './import-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export async function leadInGrenoble(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: perimeterCode });
  return lead;
}

/** The published companies, jobs, and euros raised in all years. */
export async function headline(visitor: Visitor): Promise<number[]> {
  const { body } = await visitor.get('/acteurs/chiffres.json?faits=oui');
  const { companies, jobs, raised } = JSON.parse(body).totals.territory;
  const cents = (raised as { amountCents: string }[]).reduce((sum, one) => sum + Number(one.amountCents), 0);
  return [companies, jobs.minimum ?? 0, cents / 100];
}

/** Keeps what is proposed. An answer may name its question by the start of its field. */
export async function previewed(
  lead: Visitor,
  content: string | Uint8Array<ArrayBuffer>,
  name: string,
  answers: Readonly<Record<string, string>> = {},
): Promise<SeenPage> {
  let page = await sendOwnFile(lead, content, name);
  for (let turn = 0; page.path.includes('/colonnes'); turn += 1) {
    assert.ok(turn < 4 && page.status === 200, page.root.querySelector('main')?.text);
    const given = page.root
      .querySelectorAll('main [name]')
      .flatMap(({ attributes: { name: field = '' } }) => {
        const answer = answers[field.replace(/-.*/, '')] ?? answers[field.replace(/-[\da-f]{10}$/, '')];
        return answer === undefined ? [] : [[field, answer]];
      });
    page = await checkColumns(lead, page, Object.fromEntries(given));
  }
  return page;
}

/** Imports as proposed, and checks the figures that the preview announced. */
export async function applied(lead: Visitor, preview: SeenPage): Promise<SeenPage> {
  const announced = preview
    .rows(headlineWords.caption)
    .map((row) => Number(row.cell(headlineWords.after).content.replace(/\(.*|\D/g, '')));
  const done = preview.has('button', factImportWords.apply)
    ? await lead.send(preview.form(factImportWords.apply), {})
    : await confirmImport(lead, preview);
  done.withStatus(200);
  assert.deepEqual(announced, await headline(lead));
  return done;
}

export async function undo(lead: Visitor, { path }: SeenPage): Promise<void> {
  (await lead.send((await lead.get(path)).form(importStepsWords.undo), {})).withStatus(200);
}
