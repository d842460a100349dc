import assert from 'node:assert/strict';
import { test } from 'node:test';
import { callWords } from '#funding/calls/messages.ts';
import { mailSubjects } from '#funding/core/mail.messages.ts';
import { type Instrument, instruments } from '#funding/model/call.rules.ts';
import { fills } from '../../harness/funding-steps.ts';
import { committeeVotes } from '../../harness/investment-committee.ts';
import { outbox } from '../../harness/stored.ts';
import { onPeople, type World } from '../../harness/world.ts';
import { assertWritersCovered } from '../crossed-decisions/writers.ts';
import { FormFiller } from './form-filler.ts';
import { type AmendmentReader, type Reader, readers } from './funding/audiences.ts';
import { amendmentOf, formsOf } from './funding/forms.ts';
import { otherRoutes } from './funding/other-routes.ts';
import {
  callPath,
  documentPdf,
  envelopeSlug,
  followNotice,
  openCall,
  payAdvance,
  sign,
} from './funding/steps.ts';
import { handOverFaults } from './marks.ts';
import { type Received, readPages, readPdfs } from './reading.ts';

async function mailText(world: World, subject: keyof typeof mailSubjects): Promise<string> {
  const mails = (await outbox(world)).filter((one) => one.subject.startsWith(mailSubjects[subject].fr));
  return mails.map((one) => `${one.subject}\n${one.body}`).join('\n');
}

/** From the filing to the award. Answers the application's address, and the faults. */
async function award(world: World, instrument: Instrument): Promise<[string, string[]]> {
  const forms = formsOf(instrument);
  const filler = new FormFiller(forms);
  const faults: string[] = [];
  const unread = new Set(readers);
  const compare = (reader: Reader, received: Received): void => {
    unread.delete(reader);
    if (received !== null) faults.push(...handOverFaults(forms, reader, received));
  };
  const applicant = await world.enter('mandate/beneficiary-1');
  // A file is kept by its own button, which saves the draft.
  await filler.fill(applicant, 'request', `${callPath}/demande`, { button: 'button[formaction*="/pieces"]' });
  const draft = (await applicant.get(`${callPath}/demande`)).form(callWords.apply);
  const filed = (await applicant.send(draft, { attests: true })).withStatus(200);
  const path = filed.path.split('?')[0] ?? '';
  await filler.fill(await world.enter('mandate/fund-manager'), 'terms', `${path}/proposition`);
  await committeeVotes(world, envelopeSlug, 'for', {
    convened: async () => {
      const { link, member, application } = await followNotice(world);
      compare('noticePage', await readPages(world.visitor(), [link]));
      compare('noticePdf', await readPdfs(world.visitor(), [`${link}/points/1/textes.pdf`]));
      compare('memberPage', application.content);
      compare('memberPdf', await readPdfs(member, [`${path}/demande.pdf`]));
      const files = application.root.querySelectorAll('main a[href*="/comite/"]');
      assert.equal(files.length, instrument === 'grant' ? 1 : 2);
      for (const file of files) await member.download(file.getAttribute('href') ?? '');
    },
  });
  const [manager, holder] = [
    await world.enter('mandate/fund-manager'),
    await world.enter('mandate/beneficiary-1'),
  ];
  await filler.fill(manager, 'award', `${path}/attribution`);
  compare('managerPage', await readPages(manager, [path]));
  compare('applicationPdf', await readPdfs(manager, [`${path}/demande.pdf`]));
  compare('receipt', await readPdfs(holder, [`${path}/recepisse.pdf`]));
  compare('letter', await readPdfs(holder, [await documentPdf(world, path, 'award_letter')]));
  compare('agreement', await readPdfs(holder, [await documentPdf(world, path, 'agreement')]));
  compare('awardMail', await mailText(world, 'awarded'));
  compare('publicPage', await readPages(world.visitor(), [path]));
  assert.deepEqual([...unread], []);
  return [path, [...filler.faults(), ...faults]];
}

async function amend(world: World, instrument: Instrument, path: string): Promise<string[]> {
  const forms = { amendment: amendmentOf(instrument) };
  const filler = new FormFiller(forms);
  const faults: string[] = [];
  const compare = (reader: AmendmentReader, received: Received): void => {
    if (received !== null) faults.push(...handOverFaults(forms, reader, received));
  };
  await filler.fill(await world.enter('mandate/fund-manager'), 'amendment', `${path}/avenant`);
  await committeeVotes(world, envelopeSlug, 'for', {
    convened: async () => {
      const { link, application } = await followNotice(world);
      compare('amendmentNotice', await readPages(world.visitor(), [link]));
      compare('amendmentMember', application.content);
    },
  });
  const manager = await world.enter('mandate/fund-manager');
  (await fills(manager, `${path}/approbation-avenant`, { act: 'Décision 2' }, 'avenant.pdf')).withStatus(200);
  const holder = await world.enter('mandate/beneficiary-1');
  compare('amendmentPdf', await readPdfs(holder, [await documentPdf(world, path, 'amendment')]));
  compare('amendedPublicPage', await readPages(world.visitor(), [path]));
  return [...filler.faults(), ...faults];
}

for (const instrument of instruments)
  onPeople(
    `${instrument}: each value filed or decided reaches those who need it, and no other reader`,
    async (world) => {
      await openCall(world);
      const [path, faults] = await award(world, instrument);
      await sign(world, path);
      if (instrument !== 'guarantee') {
        await payAdvance(world, 'VIR-Mouette');
        const mail = (await mailText(world, 'paid')).replace(/\s/g, ' ');
        for (const value of [
          'Cap Albatros',
          'Décision Roseau',
          'Lancement Pinson',
          '101 500',
          '1er décembre 2026',
          'VIR-Mouette',
        ])
          if (!mail.includes(value)) faults.push(`the payment’s mail lacks ${value}`);
      }
      faults.push(...(await amend(world, instrument, path)));
      assert.ok(faults.length === 0, faults.sort().join('\n'));
    },
  );

test('each form of a funding application is marked, or has a reason not to be', () => {
  const routes = [...Object.values(formsOf('loan')), amendmentOf('loan')].map(({ route }) => `POST ${route}`);
  assertWritersCovered(/^POST \/financements\/dossiers\//, { marked: { routes } }, otherRoutes);
});
