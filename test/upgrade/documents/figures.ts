// The filed dossiers and published reports of a fixture, rendered by today's code.
import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { parse } from 'node-html-parser';
import { formatNumber } from '#kit/base/numbers.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { filedDossier } from '#label/candidature/downloads/source.component.ts';
import type { Frozen } from '#label/model/deposit-content.rules.ts';
import { renderSource } from '#people/public.ts';
import { type Content, entriesOf } from '#reports/core/rules.ts';
import { saysReplacement } from '../../harness/issued-files.ts';
import { sqlOn } from '../../harness/other-file.ts';
import type { World } from '../../harness/world.ts';

function textOf(docx: Uint8Array): string {
  return parse(strFromU8(unzipSync(docx)['word/document.xml'] ?? assert.fail('not a DOCX'))).text;
}

function assertPrints(text: string, expected: readonly string[], name: string): void {
  const unspaced = (one: string): string => one.replace(/\s|\u034f/g, '');
  const printed = unspaced(text);
  assert.deepEqual(
    expected.filter((one) => !printed.includes(unspaced(one))),
    [],
    name,
  );
}

/** Each version prints its title, its figures, and the first words of each answer. */
export async function assertDossiers(world: World): Promise<void> {
  const deposits = await sqlOn<{ id: string; content: Frozen }>(
    world,
    'select id, content from label.deposit',
  );
  for (const { id, content } of deposits) {
    const source = await filedDossier.describe(world.ctx, { record: id, variant: '', lang: 'fr' });
    const docx = await renderSource(world.ctx, source ?? assert.fail(id), 'docx');
    const figures = content.figures.flatMap(({ figure }) =>
      'given' in figure && figure.given.value !== null ? formatNumber(figure.given.value, 'fr') : [],
    );
    const answers = content.answers.flatMap(({ answer }) =>
      'given' in answer ? (/^[\p{L} ’,]+/u.exec(answer.given) ?? []) : [],
    );
    assertPrints(textOf(docx), [content.title.fr, ...figures, ...answers], id);
  }
}

/** Each edition prints its figures. No fixture has an edition's stored file. */
export async function assertReports(world: World): Promise<void> {
  const editions = await sqlOn<{ year: number; number: number; content: Content }>(
    world,
    'select year, number, content from reports.edition where id not in (select edition_id from reports.withdrawal)',
  );
  for (const { year, number, content } of editions) {
    const path = `/rapports-annuels/${year}/rapport.docx?edition=${number}`;
    const text = textOf(await world.visitor().download(path));
    const figures = entriesOf(content).flatMap(({ display }) =>
      display.kind === 'figure' && display.text ? display.text.fr : [],
    );
    assertPrints(text, figures, path);
    assert.equal(saysReplacement(text), await issuedBefore09(world.ctx, new Date(0)), path);
  }
}
