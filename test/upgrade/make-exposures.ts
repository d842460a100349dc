// Makes the data of exposures.test.ts. Copy this file and harness/publishing-steps.ts into a checkout of d53429cc, and run there:
//   node bin/with-types.mjs test/upgrade/make-exposures.ts
import { pathToFileURL } from 'node:url';
import { addFact } from '../harness/fact-steps.ts';
import { confirmImport, judgeList } from '../harness/import-steps.ts';
import { mergeProfiles } from '../harness/merge-steps.ts';
import {
  acceptAnswer,
  chooseOwnFigures,
  saveOwnNeeds,
  savePitch,
  saveSelectedNeeds,
  sendAnswer,
  twoCompanies,
  waitAMinute,
} from '../harness/publishing-steps.ts';
import { onPeople } from '../harness/world.ts';
import { dump, writeSnapshot } from './snapshot.ts';

onPeople('ordinary actions publish hidden things', async (world) => {
  const { a, b } = await twoCompanies(world);
  const { team } = a;
  const secret = { date: '2024', confidential: 'yes' };
  const steps = [
    () => addFact(team, a.slug, 'valuation', { ...secret, value: '731001', note: 'zqbanker' }),
    () => addFact(team, a.slug, 'turnover', { date: '2023', value: '731002' }),
    () => chooseOwnFigures(a, 'accounts', 'confidential'),
    () => chooseOwnFigures(a, 'accounts', 'public'),
    () => saveOwnNeeds(a, { investors: true, investorsNote: 'zqcash', hiring: true, hiringNote: 'zqown' }),
    () => saveSelectedNeeds(a, { kinds: ['investors'], audience: 'public' }),
    () => saveSelectedNeeds(a, { kinds: ['hiring', 'customers'], endsOn: '2027-06-30' }),
    () =>
      sendAnswer(b, {
        summary_fr: 'zqold',
        headcount: '731003',
        confidential: ['headcount'],
        hiring: 'yes',
        hiringNote: 'zqlate',
        hiringAudience: 'public',
      }),
    () => saveOwnNeeds(b, { hiring: true, hiringNote: 'zqlate' }),
    () => savePitch(b, 'zqnew'),
    () => acceptAnswer(b),
    () => addFact(team, b.slug, 'turnover', { date: '2024', value: '731004' }),
    () => addFact(team, b.slug, 'valuation', { ...secret, value: '731005' }),
    () => chooseOwnFigures(b, 'accounts', 'confidential'),
    async () =>
      confirmImport(team, await judgeList(team, 'Nom;Site;CA 2024\nDoublon;doublon.example;731006')),
    () => mergeProfiles(team, [b.slug, 'doublon'], b.name),
  ];
  for (const step of steps) {
    waitAMinute(world);
    await step();
  }
  const takenAt = world.ctx.now().toISOString();
  const stored = await dump(world.source);
  writeSnapshot(pathToFileURL('test/upgrade/exposures.json.br'), {
    content: 'own',
    takenAt,
    files: {},
    answers: [],
    ...stored,
  });
});
