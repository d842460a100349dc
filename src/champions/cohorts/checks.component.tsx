import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { completionAddress } from '#register/public.ts';
import type { Owner } from '../core/cohort.rules.ts';
import { checkWords } from './checks.messages.ts';
import { readChecks } from './checks.queries.ts';
import type { Check } from './checks.rules.ts';
import { cohortWords } from './messages.ts';

export interface CheckedCompany {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  /** Why it is selected. */
  reason?(): string;
  /** Shown before its other checks. */
  readonly warning?: string | undefined;
}

interface Line {
  readonly text: string;
  readonly path: string;
  readonly fix: string;
}

function lineOf(check: Check, slug: string, back: string, lang: Lang): Line {
  const w = inLang(checkWords, lang);
  switch (check.kind) {
    case 'duplicate':
      return {
        text: w.duplicate(check.name),
        path: `/acteurs/doublons/${slug}/${check.slug}`,
        fix: w.compare,
      };
    case 'elsewhere':
      return {
        text: w.elsewhere(check.name),
        path: `/acteurs/${slug}/valeurs/${check.field}`,
        fix: w.seeSources,
      };
    case 'saidEnded':
      return { text: w.saidEnded, path: `/acteurs/${slug}/modifier`, fix: w.editClosing };
    case 'notLocal':
      return { text: w.notLocal, path: `/acteurs/${slug}/modifier`, fix: w.editTown };
    case 'oldFigure':
      return {
        text: w[check.type](check.year),
        path: `/acteurs/${slug}/faits/nouveau?type=${check.type}`,
        fix: w.addFigure,
      };
    default:
      return { text: w[check.kind], path: completionAddress([slug], back), fix: w.complete };
  }
}

/** For the owner: what to check on each company. A territory's team also gets the links that fix it. */
export async function checkTable(
  visit: Visit,
  owner: Owner,
  companies: readonly CheckedCompany[],
  caption: string,
): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(checkWords, lang);
  const { rows, links } = paged(visit, companies, { label: caption, size: 50 });
  const checks = await readChecks(
    ctx,
    owner,
    rows.map((one) => one.id),
    lang,
  );
  const mayFix = owner.kind === 'territory';
  const linesOf = ({ id, slug }: CheckedCompany): Line[] =>
    (checks.get(id) ?? []).map((check) => lineOf(check, slug, visit.path, lang));
  const hasOldHeadcount = ({ id }: CheckedCompany): boolean =>
    (checks.get(id) ?? []).some((check) => check.kind === 'oldFigure' && check.type === 'headcount');
  const incomplete = rows
    .filter((one) => hasOldHeadcount(one) || linesOf(one).some(({ fix }) => fix === w.complete))
    .map((one) => one.slug);
  const cell = (company: CheckedCompany): VNode | string => {
    const byFix = [...Map.groupBy(linesOf(company), (line) => line.path)];
    if (byFix.length === 0) return company.warning ?? w.ready;
    const fixes = byFix.map(([path, lines]) => (
      <p key={path}>
        {lines.map((line) => line.text).join(' ')}{' '}
        {mayFix && (
          <a href={visit.href(path)}>
            {lines[0]?.fix}
            <span class="visually-hidden">, {company.name}</span>
          </a>
        )}
      </p>
    ));
    return (
      <>
        {company.warning && <p>{company.warning}</p>}
        {fixes}
      </>
    );
  };
  return (
    <>
      <DataTable<CheckedCompany>
        caption={caption}
        rows={rows}
        columns={[
          { head: cohortWords.company[lang], cell: (one) => <bdi>{one.name}</bdi> },
          rows.some((one) => one.reason) && {
            head: cohortWords.reason[lang],
            text: true,
            cell: (one) => one.reason?.(),
          },
          { head: w.toCheck, text: true, cell },
        ]}
      />
      {links}
      {mayFix && incomplete.length > 1 && (
        <p>
          <a
            class="button"
            data-kind="secondary"
            href={visit.href(completionAddress(incomplete, visit.path))}
          >
            {w.completeAll}
          </a>
        </p>
      )}
    </>
  );
}
