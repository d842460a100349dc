import type { ZipEntry } from '#kit/files/zip-stream.ts';
import { spreadsheetText, toCsv } from '#kit/formats/csv.ts';
import { jsonText } from '#kit/http/answers.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Visit } from '#kit/http/visit.ts';
import { cohortsCsv, cohortsJson } from '../cohorts/export.rules.ts';
import { cohortsOfOwner, membersForOwner, withSirens } from '../cohorts/queries.ts';
import type { Cohort, Owner } from '../core/cohort.rules.ts';
import { listGoals } from '../goals/queries.ts';
import { withFieldLabels } from '../rule-sets/field-criteria.rules.ts';
import { listRuleSets, rulesOfCohort, testableFields } from '../rule-sets/queries.ts';
import {
  assessmentColumns,
  assessmentRows,
  handDecisionColumns,
  handDecisionRows,
} from './download.queries.ts';

function file(name: string, content: ZipEntry['content']): ZipEntry {
  return { path: ['champions', name], content };
}

/** The territory's own rule sets, assessments, goals and cohorts. The programme's are not its data. */
export async function* championFiles(visit: Visit): AsyncGenerator<ZipEntry> {
  const { ctx } = visit;
  if (!ctx.territory) return;
  const owner: Owner = { ...ctx.territory, kind: 'territory', name: '' };
  const goals = await listGoals(ctx, owner.id);
  if (goals.length > 0) yield file('objectifs.json', jsonText(goals));
  const ruleSets = await listRuleSets(ctx, owner);
  if (ruleSets.length === 0) return;
  const fields = await testableFields(ctx, owner);
  const rules = ruleSets.map(({ id, version, content }) => ({
    id,
    version,
    ...withFieldLabels(content, fields),
  }));
  yield file('regles.json', jsonText(rules));
  yield file(
    'appreciations.csv',
    spreadsheetText(toCsv(assessmentColumns, await assessmentRows(ctx, owner))),
  );
  const byHand = await handDecisionRows(ctx, owner);
  if (byHand.length > 0) yield file('decisions.csv', spreadsheetText(toCsv(handDecisionColumns, byHand)));
  const inForce: Cohort[] = [];
  for (const cohort of await cohortsOfOwner(ctx, owner)) {
    const whole = { ...cohort, members: await membersForOwner(ctx, cohort) };
    if (cohort.withdrawn === null) inForce.push(cohort);
    const record = {
      ...cohortsJson([whole], visit.site.publicUrl).cohorts[0],
      withdrawn: cohort.withdrawn,
      ruleSetId: cohort.ruleSetId,
      rules: withFieldLabels(await rulesOfCohort(ctx, cohort), fields),
    };
    yield file(`promotion-${cohort.slug}.json`, jsonText(record));
  }
  yield file('promotions.csv', streamOf(cohortsCsv(withSirens(ctx, inForce, membersForOwner))));
}
