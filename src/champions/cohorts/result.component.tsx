// What a cohort's owner sees of it, beyond its public page.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { requireRoom } from '#kit/base/memory-room.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Cohort, memberName } from '../core/cohort.rules.ts';
import { ruleSetPath } from '../core/paths.rules.ts';
import { verdictCounts } from '../selection/messages.ts';
import { resultTables, type ShownCompany } from '../selection/result.component.tsx';
import { bytesPerDecision } from '../selection/run.rules.ts';
import { ChangesSection } from './members.component.tsx';
import { cohortWords } from './messages.ts';
import { cohortChanges, membersOf } from './queries.ts';
import { examinedCompanies, frozenRun } from './snapshot.queries.ts';

export function PublishedBadge({ lang, cohort }: { lang: Lang; cohort: Cohort }): VNode {
  return (
    <span class="badge" data-tone="success">
      {`${cohortWords.publishedOn[lang]} ${formatDay(cohort.publishedAt, lang)}`}
    </span>
  );
}

export function CohortState({ lang, cohort }: { lang: Lang; cohort: Cohort }): VNode {
  const w = inLang(cohortWords, lang);
  return (
    <p class="row selection-state">
      <PublishedBadge lang={lang} cohort={cohort} />{' '}
      <span>
        {verdictCounts.in[lang]} <strong>{formatNumber(cohort.selected, lang)}</strong>
      </span>{' '}
      <span class="muted">{w.asOf + w.colon + formatPartialDate(cohort.asOf, lang)}</span>
    </p>
  );
}

/** The ranking as it was frozen. Call it only for the cohort's owner. */
export async function cohortResult(visit: Visit, cohort: Cohort): Promise<VNode> {
  const { ctx, lang } = visit;
  const run = await frozenRun(ctx, cohort);
  requireRoom(run.decisions.length, bytesPerDecision);
  return (
    <>
      {await resultTables(visit, cohort.owner, run, (ids) => shownCompanies(visit, cohort, ids))}
      {run.criteria.tracks.length > 0 && <p class="muted">{cohortWords.frozenNote[lang]}</p>}
      <ChangesSection visit={visit} changes={await cohortChanges(ctx, cohort)} />
    </>
  );
}

/** Of a company that is no longer public, the programme office reads only what the public page says: a member's name. */
async function shownCompanies(
  { ctx, lang }: Visit,
  cohort: Cohort,
  ids: readonly string[],
): Promise<Map<string, ShownCompany>> {
  const members = new Map((await membersOf(ctx, cohort)).map((one) => [one.actorId, one]));
  const shown = new Map<string, ShownCompany>();
  for (const { id, actorId, slug, name, isArchived, isTeamOnly } of await examinedCompanies(ctx, ids)) {
    const member = members.get(actorId);
    const evaluation = `${ruleSetPath({ id: cohort.ruleSetId })}/entreprises/${slug}?promotion=${cohort.slug}`;
    if (!isArchived && !isTeamOnly) shown.set(id, { name, path: evaluation });
    else if (cohort.owner.kind === 'territory') shown.set(id, { name, path: null });
    else if (member) shown.set(id, { name: memberName(member, lang), path: null, isHidden: true });
  }
  return shown;
}
