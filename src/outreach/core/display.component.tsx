import type { ComponentChildren } from 'preact';
import { type Cohort, cohortPath } from '#champions/public.ts';
import { fundingCrumb } from '#funding/parts.tsx';
import { type Award, applicationPath, lastResult, type MeasureName, measures } from '#funding/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import { type Actor, placeText, sectorsOf } from '#register/public.ts';
import { abroadPath, ownMissionsPath } from './access.rules.ts';
import { words } from './messages.ts';
import type { Count, MissionMeasure, MissionPlan } from './model.rules.ts';
import { missionMeasures, outcomeOf, resultSaid, totalsOfAll } from './outcome.rules.ts';

export function crumbsOf(lang: Lang, ...more: Crumb[]): Crumb[] {
  return [fundingCrumb(lang), { path: abroadPath, label: words.abroad[lang] }, ...more];
}

/** The way back from a mission: to its territory's list, or to the programme's page. */
export function missionCrumbs(lang: Lang, { owner }: Pick<MissionPlan, 'owner'>, ...more: Crumb[]): Crumb[] {
  if (!owner) return [{ path: abroadPath, label: words.abroad[lang] }, ...more];
  return [{ path: scopedPath('territory', owner, ownMissionsPath), label: words.ownMissions[lang] }, ...more];
}

export function cited(source: Count['source'], lang: Lang) {
  if (source === 'ledger') return words.ledger[lang];
  return source.url ? <a href={source.url}>{source.name}</a> : source.name;
}

export function sectorAndTown(actor: Actor, lang: Lang): string {
  return [sectorsOf(actor)[0]?.name[lang], placeText(actor, lang)].filter(Boolean).join(' · ');
}

/** A cell with a second, quieter line. */
export function noted(main: ComponentChildren, note: string | null) {
  return (
    <>
      {main} {note && <small class="cell-note">{note}</small>}
    </>
  );
}

export function cohortLinks(visit: Visit, cohorts: readonly Cohort[] = []): ComponentChildren {
  if (cohorts.length === 0) return '—';
  return cohorts.map((one, rank) => (
    <span key={one.slug}>
      {rank > 0 && ', '}
      <a href={visit.href(cohortPath(one))}>{one.title[visit.lang]}</a>
    </span>
  ));
}

export function defined(name: MissionMeasure, lang: Lang) {
  return noted(missionMeasures[name].name[lang], missionMeasures[name].definition[lang]);
}

interface Props {
  readonly visit: Visit;
  /** Of one set of books. */
  readonly awards: readonly Award[];
  readonly names: readonly MeasureName[];
  /** What their missions have published, which stands in for a result that no accepted report gives. */
  readonly missions?: readonly { awardId: string | null; results: Partial<Record<MissionMeasure, number>> }[];
}

/** Each award once, its euros beside its results. The row null is the total. */
export function AwardTable({ visit, awards, names, missions = [] }: Props) {
  const { lang } = visit;
  const w = inLang(words, lang);
  const title = (one: Award) =>
    noted(<a href={visit.href(applicationPath(one.id))}>{one.title}</a>, one.beneficiary);
  const euros = (['committed', 'paid'] as const).map((name) => ({
    head: w[name],
    num: true,
    cell: (one: Award | null) => formatAmount(totalsOfAll(one ? [one] : awards)[name], lang),
  }));
  const results = names.map((name) => ({
    head: measures[name].name[lang],
    num: true,
    cell: (one: Award | null) => {
      const last = one && lastResult(one, name);
      if (!one) return '—';
      if (last) return noted(resultSaid(name, last.value, lang), formatPartialDate(last.day, lang));
      const known = missions.flatMap(({ awardId, results }) =>
        awardId === one.id ? (results[name] ?? []) : [],
      );
      if (known.length === 0) return w.unknown;
      return noted(
        resultSaid(
          name,
          known.reduce((sum, value) => sum + value),
          lang,
        ),
        w.fromMissions,
      );
    },
  }));
  return (
    <DataTable<Award | null>
      caption={w.awards}
      note={worded(words.awardsNote, { day: actionContextOf(visit).today }, lang)}
      empty={w.noAward}
      rows={awards}
      {...(awards.length > 1 && { total: null })}
      columns={[{ head: w.project, cell: (one) => (one ? title(one) : w.total) }, ...euros, ...results]}
    />
  );
}

export function CostTable({ visit: { lang }, awards, names }: Props) {
  const w = inLang(words, lang);
  const costSaid = ({ name, value, cost }: ReturnType<typeof outcomeOf>) => {
    if (cost === null) return value === null ? w.unknown : w.noCost;
    return noted(formatAmount(cost, lang), measures[name].unit ? null : w.perThousand);
  };
  return (
    <DataTable
      caption={w.costs}
      note={w.costsNote}
      rows={awards.length > 0 ? names.map((name) => outcomeOf(awards, name)) : []}
      columns={[
        { head: w.result, cell: (one) => defined(one.name, lang) },
        { head: w.known, num: true, cell: (one) => `${one.known} / ${awards.length}` },
        { head: w.obtained, num: true, cell: (one) => resultSaid(one.name, one.value, lang) },
        {
          head: w.paidToThem,
          num: true,
          cell: (one) => (one.paid === null ? '—' : formatAmount(one.paid, lang)),
        },
        { head: w.cost, num: true, cell: costSaid },
      ]}
    />
  );
}
