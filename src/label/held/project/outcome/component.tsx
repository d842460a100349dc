import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { exactValue, type Value, valueText } from '#kit/blocks/value.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { PropertyList } from '#kit/ui/record/properties.tsx';
import { candidatureConflicts } from '../../../candidature/candidatures/membership.queries.ts';
import { OfficeLink } from '../../../candidature/candidatures/navigation.component.tsx';
import type { Candidature } from '../../../candidature/candidatures/queries.ts';
import { labelledSince } from '../../../candidature/plan/labelled.queries.ts';
import { isMember } from '../../../model/label-on.rules.ts';
import type { OutcomeRow, PlanOutcome } from '../../../model/plan-outcome.rules.ts';
import { labelsOn } from '../../network/labels.queries.ts';
import { actionStateNames, newsWords } from '../messages.ts';
import { outcomeWords } from './messages.ts';
import { followedPlanId, labelOutcomes, lastPlanId, readOutcome } from './queries.ts';

function pairText(actual: Value, planned: Value, lang: Lang): string {
  return `${valueText(actual, lang)} / ${valueText(planned, lang)}`;
}

/** What both the office's list and a plan's own section give, with their headings. */
function headlines(lang: Lang): { head: string; cell: (outcome: PlanOutcome) => VNode | string }[] {
  const w = inLang(outcomeWords, lang);
  const money = (head: string, actual: 'spent' | 'received', planned: 'planned' | 'due') => ({
    head,
    cell: ({ year, ofYear, whole }: PlanOutcome) => (
      <>
        <div>{`${pairText(ofYear[actual], ofYear[planned], lang)} (${year})`}</div>{' '}
        <small>{`${pairText(whole[actual], whole[planned], lang)} (${w.whole})`}</small>
      </>
    ),
  });
  return [
    { head: w.onCourse, cell: ({ counts }) => `${counts.onCourse} / ${counts.actions}` },
    ...(['late', 'silent', 'dropped'] as const).map((state) => ({
      head: actionStateNames[state][lang],
      cell: ({ counts }: PlanOutcome) => String(counts[state]),
    })),
    money(w.spent, 'spent', 'planned'),
    money(w.received, 'received', 'due'),
  ];
}

export function OutcomeSection(props: { lang: Lang; title: string; outcome: PlanOutcome }): VNode {
  const { lang, title, outcome } = props;
  const { day, site, rows, whole, targets } = outcome;
  const w = inLang(outcomeWords, lang);
  const results = (row: OutcomeRow): VNode[] =>
    row.targets.map(({ wording, value, result }) => (
      <div key={wording}>
        {pairText(exactValue(result, 'number'), exactValue(value, 'number'), lang)} {wording}
      </div>
    ));
  return (
    <section class="stack">
      <h2 id="avancement">{title}</h2>
      <PropertyList
        properties={headlines(lang).map(({ head, cell }) => ({ term: head, value: cell(outcome) }))}
      />
      <DataTable<OutcomeRow>
        caption={title}
        hideCaption
        rows={rows}
        total={{ title: w.whole, state: null, whole, targets }}
        columns={[
          { head: w.action, cell: (row) => row.title },
          { head: newsWords.state[lang], cell: ({ state }) => state && actionStateNames[state][lang] },
          { head: w.spent, num: true, cell: (row) => pairText(row.whole.spent, row.whole.planned, lang) },
          { head: w.results, text: true, cell: results },
        ]}
      />
      <small>{`${w.note(formatPartialDate(day, lang))} ${site ? w.site(site) : ''}`}</small>
    </section>
  );
}

/** For the team and the office: the outcome of the plan that a renewal request follows on from. */
export async function lastPlanSection({ ctx, lang }: Visit, candidature: Candidature): Promise<VNode | null> {
  const id = (await labelledSince(ctx, candidature)) === null ? await lastPlanId(ctx, candidature) : null;
  const outcome = id && (await readOutcome(ctx, id, civilDay(ctx.now())));
  return outcome ? (
    <OutcomeSection lang={lang} title={outcomeWords.lastPlan[lang]} outcome={outcome} />
  ) : null;
}

/** For the office: where a label's plan stands today. */
export async function progressSection(visit: Visit, candidature: Candidature): Promise<VNode | null> {
  const { ctx, lang } = visit;
  if ((await labelledSince(ctx, candidature)) === null) return lastPlanSection(visit, candidature);
  const today = civilDay(ctx.now());
  const outcome = await readOutcome(ctx, await followedPlanId(ctx, candidature.id, today), today);
  return outcome && <OutcomeSection lang={lang} title={outcomeWords.title[lang]} outcome={outcome} />;
}

/** For the office: every label in force, those with the most late or silent actions first. Null while none is known. */
export async function everyOutcome(visit: Visit): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(outcomeWords, lang);
  const today = civilDay(ctx.now());
  const labels = (await labelsOn(ctx, today)).filter((one) => !one.renewal && isMember(one.standing));
  const outcomes = await labelOutcomes(
    ctx,
    labels.map((one) => one.slug),
    today,
    'private',
  );
  if (outcomes.size === 0) return null;
  const conflicts = await candidatureConflicts(ctx, viewer);
  const behind = ({ counts }: PlanOutcome): number => counts.late + counts.silent;
  const rows = labels
    .flatMap(({ slug, title }) => {
      const outcome = outcomes.get(slug);
      return outcome ? { ...outcome, slug, title } : [];
    })
    .toSorted((a, b) => behind(b) - behind(a));
  const unknown = labels.filter(({ slug }) => !outcomes.has(slug)).map(({ title }) => title[lang]);
  const name = ({ slug, title }: (typeof rows)[number]): VNode => (
    <OfficeLink
      visit={visit}
      path={`/instruction/${slug}#avancement`}
      title={title}
      conflict={conflicts.get(slug)}
    />
  );
  return (
    <section class="stack">
      <h2 id="projets">{w.all}</h2>
      <DataTable
        caption={w.all}
        hideCaption
        rows={rows}
        columns={[
          { head: w.territory, cell: name },
          ...headlines(lang).map((one) => ({ ...one, num: true })),
        ]}
      />
      <small>{w.note(formatPartialDate(today, lang))}</small>
      {unknown.length > 0 && <p class="muted">{`${w.unknown} ${unknown.join(' · ')}`}</p>}
    </section>
  );
}
