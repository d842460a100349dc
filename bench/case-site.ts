// A territory with two national lists, its findings and a dossier.
import assert from 'node:assert/strict';
import { toCsv } from '#kit/formats/csv.ts';
import { externalCallsPath } from '#label/candidature/candidatures/navigation.component.tsx';
import { slideWords } from '#label/candidature/slides/messages.ts';
import { dossierWords } from '#label/core/dossier.messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { findingsPath } from '#register/public.ts';
import { writeAnswer } from '../test/harness/dossier-steps.ts';
import { beginImport } from '../test/harness/import-steps.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { photograph } from './dossier.ts';
import { importList } from './real-lists.ts';
import type { RealList } from './real-lists-expected.ts';

/** The lists give no links, so a company in three gets an invented laboratory, and one in four an incubator. */
function withLinks({ rows }: RealList): string {
  const cells = rows.map((row, at) => [
    ...Object.values(row),
    at % 3 === 0
      ? `Laboratoire ${['Aulne', 'Bouleau', 'Cyprès', 'Frêne', 'Mélèze', 'Noyer', 'Tilleul'][at % 7]}`
      : '',
    at % 4 === 0 ? `Incubateur ${['Grive', 'Héron', 'Loriot', 'Mésange', 'Pinson'][at % 5]}` : '',
  ]);
  return toCsv([...Object.keys(rows[0] ?? {}), 'Laboratoire', 'Incubateur'], cells);
}

const blocks = { Atouts: 'landscape', Projet: 'figures', Gouvernance: 'map', Budget: 'chart-creations' };

export async function writeDossier(lead: Visitor): Promise<string> {
  const form = (await lead.get(`${externalCallsPath}/nouveau`)).form(externalWords.create);
  const questions = Object.keys(blocks).join(' ?\n');
  const { path } = await lead.send(form, { title: 'Dossier', callName: 'Appel', questions });
  const dossier = path.replace(/\/dossier$/, '');
  const paragraph = 'Nos 40 bénévoles travaillent avec les laboratoires et les écoles du territoire. '.repeat(
    6,
  );
  for (const [question, block] of Object.entries(blocks))
    await writeAnswer(
      lead,
      dossier,
      question.toLowerCase(),
      `${`${paragraph}\n\n`.repeat(5)}![](block:${block})`,
    );
  return dossier;
}

/** Gives the dossier's address. */
export async function fillCase(
  lead: Visitor,
  perimeter: string,
  lists: readonly RealList[],
): Promise<string> {
  await lead.post('/territoire/perimetre/modifier', { perimeter });
  for (const list of lists)
    await importList(lead, list, () =>
      beginImport(lead, list === lists[0] ? withLinks(list) : list.text, {
        name: list.file,
        source: { title: list.file },
      }),
    );
  (await lead.send((await lead.get(findingsPath)).form(findingWords.keepBest))).withStatus(200);
  return writeDossier(lead);
}

/** Only a cover takes a photograph, so the leading companies get one each as their logo. */
export async function fillTwentySlides(lead: Visitor, dossier: string): Promise<void> {
  const cover = (await lead.get(`${dossier}/dossier/couverture`)).form(dossierWords.save);
  (await lead.send(cover, { altFr: 'Vue', credit: 'Essai', files: await photograph() })).withStatus(200);
  const { actors } = JSON.parse((await lead.get('/acteurs.json')).body) as {
    actors: { slug: string; name: string }[];
  };
  const talk = `${dossier}/dossier/presentation`;
  const { text } = await lead.post(talk, { slide: 'champions', way: 'restore', once: 'champions' });
  for (const { slug } of actors.filter(({ name }) => text.includes(name))) {
    const body = new FormData();
    body.set('files', await photograph());
    assert.equal((await lead.raw(`/acteurs/${slug}/logo`, { method: 'POST', body })).status, 303);
  }
  const proposed = (await lead.get(talk)).root.querySelectorAll('ol.talk-slides > li').length;
  for (let rank = proposed + 1; rank <= 20; rank += 1) {
    const slide = {
      title: `Objectif ${rank}`,
      'figures-1-value': '5',
      'figures-1-label': 'usines',
      source: 'Essai',
    };
    (await lead.send((await lead.get(`${talk}/ajout`)).form(slideWords.save), slide)).withStatus(200);
  }
}
