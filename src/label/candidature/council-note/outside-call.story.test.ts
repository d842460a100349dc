import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { clerkCouncil, memberName } from '../../../../test/harness/clerk-council.ts';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { accepted, publishActs } from '../../../../test/harness/own-council.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { outbox, storedRow } from '../../../../test/harness/stored.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { externalCallsPath } from '../candidatures/navigation.component.tsx';
import { voteWarningWords } from '../filing/vote-warnings.messages.ts';
import { outsideVoteWords } from '../team/outside-vote.messages.ts';

const assembly = 'Conseil d’Armor';

onPeople('an application to an outside call warns of its vote, then files the extract', async (world) => {
  const author = await world.enter('mandate/territory-lead');
  const form = (await author.get(`${externalCallsPath}/nouveau`)).form(externalWords.create);
  const started = await author.send(form, {
    title: 'Brume',
    callName: 'Industrie',
    questions: 'Projet ?',
  });
  const dossier = started.path.replace(/\/dossier$/, '');
  await writeAnswer(author, dossier, 'projet', 'Une halle.');
  const { clerk, base } = await clerkCouncil(world, {
    members: 3,
    items: [{ subject: `label/candidature/${(await storedRow(world, 'label.candidature'))['id']}` }],
    beforeAgenda: async () => {
      const { id } = await storedRow(world, 'people.organisation', { name: 'Métropole d’essai' });
      await accepted(author, `${dossier}/dossier/assemblee`, { council: String(id) });
    },
  });
  const notice = pdfText(await clerk.download(`${base}/convocation.pdf`));
  for (const name of [assembly, memberName(1)]) assert.ok(notice.includes(name), name);
  const [link] = (await outbox(world)).flatMap(({ body }) => body?.match(/\/convocations\/\S+/) ?? []);
  assert.match(
    (await world.visitor().get(link)).body,
    /<main.*29\snovembre.*textes\.pdf.*id="reading".*sha256:/s,
  );

  const lead = await world.enter('mandate/territory-lead');
  (await lead.get(`${dossier}/dossier/verification`)).shows(voteWarningWords.status);
  (await lead.get(`${dossier}/externe/depot`)).shows(filled(voteWarningWords.toCome, assembly));
  await accepted(clerk, `${base}/presences`, { arrived: 'all' });
  for (const step of ['ouverture', 'points/1/ouverture']) await accepted(clerk, `${base}/${step}`);
  await accepted(clerk, `${base}/points/1/vote`, { mode: 'ordinary', proclaim: 'yes' });
  await accepted(clerk, `${base}/levee`);
  await publishActs(clerk, `${base}/extraits`, 'A. Fictif', 'directeur');
  (await lead.get(`${dossier}/dossier/deliberations`)).shows(outsideVoteWords.recorded, 'Affaire 1');

  const filing = (await lead.get(`${dossier}/externe/depot`)).lacks(voteWarningWords.title);
  const button = String(filing.root.querySelector('main form button[type=submit]')?.text);
  (await lead.send(filing.form(button), {})).withStatus(200);
  const files = Object.values(unzipSync(await lead.download(`${dossier}/depots/1/dossier.zip`)));
  const extract = await clerk.download(
    `/conseil/deliberations/${base.split('/').at(-1)}-point-1/extrait.pdf`,
  );
  assert.ok(files.some((file) => Buffer.from(file).equals(extract)));
  const { number } = await storedRow(world, 'council.register_number');
  assert.ok(pdfText(files[0]).includes(`${number}, ${assembly}`));
  const { root } = await lead.get(`${dossier}/suivi`);
  assert.equal(root.querySelector('.view-tabs [aria-current]')?.text, dossierNavWords.overview.fr);
});
