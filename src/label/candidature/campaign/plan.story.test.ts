import assert from 'node:assert/strict';
import { findScope } from '#people/public.ts';
import { readCards } from '#site/news-mail/cards.component.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { canReadPdf, pdfText } from '../../../../test/harness/pdf-text.ts';
import { samplePlan } from '../../../../test/harness/sample-plan.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { previewAnnouncement, startExternal, uploadLetter } from '../../../../test/harness/support-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { campaignWords as w } from './messages.ts';
import { openAnnouncements } from './queries.ts';

onPeople(
  'the plan is private until its page is published, which copies it without those only asked',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const dossier = await startExternal(lead);
    const slug = dossier.split('/')[2];
    const id = await storePlan(world.ctx, slug);
    await sqlOn(world, `update label.candidature set standing = 'real' where id = $1`, [id]);
    const { organisationId, call } = await findCandidature(world.ctx, slug);
    const ctx = { ...world.ctx, territory: await findScope(world.ctx, 'territory', organisationId) };
    const links = [`http://localhost:3000${dossier}`];
    const visitor = world.visitor();
    const preview = await previewAnnouncement(lead, dossier);
    (await visitor.get('/')).lacks(samplePlan.ambition);
    assert.deepEqual(await readCards(ctx, links), []);

    await lead.send(preview.form(w.publish));
    const funding = samplePlan.funding.map((line) => ({ ...line, isNamedInPublic: false }));
    await storePlan(world.ctx, slug, { ...samplePlan, ambition: 'Une autre ambition.', funding });
    (await visitor.get(dossier))
      .shows(samplePlan.ambition, 'Ouvrir le totem', 'La Région', 'Autres financeurs', '3,3 M€')
      .lacks('L’État', 'Halle des Cimes (', 'Une autre ambition.');
    (await visitor.get('/')).shows(samplePlan.ambition, 'Ouvrir le totem').lacks('à trouver');
    const homeIn = async (state: string) => {
      await sqlOn(world, 'update label.candidature set state = $2 where id = $1', [id, state]);
      return (await openAnnouncements(ctx, organisationId)).length;
    };
    assert.deepEqual([await homeIn('filed'), await homeIn('refused'), await homeIn('draft')], [1, 0, 1]);
    const [card] = await readCards(ctx, links);
    assert.match(card.summary.fr, /laboratoires.*Ouvrir le totem.*300\sk€/);

    const { sums } = await (await apiAs(world, 'territory-lead')).done('GET', `/plans/${id}`);
    assert.partialDeepStrictEqual(sums, {
      costs: { cents: 330_000_000, precision: 'exact' },
      gap: { cents: 12_000_000 },
      secured: { cents: 150_000_000 },
    });

    const pledge = { promise: 'cash', promise_wording: 'Financer le projet', promise_amount: '800 000' };
    (await visitor.get(dossier)).shows('Entreprises partenaires');
    await uploadLetter(lead, dossier, 'Entreprises partenaires', { ...pledge, listed: false });
    (await visitor.get(dossier)).shows('La Région').lacks('Entreprises partenaires');

    const [{ key }] = call.content.criteria[0].questions;
    await writeAnswer(lead, dossier, key, 'Nos moyens.\n\n![](block:plan-budget)');
    (await lead.get(`${dossier}/dossier/questions/${key}`)).withStatus(200);
    const pdf = await lead.download(`${dossier}/dossier.pdf`);
    if (!canReadPdf()) return;
    const text = pdfText(pdf).replace(/\s+/g, ' ');
    assert.match(text, /Une autre ambition\..*Ce que nous ferons.*Qui paie.*Nos moyens\..*3 ?300 ?000 ?€/);
    assert.equal(text.split('45 % du budget est promis ou voté').length, 2);
    assert.match(text, /Financer le projet L’État \(demandé\) 500/);
    assert.match(text, /45 contrats signés \(échéance : 2029\)/);
  },
);
