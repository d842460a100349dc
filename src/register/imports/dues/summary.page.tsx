// The memberships on the page of an import of organisations.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { PreviewRows } from '#kit/imports/preview-rows.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { yearPath } from '#register/community/memberships/list.page.tsx';
import { changedYears } from '#register/community/memberships/queries.ts';
import { readStoredRows } from '../batches/stored-rows.actions.ts';
import { planOfImport } from '../plan.queries.ts';
import { type ImportNow, recordedMemberships } from '../queries.ts';
import { type DuesPlan, duesOfDraft, hasDues } from './actions.ts';
import { duesRefusals, duesWords } from './messages.ts';

export type DuesPreview = DuesPlan & { readonly isOpen: boolean };

/** Null unless it is a draft with dues. The plan is not stored, since a payment's reference may name a person. */
export async function previewDues({ ctx, lang }: Visit, one: ImportNow): Promise<DuesPreview | null> {
  if (one.state !== 'draft' || one.judged === null || !hasDues(one)) return null;
  const stored = await readStoredRows(ctx.db, one.id);
  const { rows } = await planOfImport(ctx, one, one.judged, stored, { advance: () => undefined });
  return duesOfDraft(ctx, one, rows, lang);
}

/** What a draft would record, or what an applied import recorded. */
export async function duesSection(
  visit: Visit,
  one: ImportNow,
  plan: DuesPreview | null,
): Promise<VNode | null> {
  if (!hasDues(one) || (!plan && one.state !== 'applied')) return null;
  const { ctx, lang } = visit;
  const w = inLang(duesWords, lang);
  const years = plan ? [] : await changedYears(ctx, one.id);
  const stored = await recordedMemberships(ctx.db, one.id);
  const [payments, ...warnings] = plan?.notes ?? [];
  const byYear = [...Map.groupBy(plan?.items ?? [], ({ year }) => year)]
    .sort(([a], [b]) => b - a)
    .map(([year, rows]) => {
      const paid = rows.filter((row) => row.paid).length;
      return w.ofYear(year, paid, rows.length - paid);
    });
  return (
    <section class="stack" aria-labelledby="dues">
      <h3 id="dues">{w.title}</h3>
      {plan ? <p>{[...byYear, payments].join(' ')}</p> : stored !== null && <p>{w.stored(stored)}</p>}
      {plan?.isOpen && <Notice kind="warning" text={duesRefusals.DUES_QUESTION[lang]} />}
      {warnings.map((text) => (
        <Notice key={text} kind="warning" text={text} />
      ))}
      {plan && <PreviewRows lang={lang} rows={plan.rows} />}
      {years.map(({ year }) => (
        <p key={year}>
          <a href={visit.href(yearPath(year))}>{w.seeMembers(year)}</a>
        </p>
      ))}
    </section>
  );
}
