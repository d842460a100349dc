import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { zipSync } from 'fflate';
import { outsideWords } from '#council/past-votes/messages.ts';
import { citedDeliberations } from '#council/public.ts';
import { commitmentsOf } from '#evidence/public.ts';
import { keyRingOf, withNewKey } from '#journal/checkpoints/keys.rules.ts';
import { signDocument } from '#journal/checkpoints/signed-document.rules.ts';
import { present } from '#kit/base/result.ts';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { memberWords } from '#network/members/messages.ts';
import { membersPath, ownNetworkPath } from '#network/model/member.rules.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { clerkCouncil } from '../../../../test/harness/clerk-council.ts';
import {
  datedCall,
  enterFigure,
  gatherPledge,
  rezipped,
  signedAgain,
  type TwoSites,
  uploadZip,
  withStartedDossier,
  writeAnswer,
} from '../../../../test/harness/dossier-steps.ts';
import { labelCall, publishLabelCall } from '../../../../test/harness/label-call-steps.ts';
import { fileDraft, threeLabels } from '../../../../test/harness/label-round.ts';
import { order } from '../../../../test/harness/network-site.ts';
import { accepted, publishActs } from '../../../../test/harness/own-council.ts';
import { attachFile } from '../../../../test/harness/piece-steps.ts';
import { outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { uploadLetter } from '../../../../test/harness/support-steps.ts';
import { serve, withOtherSite } from '../../../../test/harness/two-sites.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onEmpty, type World } from '../../../../test/harness/world.ts';
import { callTemplates } from '../../call/call-editor/queries.ts';
import { openingWords } from '../../candidature/candidatures/messages.ts';
import { externalCallsPath, importPath } from '../../candidature/candidatures/navigation.component.tsx';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { homeCommitmentIds } from '../../candidature/commitments/origin.queries.ts';
import { resolutionWords } from '../../candidature/commitments/resolution.messages.ts';
import { dossierCommitments } from '../../candidature/commitments/status.queries.ts';
import { noteWords } from '../../candidature/council-note/messages.ts';
import { notePath } from '../../candidature/council-note/rules.ts';
import { readDraft } from '../../candidature/dossier/draft.queries.ts';
import { pieceWords } from '../../candidature/dossier/pieces/messages.ts';
import { filingWords } from '../../candidature/filing/messages.ts';
import { readFiling } from '../../candidature/filing/queries.ts';
import { modelWords } from '../../candidature/letters/model/messages.ts';
import { uncountedPledges } from '../../candidature/letters/pledge.queries.ts';
import { lettersInForce } from '../../candidature/letters/queries.ts';
import { outsideVoteWords } from '../../candidature/team/outside-vote.messages.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { originWords } from '../../core/origin.messages.ts';
import { frozenPart } from '../../model/deposit-content.rules.ts';
import { externalWords } from '../external/messages.ts';
import { officeCallWords } from '../external/office-call.messages.ts';
import { fileRefusals, previewRefusals, importWords as w } from './messages.ts';

const imported = '/candidatures/armor-territoire-armor-fictif';
const otherKey = keyRingOf(withNewKey([], generateKeyPairSync('ed25519').privateKey, new Date(0)), []);
const place = { territory: '22' };
const said = (text: string): object => ({ fr: text, en: text });
const questionnaire = {
  items: [
    {
      kind: 'question',
      key: 'q1',
      type: 'text',
      label: said('Votre devise'),
      required: true,
    },
  ],
  rules: [],
  lastKey: 1,
};

async function candidatureAt(world: World, path: string): Promise<Candidature> {
  return present(await findCandidature(world.ctx, path.split('/')[2] ?? ''), path);
}

/** What filing would freeze, without the ids that differ between sites. */
async function contentAt(world: World, path: string): Promise<unknown> {
  const { toFreeze } = await readFiling(world.ctx, await candidatureAt(world, path));
  const pieces = toFreeze.pieces.toSorted((a, b) => a.filename.localeCompare(b.filename));
  return JSON.parse(
    JSON.stringify(frozenPart({ ...toFreeze, pieces }), (key, value) => (key === 'id' ? undefined : value)),
  );
}

async function writeDossier(home: World, { lead, dossier }: TwoSites): Promise<Buffer> {
  await writeAnswer(lead, dossier, 'atouts', 'La **mer** <b>');
  await writeAnswer(lead, dossier, 'projet', 'Un atelier partagé');
  await enterFigure(lead, dossier, 'acteurs', { value: '84', asOf: '2026' });
  await enterFigure(lead, dossier, 'emplois', { value: '1100', asOf: '2024' });
  await enterFigure(lead, dossier, 'emplois', { value: '1250', asOf: '2025', present: true });
  await gatherPledge(home, lead, dossier);
  const seats = { version: '0', 'college-0': 'Entrepreneurs', 'holder-0': 'startup', 'seats-0': '7' };
  (await lead.post(`${dossier}/dossier/gouvernance`, seats)).withStatus(200);
  await attachFile(lead, `${dossier}/dossier/pieces`, 'annexe', new File(['a;b\n1;2\n'], 'Budget prévu.csv'));
  const vote = (await lead.get(`${dossier}/dossier/deliberations`)).form(outsideVoteWords.save);
  await lead.send(vote, {
    assembly: 'Conseil d’Armor',
    date: '2026-11-02',
    number: '2026-14',
    object: 'Soutien',
    outcome: 'adopted',
    for: '31',
    files: new File([sampleFiles.pdf], 'vote.pdf'),
  });
  return lead.download(`${dossier}/dossier.zip`);
}

function atOffice(
  name: string,
  work: (world: World, home: World, sites: TwoSites) => Promise<void>,
  call: object = {},
): void {
  onEmpty(name, (national) =>
    withOtherSite(national, (home) =>
      withStartedDossier({ national, home, ...call }, (sites) => work(national, home, sites)),
    ),
  );
}

atOffice(
  'a whole dossier is filed in three submissions, and a second upload changes nothing',
  async (world, home, sites) => {
    const { applicant, lead, office, rival, dossier } = sites;
    const typed = (await lead.get(`${dossier}/dossier/questionnaire`)).form(dossierWords.save);
    await lead.send(typed, { [typed.named('Votre devise')]: 'Face au large' });
    const model = (await lead.get(`${dossier}/dossier/lettres/modele`)).form(modelWords.save);
    await lead.send(model, { summary: 'Un port ouvert.' });
    const zip = await writeDossier(home, sites);
    const preview = await uploadZip(applicant, zip);
    preview.lacks(w.replaced, w.leftOut, w.reworded, w.moved);
    (await rival.get(preview.path)).withStatus(404);
    assert.deepEqual(await storedRows(world, 'label.candidature'), []);
    const filing = await applicant.send(preview.form(w.confirm), place);
    const { path } = await applicant.send(filing.form(filingWords.button), { attests: true });
    (await office.get(path)).shows(
      originWords.unconfirmed,
      'Un port ouvert.',
      'Face au large',
      'Entrepreneurs',
      'Enquête annuelle',
    );
    assert.deepEqual(await contentAt(world, imported), await contentAt(home, dossier));

    const { id } = await candidatureAt(world, imported);
    const [letter] = await lettersInForce(world.ctx, id);
    assert.equal(letter?.hashHolds, 'yes');
    (await office.get(`${imported}/dossier/lettres/${letter.id}`)).shows(
      filled(originWords.signedOn, home.parts.publicUrl),
    );
    assert.deepEqual(await outbox(world, { to: 'banque@exemple.invalid' }), []);
    assert.deepEqual(await uncountedPledges(world.ctx, id), []);
    const pledge = await storedRow(home, 'evidence.commitment');
    assert.deepEqual([...(await homeCommitmentIds(world.ctx, id)).values()], [pledge['id']]);
    const [vote] = await citedDeliberations(world.ctx, `label/candidature/${id}`);
    assert.deepEqual(
      await office.download(`/conseil/deliberations/${vote?.slug}?fichier`),
      Buffer.from(sampleFiles.pdf),
    );

    (await applicant.send(preview.form(w.confirm), place)).shows(w.allImported);
    const again = await uploadZip(applicant, zip);
    again.shows(w.unchanged);
    assert.equal(again.has('button', w.confirm), false);
    assert.equal((await storedRows(world, 'label.candidature')).length, 1);
  },
  { call: { questionnaire } },
);

atOffice(
  'a revised file replaces what it imported, and keeps what was written here',
  async (world, home, sites) => {
    const { applicant } = sites;
    const zip = await writeDossier(home, sites);
    await applicant.send((await uploadZip(applicant, zip)).form(w.confirm), place);
    const { id } = await candidatureAt(world, imported);
    const subject = `label/candidature/${id}`;
    const [pledge] = await commitmentsOf(world.ctx, subject);
    await attachFile(applicant, `${imported}/dossier/pieces`, 'annexe', new File(['ici'], 'ici.csv'));
    await writeAnswer(applicant, imported, 'projet', 'Écrit ici');
    const revised = await signedAgain(home, zip, (file) => ({
      exportedAt: '2026-12-01T00:00:00.000Z',
      answers: [{ ...file.answers[0], text: 'Le port' }],
      commitments: [{ ...file.commitments[0], amountCents: '6000000' }],
      documents: [],
      letters: [],
      votes: [],
    }));
    world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
    const preview = await uploadZip(applicant, revised);
    await writeAnswer(applicant, imported, 'atouts', 'Écrit entre-temps');
    const stale = await applicant.send(preview.form(w.confirm));
    assert.deepEqual(stale.refusals(previewRefusals), { _form: 'PREVIEW_STALE' });
    await applicant.send(stale.form(w.confirm));
    (await applicant.get(preview.path))
      .find('region', w.replaced)
      .shows('Écrit entre-temps', 'Budget prévu.csv');
    const { answers, pieces } = await readDraft(world.ctx, id);
    assert.deepEqual(answers.map((one) => one.text).sort(), ['Le port', 'Écrit ici']);
    assert.deepEqual(
      pieces.map((one) => one.filename),
      ['ici.csv'],
    );
    const amounts = (await commitmentsOf(world.ctx, subject)).map((one) => [one.id, one.now.amountCents]);
    assert.deepEqual(amounts, [[pledge?.id, 6_000_000n]]);
    const support = async (): Promise<number> =>
      (await lettersInForce(world.ctx, id)).length + (await citedDeliberations(world.ctx, subject)).length;
    assert.equal(await support(), 0);

    const older = await uploadZip(applicant, zip);
    older.shows(w.older);
    await applicant.send(older.form(w.confirm));
    assert.equal(await support(), 2);
    assert.equal((await readDraft(world.ctx, id)).pieces.length, 3);
  },
);

atOffice(
  'a bad file is refused with its cause, and one that was zipped again is read',
  async (world, home, sites) => {
    const { applicant } = sites;
    const zip = await writeDossier(home, sites);
    await applicant.send((await uploadZip(applicant, zip)).form(w.confirm), place);
    const withJson = (change: (text: string) => string): Uint8Array =>
      rezipped(zip, (files) => ({
        ...files,
        'dossier.json': Buffer.from(change(new TextDecoder().decode(files['dossier.json']))),
      }));
    const cases: [keyof typeof fileRefusals, Uint8Array][] = [
      ['NOT_ZIP', sampleFiles.pdf],
      ['ZIP_DAMAGED', zip.subarray(0, -300)],
      ['ZIP_TOO_LARGE', zipSync({ 'dossier.json': new Uint8Array(11_000_000) })],
      ['NO_DOSSIER', rezipped(zip, ({ 'dossier.json': _, ...files }) => files)],
      ['SEVERAL_DOSSIERS', rezipped(zip, (files) => ({ ...files, 'autre/dossier.json': new Uint8Array(1) }))],
      ['ALTERED', withJson((text) => text.replace('5000000', '9000000'))],
      ['ALTERED', withJson((text) => text.slice(0, 500))],
      ['UNSIGNED', withJson((text) => JSON.stringify({ ...JSON.parse(text), signature: null }))],
      [
        'ATTACHMENT_ALTERED',
        rezipped(zip, (files) =>
          Object.fromEntries(Object.entries(files).filter(([name]) => !name.endsWith('.csv'))),
        ),
      ],
      [
        'ATTACHMENT_REFUSED',
        await signedAgain(home, zip, ({ votes: [vote] }) => ({
          votes: [{ ...vote, file: { ...vote?.file, filename: 'vote.html' } }],
        })),
      ],
      ['NEWER_FORMAT', await signedAgain(home, zip, () => ({ format: 2 }))],
      [
        'INVALID_MEMBER',
        await signedAgain(home, zip, (file) => ({ letters: [{ ...file.letters[0], body: 'Autre' }] })),
      ],
      [
        'INVALID_MEMBER',
        await signedAgain(home, zip, (file) => ({ answers: [...file.answers, ...file.answers] })),
      ],
      ['OTHER_CALL', await signedAgain(home, zip, ({ call }) => ({ call: { ...call, slug: 'autre' } }))],
      [
        'OTHER_CALL',
        await signedAgain(home, zip, ({ call }) => ({ call: { ...call, id: crypto.randomUUID() } })),
      ],
      ['EXAMPLE', await signedAgain(home, zip, ({ site }) => ({ site: { ...site, example: true } }))],
      ['OTHER_KEY', withJson((text) => JSON.stringify(signDocument(JSON.parse(text), otherKey, [])))],
    ];
    for (const [code, bytes] of cases)
      assert.deepEqual((await uploadZip(applicant, bytes)).refusals(fileRefusals), { files: code });
    const elsewhere = await uploadZip(applicant, zip, `${importPath}?appel=autre`);
    assert.deepEqual(elsewhere.refusals(fileRefusals), { files: 'OTHER_CALL' });
    assert.equal((await storedRows(world, 'label.dossier_import')).length, 1);

    const renamed = (name: (was: string) => string): Uint8Array =>
      rezipped(zip, (files) => ({
        'Armor/': new Uint8Array(),
        '__MACOSX/Armor/._dossier.json': new Uint8Array(4),
        'Armor/Thumbs.db': new Uint8Array(4),
        ...Object.fromEntries(Object.entries(files).map(([was, bytes]) => [name(was), bytes])),
      }));
    for (const bytes of [
      renamed((was) => `Armor/${was.normalize('NFD')}`),
      renamed((was) => `Armor (1)/${was}`.replaceAll('/', '\\').replace(/[èé]/g, '_')),
      withJson((text) => `\ufeff${text.replaceAll('\n', '\r\n')}`),
    ])
      (await uploadZip(applicant, bytes)).shows(w.unchanged);
  },
);

onEmpty('answers follow a newer call on both sites, and what no longer fits is listed', (home) =>
  withOtherSite(home, (national) =>
    withStartedDossier({ national, home }, async (sites) => {
      const { office, applicant, lead, dossier } = sites;
      assert.equal((await candidatureAt(home, dossier)).call.closes, datedCall.closes);
      assert.equal((await lead.get(externalCallsPath)).has('button', officeCallWords.start), false);
      const zip = await writeDossier(home, sites);
      const template = (await callTemplates()).find(({ key }) => key.includes('short'));
      const { criteria } = JSON.parse(JSON.stringify(template?.file), (_, value) => {
        if (value?.key === 'projet') return { ...value, key: 'budget', ask: said('Votre budget ?') };
        return value?.key === 'atouts' ? { ...value, ask: said('Vos forces ?') } : value;
      });
      await publishLabelCall(office, 2, {}, { ...datedCall, closes: '2027-04-30', criteria });
      const preview = await uploadZip(applicant, zip);
      preview.find('region', w.reworded).shows('Vos forces ?');
      await applicant.send(preview.form(w.confirm), place);
      (await applicant.get(preview.path)).find('region', w.leftOut).shows('Un atelier partagé');
      assert.partialDeepStrictEqual(await storedRow(national, 'label.answer'), { question: 'atouts' });

      const files = new File([(await office.get(`${labelCall}?format=json`)).body], 'appel.json');
      const form = (await lead.get(`${externalCallsPath}/nouveau`)).form(externalWords.create);
      const { path } = await lead.send(form, { title: 'Copie', callName: 'Label', source: 'file', files });
      assert.equal((await candidatureAt(home, path)).call.closes, '2027-04-30');

      await lead.send((await lead.get(ownNetworkPath)).form(memberWords.refresh));
      const updated = await lead.send((await lead.get(`${dossier}/dossier`)).form(officeCallWords.update));
      updated.find('region', officeCallWords.notAsked).shows('Un atelier partagé');
      assert.equal(updated.root.querySelector(`a[href="${dossier}/dossier/questions/atouts"]`), null);
      const replacement = await lead.follow(updated, 'Vos forces ?');
      assert.equal(replacement.root.querySelector('textarea[name=text]')?.text.trim(), '');
      assert.equal((await candidatureAt(home, dossier)).call.closes, '2027-04-30');
    }),
  ),
);

atOffice(
  'where the call wants a summary first, only its text is asked',
  async (world, home, sites) => {
    const preview = await uploadZip(sites.applicant, await writeDossier(home, sites));
    const summary = await sites.applicant.send(preview.form(openingWords.fileSummary), {
      ...place,
      summary: 'En bref',
    });
    summary.shows('En bref', '1 250');
    assert.equal((await candidatureAt(world, imported)).state, 'summary_received');
    assert.deepEqual(await contentAt(world, imported), await contentAt(home, sites.dossier));
  },
  { parameters: { summaryFirst: true } },
);

atOffice(
  'a first import asks the office to confirm its site, and files from another are then refused',
  async (world, home, sites) => {
    const zip = await sites.lead.download(`${sites.dossier}/dossier.zip`);
    const from = (url: string): Promise<Uint8Array> =>
      signedAgain(home, zip, ({ site }) => ({ site: { ...site, url } }));
    const url = 'https://armor.invalid';
    await sites.applicant.send((await uploadZip(sites.applicant, await from(url))).form(w.confirm), place);
    assert.partialDeepStrictEqual(await storedRow(world, 'network.member', { url }), {
      state: 'asked',
      public_key: null,
    });
    const refused = await uploadZip(sites.applicant, await from('https://iroise.invalid'));
    assert.deepEqual(refused.refusals(fileRefusals), { files: 'OTHER_SITE' });
  },
);

// The territory's site is the story's own, so that the write-leak tests replay its form.
onEmpty('a dossier started from the office’s call is tied to that call', (home) =>
  withOtherSite(home, (national) =>
    withStartedDossier({ national, home }, async () => {
      const { id } = await storedRow(national, 'label.edition');
      assert.partialDeepStrictEqual(await storedRow(home, 'label.external_call'), {
        call_id: id,
        call_version: 1,
      });
    }),
  ),
);

atOffice(
  'a published vote is the dossier’s document on both sites, and its link follows a move',
  async (world, home, sites) => {
    const { applicant, office, dossier } = sites;
    const system = { kind: 'system', id: 'example', mandateId: null } as const;
    await loadPeopleExample({ ...home.ctx, author: system });
    const { clerk, base } = await clerkCouncil(home, {
      members: 3,
      items: [{ subject: `label/candidature/${(await candidatureAt(home, dossier)).id}` }],
      beforeAgenda: async () => {
        const { id } = await storedRow(home, 'people.organisation', { name: 'Métropole d’essai' });
        await accepted(sites.lead, `${dossier}/dossier/assemblee`, { council: String(id) });
      },
    });
    await accepted(clerk, `${base}/presences`, { arrived: 'all' });
    for (const step of ['ouverture', 'points/1/ouverture']) await accepted(clerk, `${base}/${step}`, {});
    await accepted(clerk, `${base}/points/1/vote`, { mode: 'ordinary', proclaim: 'yes' });
    await accepted(clerk, `${base}/levee`, {});
    const lead = await home.enter('mandate/armor-lead');
    (await lead.get(`${dossier}/dossier/pieces`)).shows(pieceWords.awaitsExtract);
    await publishActs(clerk, `${base}/extraits`, 'A. Fictif', 'directeur');
    (await lead.get(`${dossier}/dossier/pieces`)).shows(pieceWords.publishedExtract);

    const zip = await lead.download(`${dossier}/dossier.zip`);
    await applicant.send((await uploadZip(applicant, zip)).form(w.confirm), place);
    const vote = `/conseil/deliberations/${base.split('/').at(-1)}-point-1`;
    const extract = await home.visitor().download(`${vote}/extrait.pdf`);
    for (const [site, team, path] of [
      [home, lead, dossier],
      [world, applicant, imported],
    ] as const) {
      const [piece] = (await readDraft(site.ctx, (await candidatureAt(site, path)).id)).pieces;
      assert.equal(piece.slot, 'piece-1');
      assert.deepEqual(await team.download(`${path}/dossier/pieces/${piece.id}`), extract);
    }

    const { id } = await candidatureAt(world, imported);
    await order(world, 'remove', String((await storedRow(world, 'network.member'))['url']));
    const { url } = await serve(home);
    await accepted(office, membersPath, { act: 'add', url, territory: 'armor' });
    const [cited] = await citedDeliberations(world.ctx, `label/candidature/${id}`);
    const page = await applicant.get(`/conseil/deliberations/${cited.slug}`);
    assert.equal(page.link(outsideWords.onItsSite), url + vote);
  },
  {
    call: {
      pieces: [
        {
          slot: 'piece-1',
          name: said('Délibération du conseil'),
          why: said('Soutien'),
          sources: [{ ref: 'reglement', mark: 'S' }],
        },
      ],
    },
  },
);

atOffice(
  'a letter’s PDF comes with the dossier, and the office gets it once it is filed',
  async (world, home, sites) => {
    const { applicant, lead, office, rival, dossier } = sites;
    await uploadLetter(lead, dossier, 'Criée');
    const zip = await writeDossier(home, sites);
    const preview = await uploadZip(applicant, zip);
    preview.lacks(w.leftOut, w.moved);
    const filing = await applicant.send(preview.form(w.confirm), place);
    const { id } = await storedRow(world, 'label.letter', { structure_name: 'Criée' });
    const pdf = `${imported}/dossier/lettres/${id}/lettre.pdf`;
    (await office.get(pdf)).withStatus(404);
    await applicant.send(filing.form(filingWords.button), { attests: true });
    assert.match((await office.get(pdf)).body, /%Criée/);
    (await rival.get(pdf)).withStatus(404);
  },
);

atOffice(
  'the label chosen on the territory’s site is the one filed with the office',
  async (world, _home, { applicant, lead, dossier }) => {
    const uploadFor = async (label: string): Promise<SeenPage> => {
      const form = (await lead.get(`${dossier}/dossier`)).form(labelRequestWords.save);
      (await lead.send(form, { label })).withStatus(200);
      return uploadZip(applicant, await lead.download(`${dossier}/dossier.zip`));
    };
    const unchosen = (await lead.get(`${dossier}/dossier`)).form(labelRequestWords.save);
    (await lead.send(unchosen)).withStatus(422);
    for (const key of ['atouts', 'projet']) await writeAnswer(lead, dossier, key, 'Un atelier');
    await applicant.send((await uploadFor('communaute')).form(w.confirm), place);
    await storedRow(world, 'label.candidature', { variant: 'communaute' });
    (await uploadFor('communaute-etranger')).shows(w.leftOut);
    await applicant.send((await uploadFor('capitale')).shows(w.replaced).form(w.confirm));
    await fileDraft(applicant, imported);
    assert.partialDeepStrictEqual(await storedRow(world, 'label.deposit'), {
      content: { label: { key: 'capitale' } },
    });
  },
  { call: threeLabels },
);

atOffice(
  'a proposed pledge stays so at the office, until a later file confirms it',
  async (world, home, sites) => {
    const { applicant, lead, office, dossier } = sites;
    await lead.send((await lead.get(notePath(dossier.split('/')[2]))).form(noteWords.create), {
      council: 'Pays du Trégor',
      project: 'Une halle.',
      'pledges-1-wording': 'Financer le poste',
      'pledges-1-kind': 'cash',
      'pledges-1-amount': '41000',
    });
    const zip = await writeDossier(home, sites);
    const preview = await uploadZip(applicant, zip);
    assert.ok(preview.body.includes(resolutionWords.awaited.fr));
    const filing = await applicant.send(preview.form(w.confirm), place);
    (await applicant.get(`${imported}/dossier/engagements`)).shows(resolutionWords.awaited);
    (await uploadZip(applicant, zip)).shows(w.unchanged);

    const { id } = await candidatureAt(world, imported);
    const reservations = async () =>
      (await dossierCommitments(world.ctx, id)).flatMap((one) => one.reservation ?? []);
    const confirmed = await signedAgain(home, zip, (file) => ({
      exportedAt: '2026-12-01T00:00:00.000Z',
      commitments: file.commitments.map(({ isProposed: _, ...one }) => one),
    }));
    for (const [file, expected] of [
      [confirmed, []],
      [zip, ['awaited']],
    ]) {
      world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
      await applicant.send((await uploadZip(applicant, file)).form(w.confirm));
      assert.deepEqual(await reservations(), expected);
    }
    const { path } = await applicant.send((await applicant.get(filing.path)).form(filingWords.button), {
      attests: true,
    });
    (await office.get(path)).shows(resolutionWords.awaited);
  },
);
