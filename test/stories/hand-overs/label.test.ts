import assert from 'node:assert/strict';
import { test } from 'node:test';
import { briefingPath } from '#label/examination/jury/session-slug.rules.ts';
import { personalLinks } from '../../harness/convocation-steps.ts';
import { enterExpert } from '../../harness/jury-steps.ts';
import { publishLabelCall } from '../../harness/label-call-steps.ts';
import { sendToExperts } from '../../harness/label-round.ts';
import { pptxText } from '../../harness/pptx-text.ts';
import { storedRow } from '../../harness/stored.ts';
import { onPeople } from '../../harness/world.ts';
import { assertWritersCovered } from '../crossed-decisions/writers.ts';
import { FormFiller } from './form-filler.ts';
import { type Reader, readers } from './label/audiences.ts';
import { fullCall } from './label/call.ts';
import { forms } from './label/forms.ts';
import { otherRoutes } from './label/other-routes.ts';
import { conveneCouncil, grantLabel, score, setUpMission, writeDossier } from './label/steps.ts';
import { handOverFaults } from './marks.ts';
import { inBothLanguages, type Received, readPages, readPdfs, readZips } from './reading.ts';

onPeople('each value that a team enters reaches those who need it, and no other reader', async (world) => {
  const filler = new FormFiller(forms);
  const faults: string[] = [];
  const unread = new Set(readers);
  const compare = (reader: Reader, received: Received): void => {
    unread.delete(reader);
    if (received !== null) faults.push(...handOverFaults(forms, reader, received));
  };
  const office = await world.enter('mandate/programme-office');
  await publishLabelCall(office, 1, {}, fullCall);
  const applicant = await writeDossier(world, filler);
  const { lead, path, slug } = applicant;

  const sitting = await conveneCouncil(world, filler, applicant);
  const anybody = world.visitor();
  const [link = ''] = await personalLinks(anybody);
  compare('councillorLink', await readPages(anybody, [link]));
  compare('councillorPdf', await readPdfs(anybody, [`${link}/points/1/textes.pdf`]));
  compare('slides', await readPdfs(anybody, [`${sitting}/points/1/diapositives.pdf`]));
  compare('talkPptx', pptxText(await lead.download(`${path}/dossier/presentation.pptx`)));

  await filler.fill(lead, 'filing', `${path}/depot`);
  const filed = `${path}/depots/1`;
  const letter = `lettres/${(await storedRow(world, 'label.letter'))['id']}`;
  compare(
    'officePage',
    await readPages(office, inBothLanguages(`/instruction/${slug}`, filed, `${path}/dossier/${letter}`)),
  );
  compare('filedPdf', await readPdfs(office, inBothLanguages(`${filed}/dossier.pdf`)));
  compare('filedZip', await readZips(office, inBothLanguages(`${filed}/dossier.zip`)));

  await sendToExperts(world, office, [applicant]);
  await score(world, 4);
  const review = await score(world, 2);
  const expert = await enterExpert(world, 2);
  const briefing = briefingPath('repetition', 'member');
  compare('expertPage', await readPages(expert, inBothLanguages(review, `${review}/${letter}`)));
  compare('expertPdf', await readPdfs(expert, inBothLanguages(`${review}/dossier.pdf`)));
  compare('expertPdf', await readPdfs(expert, inBothLanguages(`${review}/dossier-complet.pdf`)));
  compare('expertZip', await readZips(expert, inBothLanguages(`${review}/dossier.zip`)));
  compare('briefingPage', await readPages(expert, inBothLanguages(briefing)));
  compare('briefingPdf', await readPdfs(expert, inBothLanguages(`${briefing}.pdf`)));

  compare('actMail', await grantLabel(world, office, applicant));
  // The overviews alone may lack values, but show none that the office could not read in the filed version.
  const authority = await world.enter('mandate/deciding-authority');
  const overviews = [`/instruction/${slug}`, `/decisions/${slug}`];
  compare(
    'officePage',
    await readPages(authority, inBothLanguages(...overviews, filed, `${path}/dossier/${letter}`)),
  );
  compare('act', await readPdfs(lead, [`${path}/decisions/1/acte.pdf`]));

  await setUpMission(world, filler, applicant);
  compare('missionPage', await readPages(anybody, inBothLanguages(`${path}/suivi`)));

  assert.deepEqual([...unread], []);
  const all = [...filler.faults(), ...faults.sort()];
  assert.ok(all.length === 0, all.join('\n'));
});

test('each form of an application is marked, or has a reason not to be', () => {
  const routes = Object.values(forms).map(({ route }) => `POST ${route}`);
  assertWritersCovered(/^POST \/candidatures\//, { marked: { routes } }, otherRoutes);
});
