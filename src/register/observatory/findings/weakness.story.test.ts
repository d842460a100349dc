import assert from 'node:assert/strict';
import { planWords, remarkWords } from '#label/candidature/plan/page.messages.ts';
import { planForms } from '#label/candidature/plan/paths.rules.ts';
import { findingCard } from '../../../../test/harness/finding-steps.ts';
import { leadInGrenoble } from '../../../../test/harness/list-versions.ts';
import { importPublicList, nationalCompanies } from '../../../../test/harness/national-list.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { draftReport } from '../../../../test/harness/report-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { startExternal } from '../../../../test/harness/support-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { findingsPath, pictureFilePath, publicFindingPath } from './kept.rules.ts';
import { findingWords as w } from './messages.ts';
import { isWeakness, sentenceOf } from './model/finding.rules.ts';
import { proposedFindings } from './proposals.queries.ts';

/** None of the twenty local companies is in robotics, and half of the others are. */
const list = [
  'Nom;Ville;Secteur',
  ...nationalCompanies(20).map((one, at) => [...one, at >= 20 && at % 2 ? 'robotics' : 'health'].join(';')),
].join('\n');

onPeople(
  'a kept weakness serves the dossier and the talk, and is public only if published',
  async (world) => {
    const lead = await leadInGrenoble(world);
    await importPublicList(lead, list);
    const weakness = (await proposedFindings(world.ctx)).find(isWeakness) ?? assert.fail();
    const [key, sentence] = [weakness.key, sentenceOf(weakness, 'fr').replace(/\s/g, ' ')];
    (await lead.get('/acteurs/comparaison')).shows(sentence);
    const card = async () => findingCard(await lead.get(findingsPath), sentence);
    await lead.send((await lead.get(findingsPath)).form(w.keepBest));
    await lead.send((await card()).form(w.keep));
    (await card()).shows(w.unpublishedWeakness).lacks(w.publicPage);

    const visitor = world.visitor();
    const report = await draftReport(lead, 2026);
    report.lacks(sentence);
    const isPublic = async (): Promise<boolean[]> => {
      const seen = [pdfText(await visitor.download('/territoire/presse.pdf'))];
      for (const path of ['/territoire', '/territoire/presse']) seen.push((await visitor.get(path)).body);
      const pages = [await visitor.get(publicFindingPath(key)), await visitor.get(pictureFilePath(key))];
      return [
        ...seen.map((text) => /Robotique\s: 0/.test(text)),
        ...pages.map(({ status }) => status === 200),
      ];
    };
    assert.deepEqual(await isPublic(), [false, false, false, false, false]);

    const dossier = `${await startExternal(lead)}/dossier`;
    const talk = async () => pdfText(await lead.download(`${dossier}/presentation.pdf`)).replace(/\s+/g, ' ');
    const addAction = async (answers: Record<string, string>) => {
      const { root, path } = await lead.get(`${dossier}/plan/${planForms.action}`);
      assert.ok(root.querySelector(`option[value="${key}"]`));
      await lead.post(path, answers);
    };
    (await lead.get(`${dossier}/blocs/finding-${key}`)).shows(sentence);
    await addAction({ title: 'Un lieu' });
    for (const page of ['plan', 'verification'])
      (await lead.get(`${dossier}/${page}`)).shows(remarkWords.noAnswer, sentence);
    assert.match(await talk(), /Robotique : 0/);
    await addAction({ title: 'Un atelier de robots' });
    const blank = await lead.follow(await lead.get(`${dossier}/plan`), remarkWords.newAction);
    assert.ok(blank.root.querySelector(`option[value="${key}"][selected]`));
    const answer = (await lead.get(`${dossier}/plan`)).root.querySelectorAll('a[href*="?constat="]')[1];
    await lead.send((await lead.get(answer?.getAttribute('href') ?? '')).form(planWords.save));
    const action = await storedRow(world, 'label.plan_action', { title: 'Un atelier de robots' });
    assert.partialDeepStrictEqual(action['finding'], { key, isAnswered: true });
    (await lead.get(`${dossier}/plan`)).lacks(remarkWords.noAnswer);
    assert.match(await talk(), /Robotique : 0.*Un atelier de robots/);
    assert.match(pdfText(await lead.download(`${dossier}.pdf`)), /Robotique\s:\s0/);

    await lead.send((await card()).form(`${w.publish.fr}, ${sentence}`));
    assert.deepEqual(await isPublic(), [true, true, true, true, true]);
    await lead.send((await card()).form(`${w.unpublish.fr}, ${sentence}`));
    assert.deepEqual(await isPublic(), [false, false, false, false, false]);
  },
);
