// Rewords the pages' texts in memory, to show that no list's export follows them.

import { routes } from '#app/routes.ts';
import { mark, whileReworded } from '../../harness/reworded.ts';
import { type Address, csvRows, type Instance } from '../instance.ts';

/** The files from which lists take their labels. */
function wordings(): Promise<object[]> {
  return Promise.all([
    import('#champions/core/messages.ts'),
    import('#champions/selection/messages.ts'),
    import('#champions/selection/missing-facts.messages.ts'),
    import('#council/members/messages.ts'),
    import('#council/members/substitutes.messages.ts'),
    import('#events/core/fields.rules.ts'),
    import('#events/core/messages.ts'),
    import('#events/editing/messages.ts'),
    import('#events/registrations/messages.ts'),
    import('#funding/applications/costs.messages.ts'),
    import('#funding/applications/messages.ts'),
    import('#funding/calls/messages.ts'),
    import('#funding/core/messages.ts'),
    import('#funding/de-minimis/messages.ts'),
    import('#funding/payments/messages.ts'),
    import('#intake/completeness/messages.ts'),
    import('#intake/desk/messages.ts'),
    import('#jury/panels/messages.ts'),
    import('#jury/ranking/messages.ts'),
    import('#kit/context/viewer.ts'),
    import('#label/candidature/candidatures/progress.messages.ts'),
    import('#label/core/messages.ts'),
    import('#label/core/office.messages.ts'),
    import('#label/examination/scoring/results.messages.ts'),
    import('#label/examination/scoring/review.messages.ts'),
    import('#outreach/applications/messages.ts'),
    import('#outreach/calls/messages.ts'),
    import('#outreach/review/messages.ts'),
    import('#people/mandates/messages.ts'),
    import('#people/webhooks/messages.ts'),
    import('#register/actors/actors/fields.messages.ts'),
    import('#register/community/contacts/fields.rules.ts'),
    import('#register/community/contacts/messages.ts'),
    import('#register/actors/core/vocabulary.rules.ts'),
    import('#register/imports/discovery/messages.ts'),
    import('#register/actors/actors/editing.messages.ts'),
    import('#register/directory/inbox/messages.ts'),
    import('#register/for-companies/introductions/messages.ts'),
    import('#register/for-companies/introductions/request.messages.ts'),
    import('#register/for-companies/introductions/team.messages.ts'),
    import('#register/community/memberships/fields.rules.ts'),
    import('#register/community/memberships/messages.ts'),
    import('#register/actors/model/shipped-fields.rules.ts'),
    import('#register/for-companies/submissions/messages.ts'),
    import('#register/for-companies/survey/messages.ts'),
    import('#register/team-table/table/messages.ts'),
  ]);
}

/** Columns whose cells are sentences written for the reader, by file and French heading. */
const sentences: Readonly<Record<string, readonly string[]>> = {
  dossiers: ['Prochaine étape'],
  'a-traiter': ['Objet', 'Proposé par'],
  aides: ['Prochaine étape'],
};

/** The columns of these lists' files that change with the pages' wording. */
export async function rewordedExports(instance: Instance, exports: readonly Address[]): Promise<string[]> {
  const lists = routes
    .filter((route) => 'listPath' in route)
    .map(({ path }) => new RegExp(`^${path.replace(/:\w+/g, '[^/]+').replace('.xlsx', '\\.csv')}(\\?|$)`));
  const breaks: string[] = [];
  await whileReworded(await wordings(), async () => {
    for (const one of exports.filter(({ path }) => lists.some((list) => list.test(path)))) {
      const [headings = [], ...rows] = csvRows(await (await instance.get(one)).text());
      const free = sentences[/([\w-]+)\.csv/.exec(one.path)?.[1] ?? ''] ?? [];
      const changed = headings.filter(
        (heading, rank) =>
          heading.includes(mark) ||
          (!free.includes(heading) && rows.some((row) => row[rank]?.includes(mark))),
      );
      if (changed.length > 0) breaks.push(`${one.path} needs export names for: ${changed.join(' | ')}`);
    }
  });
  return breaks;
}
