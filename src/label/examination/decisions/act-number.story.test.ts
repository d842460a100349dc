import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { handOn } from '../../../../test/harness/decision-steps.ts';
import { addCandidature, addTerritory, sqlOn } from '../../../../test/harness/other-file.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { story } from '../../../../test/harness/world.ts';
import { actWords } from './document.component.ts';
import { decisionWords } from './messages.ts';

story(
  'acts signed together get consecutive numbers, after those that were signed without one',
  async (world) => {
    const slugs = ['lille', 'douai', 'arras'];
    for (const slug of slugs) {
      await addTerritory(world, slug);
      await addCandidature(world, { slug, territory: slug, state: 'advised' });
      await handOn(world, 'labelled', {}, `/decisions/${slug}`);
    }
    await sqlOn(
      world,
      `insert into label.decision_act select decision_id, version, null, 'Ministre', 'Minister', '2027-01-20', at, person_id, mandate_id
       from label.decision_text join label.decision on id = decision_id where candidature_id = $1`,
      [exampleId('candidature/lille')],
    );
    await sqlOn(
      world,
      `update label.decision set state = 'taken' where id in (select decision_id from label.decision_act)`,
    );

    const authority = await world.enter('mandate/deciding-authority');
    const forms = [];
    for (const slug of slugs.slice(1))
      forms.push((await authority.get(`/decisions/${slug}`)).form(decisionWords.decide));
    const signed = await Promise.all(forms.map((form) => authority.send(form)));
    assert.deepEqual(
      signed.map((one) => one.status),
      [200, 200],
    );
    const acts = await sqlOn(
      world,
      `select slug, act.number from label.decision_act as act join label.decision on decision.id = decision_id
     join label.candidature on candidature.id = candidature_id order by act.number nulls first`,
    );
    assert.deepEqual(
      acts.map((one) => one.number),
      [null, 2, 3],
    );
    for (const { slug, number } of acts)
      (await authority.get(`/decisions/${slug}`)).find('heading', decisionWords.taken.fr(number ?? 1));
    const last = acts[2].slug;
    const lead = await world.enter(`mandate/${last}-lead`);
    (await lead.get(`/candidatures/${last}/decision`)).find('heading', decisionWords.taken.fr(3));
    const pdf = await lead.raw(`/candidatures/${last}/decisions/1/acte.pdf`);
    assert.ok(
      pdfText(new Uint8Array(await pdf.arrayBuffer())).includes(actWords.title.fr(3).replace(/\s/g, ' ')),
    );
  },
);
