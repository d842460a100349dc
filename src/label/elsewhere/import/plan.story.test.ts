import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { record } from '#journal/record.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import {
  enterFigure,
  signedAgain,
  uploadZip,
  withStartedDossier,
  writeAnswer,
} from '../../../../test/harness/dossier-steps.ts';
import { pictureFile } from '../../../../test/harness/rich-answer-steps.ts';
import { sampleLine, samplePlan } from '../../../../test/harness/sample-plan.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { withOtherSite } from '../../../../test/harness/two-sites.ts';
import { onEmpty } from '../../../../test/harness/world.ts';
import { findDeposit } from '../../candidature/candidatures/deposits.queries.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { filingWords } from '../../candidature/filing/messages.ts';
import { planLines } from '../../candidature/plan/lines.component.ts';
import { readPlan } from '../../candidature/plan/queries.ts';
import { storeLocalTeam } from '../../candidature/plan/team/actions.ts';
import { pictureSize } from '../../model/rich-answer.rules.ts';
import { importWords as w } from './messages.ts';
import { readPlanImport } from './plan.queries.ts';

async function storeTeam({ ctx }, id) {
  const { value: image } = await storeImage(
    ctx.files,
    Buffer.from(await (await pictureFile()).bytes()),
    pictureSize,
  );
  const director = {
    ...samplePlan.posts[0],
    name: 'Ada Fictive',
    portrait: image,
    isLeader: true,
    source: null,
  };
  const place = { ...samplePlan.place, picture: { ...image, alt: 'La halle' } };
  await record(ctx, [], async (tx) => ({
    ok: true,
    value: await storeLocalTeam(tx, id, { posts: [director], place, building: null }),
  }));
}

onEmpty(
  'a plan goes to the office in dossier.json, is filed without names, and then stays as filed',
  (national) =>
    withOtherSite(national, (home) =>
      withStartedDossier({ national, home }, async ({ lead, applicant, office, dossier }) => {
        const homeId = await storePlan(home.ctx, dossier.split('/')[2]);
        await storeTeam(home, homeId);
        await writeAnswer(lead, dossier, 'atouts', 'La mer');
        await writeAnswer(lead, dossier, 'projet', '![](block:plan-funders)');
        for (const key of ['acteurs', 'emplois'])
          await enterFigure(lead, dossier, key, { value: '84', asOf: '2026' });
        const zip = await lead.download(`${dossier}/dossier.zip`);
        const json = strFromU8(unzipSync(zip)['dossier.json']);
        assert.equal(JSON.parse(json).format, 1);
        assert.doesNotMatch(json, /Ada Fictive/);

        const preview = await uploadZip(applicant, zip);
        preview.lacks(w.leftOut, w.replaced);
        const filing = await applicant.send(preview.form(w.confirm), { territory: '22' });
        const slug = filing.path.split('/')[2];
        const { id } = await findCandidature(national.ctx, slug);
        const lines = planLines(await readPlan(home.ctx, homeId), 'fr');
        assert.deepEqual(planLines(await readPlan(national.ctx, id), 'fr'), lines);
        (await uploadZip(applicant, zip)).shows(w.unchanged);
        const funding = Array.from({ length: 101 }, (_, rank) => sampleLine(`Fonds ${rank}`));
        const ids = new Map(funding.map((line) => [line.id, crypto.randomUUID()]));
        assert.notEqual(await readPlanImport(national.ctx, id, { ...samplePlan, funding }, ids), 'left_out');

        const { path } = await applicant.send(filing.form(filingWords.button), { attests: true });
        const filed = (await office.get(path)).shows(samplePlan.ambition, '3 300 000 €', 'Reste à trouver');
        filed.shows('L’État (demandé). Montant', 'La Région. Montant');
        assert.equal(filed.text.split('Qui paie le budget').length, 3, 'in the plan, and in an answer');
        (await office.get('/instruction')).shows('Coût du projet', '3,3 M€');
        (await office.get(`/instruction/${slug}`)).shows(samplePlan.ambition);
        const picture = filed.root.querySelector('img[alt="La halle"]').getAttribute('src');
        assert.equal((await office.raw(picture)).headers.get('content-type'), 'image/jpeg');

        const revised = await signedAgain(home, zip, ({ plan }) => ({
          exportedAt: '2026-12-01T00:00:00.000Z',
          plan: { ...plan, actions: plan.actions.slice(0, -1) },
        }));
        const replacing = (await uploadZip(applicant, revised)).shows(w.replaced, 'Équipe d’animation');
        await applicant.send(replacing.form(w.confirm));
        assert.equal((await readPlan(national.ctx, id)).actions.length, 5);
        assert.deepEqual(planLines((await findDeposit(national.ctx, id, 1)).content.plan, 'fr'), lines);
        const changes = await applicant.get(`/candidatures/${slug}/depots/comparaison`);
        changes.shows('Équipe d’animation').lacks('Ouvrir le totem');
      }),
    ),
);
