import assert from 'node:assert/strict';
import { startWords } from '#champions/starts/messages.ts';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { proposedFindings } from '#register/observatory/findings/proposals.queries.ts';
import { findingsPath, sentenceOf } from '#register/public.ts';
import { findingCard } from '../../../../test/harness/finding-steps.ts';
import { leadInGrenoble } from '../../../../test/harness/list-versions.ts';
import { importPublicList, nationalCompanies } from '../../../../test/harness/national-list.ts';
import { startExternal } from '../../../../test/harness/support-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { readOverview } from '../dossier/embeds/overview.queries.ts';

/** Of the twenty local companies, twelve are in robotics and two are too old to be startups. */
const list = [
  'Nom;Ville;Secteur;Création;Total levé',
  ...nationalCompanies(20).map((one, at) =>
    [...one, at < 12 ? 'robotics' : 'health', at < 2 ? 1990 : 2015, `€${Math.max(1, 20 - at)}m`].join(';'),
  ),
].join('\n');

onPeople(
  'a first page gives one number of companies, and a kept finding says that it changed',
  async (world) => {
    const lead = await leadInGrenoble(world);
    await importPublicList(lead, list, {}, { kind: 'startup' });
    const slug = (await startExternal(lead)).split('/').at(-1) ?? '';
    const dossier = (await findCandidature(world.ctx, slug)) ?? assert.fail();
    const counts = async (): Promise<string[]> =>
      (await readOverview(world.ctx, dossier)).flatMap(({ fr }) =>
        fr.items.flatMap((one) => (one.counts === 'companies' || one.counts === 'startups' ? one.text : [])),
      );
    const proposed = async (pattern: RegExp): Promise<string> =>
      (await proposedFindings(world.ctx))
        .map((one) => sentenceOf(one, 'fr'))
        .find((one) => pattern.test(one)) ?? assert.fail(String(pattern));
    const keep = async (pattern: RegExp): Promise<SeenPage> =>
      lead.send(findingCard(await lead.get(findingsPath), await proposed(pattern)).form(findingWords.keep));
    assert.ok((await counts()).includes('18'));
    await keep(/^Robotique/);
    assert.ok(!(await counts()).includes('18'));

    const kept = await keep(/les mieux financées/);
    const changed = await lead.send(kept.lacks(findingWords.seen).form(startWords.accept));
    const sentence = (await proposed(/^5 champions/)).replace(/\s/g, ' ');
    const card = findingCard(changed, sentence).shows('Les 10 entreprises les mieux financées');
    (await lead.send(card.form(`${findingWords.seen.fr}, ${sentence}`))).lacks(findingWords.seen);
  },
);
