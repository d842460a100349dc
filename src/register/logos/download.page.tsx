import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { requireLogoEditor } from './actions.ts';
import { type AddressColumn, addressColumns } from './addresses.queries.ts';
import { downloadLogos } from './download.actions.ts';
import { downloadRefusals, downloadWords } from './download.messages.ts';
import { batchesPath, downloadPath } from './rules.ts';

export const downloadForm: DeclaredForm<readonly AddressColumn[]> = declareForm({
  load: ({ ctx, viewer }): Promise<readonly AddressColumn[]> => {
    requireLogoEditor(ctx, viewer);
    return addressColumns(ctx);
  },
  form: ({ lang }, columns) => {
    const w = inLang(downloadWords, lang);
    const choices = columns.map(({ key, label, count }) => ({
      value: key,
      label: w.column(label[lang], count),
    }));
    return {
      path: downloadPath,
      intro: w.lead,
      questions: [{ kind: 'ticks', name: 'columns', label: w.columns, choices }],
      values: { columns: columns.filter((column) => column.holdsLogos).map(({ key }) => key) },
      button: w.download,
    };
  },
  act: ({ ctx, site }, columns, { form, once }) => {
    const keys = columns.map(({ key }) => key).filter((key) => form.all('columns').includes(key));
    return downloadLogos(ctx, { keys, allowed: site.networkAllow ?? [], idempotencyKey: once });
  },
  refusals: downloadRefusals,
  faultFields: { NO_ADDRESS: 'columns' },
  next: (id) => `${batchesPath}/${id}`,
  back: () => batchesPath,
});

/** For the page of a finished import. */
export async function logoOffer(visit: Visit): Promise<VNode | null> {
  if (!(await addressColumns(visit.ctx)).some((column) => column.holdsLogos)) return null;
  const w = inLang(downloadWords, visit.lang);
  const link = <a href={visit.href(batchesPath)}>{w.download}</a>;
  return <Notice kind="info" text={[w.offer, ' ', link]} />;
}
