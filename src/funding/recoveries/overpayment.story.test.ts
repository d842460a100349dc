import assert from 'node:assert/strict';
import { anotherFile, events, fills } from '../../../test/harness/funding-steps.ts';
import { exported } from '../../../test/harness/list-steps.ts';
import { canReadPdf, pdfText } from '../../../test/harness/pdf-text.ts';
import { mailWithAttachments } from '../../../test/harness/sent-mail.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { assertIntact } from '../../../test/ledger/fresh-ledger.ts';
import { expectedWords, stateNames, stepTitles, stepWords } from '../applications/messages.ts';
import { deMinimisCount } from '../calls/ceilings.rules.ts';
import { mailSubjects } from '../core/mail.messages.ts';
import { fundingWords, totalMeanings, totalNames } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { aidStateNames, registerWords } from '../de-minimis/messages.ts';
import { rehearseCalls, Stage } from '../example/example.ts';
import { stateOf } from '../model/application-state.rules.ts';
import type { DebtStage } from '../model/debt.rules.ts';
import { awardsPath, deMinimisPath } from '../model/paths.rules.ts';
import { debtTaskWords } from '../overview/workspace.messages.ts';
import { recoveryWords, writtenIn } from './messages.ts';

const bytesOf = async (who: Visitor, path: string) => Buffer.from(await (await who.raw(path)).arrayBuffer());

onPeople(
  'an overpayment is private until it is claimed, and its repayment reduces the de minimis aid',
  async (world) => {
    const stage = new Stage(world.ctx);
    await rehearseCalls(stage);
    const file = await anotherFile(world, { until: 'paid', tranches: [15_000, 5000] });
    const id = file.split('/').at(-1) ?? '';
    const [manager, holder, anybody] = [
      await world.enter('mandate/fund-manager'),
      await world.enter('mandate/beneficiary-1'),
      world.visitor(),
    ];
    const hasTask = async (name: DebtStage) => (await manager.get('/mon-espace')).shows(debtTaskWords[name]);
    const isPrivate = async () => {
      (await anybody.get(file)).lacks(stateNames.closed);
      for (const path of [
        file,
        `/financements/appels/${events}`,
        '/financements/enveloppes/attractivite-repetition',
        `/journal?sujet=funding/application/${id}`,
        `/api/v1/awards/${id}`,
        `/api/v1/applications/${id}`,
      ]) {
        const answer = await anybody.raw(path);
        assert.equal(answer.status, 200, path);
        const told = /\b(4\s800|10\s200|17\s000|480000)\b|trop-perçu|recouvrement|followed_up|"closed"/i;
        assert.doesNotMatch(await answer.text(), told, path);
      }
    };
    const aid = async () => (await exported(manager, await manager.get(deMinimisPath)))[0] ?? {};

    await fills(manager, `${file}/parties`, {
      funderAddress: '1 place Haute, Lyon',
      funderRepresentative: 'Camille Fictive',
      funderCapacity: 'directrice',
      beneficiaryAddress: '2 rue Basse, Brest',
    });
    await fills(manager, `${file}/degagement`, { tranche: 'all', act: 'Projet réduit' });
    await fills(manager, `${deMinimisPath}/selection/declaration?selection=tout`, {});
    const declared = await aid();
    assert.match(`${declared[registerWords.aidNumber.fr]}`, /^DM-000000109-\d{4}-\d{6}$/);
    await fills(holder, `${file}/rapport`, { kind: 'final', said: 'Fini.', spent: '17 000' }, 'factures.pdf');
    await mailWithAttachments(world);
    await fills(manager, `${file}/examen`, { outcome: 'accepted', reasons: 'Vu.' });
    const [acceptance, notice] = await mailWithAttachments(world);
    assert.ok(acceptance?.subject.startsWith(mailSubjects.reportAccepted.fr));
    assert.ok(notice?.subject.startsWith(mailSubjects.recoveryNotice.fr));
    assert.match(notice?.text ?? '', /4\s800\s€.*jusqu’au.*17\s000\s€.*10\s200\s€.*15\s000\s€/s);
    assert.deepEqual(
      Buffer.from(notice?.attachments?.[0]?.content ?? []),
      await bytesOf(holder, `/en${file}/recouvrements/courrier-1.pdf`),
    );
    assert.ok((await storedRows(world, 'people.outbox_message')).every((one) => one['attachment'] === null));
    await hasTask('notified');
    (await holder.get(file)).lacks(stepTitles.report);
    await isPrivate();
    await fills(holder, `${file}/observations`, { said: 'Une facture a été oubliée.' });
    await hasTask('replied');
    await isPrivate();

    const inEnglish = await manager.get(`/en${file}/titre`);
    inEnglish.shows(writtenIn.fr);
    assert.equal(inEnglish.root.querySelector('[name=appeal]')?.text.trim(), recoveryWords.usualAppeal.fr);
    const claim = { reference: 'T-42', capacity: 'La directrice', amount: '4 200' };
    const unexplained = await fills(manager, `${file}/titre`, claim);
    assert.deepEqual(unexplained.refusals(fundingRefusals), { calculation: 'CALCULATION_UNCHANGED' });
    await fills(manager, `${file}/titre`, { ...claim, calculation: '15 000 € moins 60 % de 18 000 €.' });
    const [decision] = await mailWithAttachments(world);
    assert.deepEqual(
      Buffer.from(decision?.attachments?.[0]?.content ?? []),
      await bytesOf(holder, `/en${file}/recouvrements/decision-1-1.pdf`),
    );
    for (const mail of canReadPdf() ? [acceptance, notice, decision] : []) {
      const pdf = Buffer.from(mail?.attachments?.[0]?.content ?? []);
      assert.match(pdfText(pdf), /place Haute.*rue Basse.*Pour .*Camille Fictive, /s);
    }
    (await manager.get(`${file}/retour`)).shows(filled(stepWords.leftToRecover, { amount: 420_000n }));
    await hasTask('claimed');
    const claimed = await anybody.get(file);
    claimed.shows(filled(expectedWords.repay, { amount: 420_000n }));
    claimed.lacks(stateNames.closed, totalNames.finalAid);

    await fills(manager, `${file}/retour`, { amount: '4 200', bankReference: 'R1', act: 'Titre 42' });
    const award = await stage.application(id);
    assert.equal(stateOf(award), 'closed');
    const closed = await anybody.get(file);
    const mails = await storedRows(world, 'people.outbox_message');
    assert.equal(mails.filter((one) => /dette est soldée/.test(`${one['body']}`)).length, 1);
    assert.equal(closed.root.querySelector('main .badge[data-tone=warning]'), null);
    closed.lacks(expectedWords.repay, totalMeanings.payable);
    (await anybody.get('/financements')).shows(totalMeanings.repaid);
    const published = async (name: string) => (await anybody.get(`/financements/${name}`)).body;
    assert.match(await published('tableau.csv'), /paid_eur,repaid_eur\s.*,15000\.00,4200\.00\s/s);
    assert.match(await published('exports/scdl-subventions-repetition.csv?seuil=aucun'), /,15000\.00,/);
    const [grant] = JSON.parse(await published('exports/360giving-repetition.json')).grants;
    assert.deepEqual([grant.amountAwarded, grant.amountDisbursed], [15_000, 15_000]);
    assert.match(await published('exports/iati-repetition.xml'), />-4200\.00</);
    closed.shows(totalNames.finalAid, totalMeanings.repaid);
    (await anybody.get(`/financements/appels/${events}`)).shows(totalNames.finalAid);
    const audited = await anybody.get('/financements/rapport');
    assert.match(audited.text, /Total 15\s000\s€ 4\s200\s€/);
    audited.shows(totalMeanings.repaid);
    const [listed] = await exported(manager, await manager.get(awardsPath));
    assert.deepEqual(
      [listed?.[totalNames.repaid.fr], listed?.[totalNames.finalAid.fr]].map(Number),
      [4200, 10_800],
    );
    (await holder.get(file)).lacks(stepTitles.report);
    const subjects = (await storedRows(world, 'people.outbox_message')).map((one) => `${one['subject']}`);
    assert.ok(subjects.some((one) => one.startsWith(mailSubjects.repaid.fr)));
    (await manager.get('/mon-espace')).lacks(debtTaskWords.to_notify, debtTaskWords.claimed);
    assert.equal(deMinimisCount({ ...award, id: 'next' }, [award], stage.day(0))?.total, 1_080_000n);
    const changed = await aid();
    assert.equal(Number(changed[fundingWords.amount.fr]), 10_800);
    assert.equal(changed[fundingWords.state.fr], aidStateNames.changed.fr);
    const number = changed[registerWords.aidNumber.fr];
    assert.equal(number, declared[registerWords.aidNumber.fr]);
    const letter = await storedRow(world, 'funding.document', { application_id: id, kind: 'award_letter' });
    assert.ok(JSON.stringify(letter['content']).includes(`${number}`));

    // On other grounds, and repaid without waiting for the decision.
    await fills(manager, `${file}/recouvrement`, { amount: '800', grounds: 'Logo absent.' });
    (await anybody.get(file)).lacks(stateNames.closed, expectedWords.repay);
    await fills(manager, `${file}/retour`, { amount: '800', bankReference: 'R2', act: 'Virement reçu' });
    assert.equal(stateOf(await stage.application(id)), 'closed');
    await assertIntact(world.ctx);
  },
);
