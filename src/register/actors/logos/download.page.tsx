import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { requireLogoEditor } from './actions.ts';
import { type AddressColumn, addressColumns } from './addresses.queries.ts';
import { downloadLogos } from './download.actions.ts';
import { downloadRefusals, downloadWords } from './download.messages.ts';
import { batchesPath, downloadPath } from './rules.ts';

export const downloadForm: DeclaredForm<readonly AddressColumn[]> = fieldForm({
  load: ({ ctx, viewer }: Visit): Promise<readonly AddressColumn[]> => {
    requireLogoEditor(ctx, viewer);
    return addressColumns(ctx);
  },
  fields: ({ lang }: Visit, columns: readonly AddressColumn[]) => {
    const labels = columns.map(
      ({ key, label, count }) => [key, downloadWords.column[lang](label[lang], count)] as const,
    );
    return {
      columns: ask
        .choices(downloadWords.columns, Object.fromEntries(labels))
        .codes({ default: 'NO_ADDRESS' }),
    };
  },
  form: ({ lang }, columns) => ({
    path: downloadPath,
    intro: downloadWords.lead[lang],
    values: { columns: columns.filter((column) => column.holdsLogos).map(({ key }) => key) },
    button: downloadWords.download[lang],
  }),
  act: ({ ctx, site }, _, { values, key }) =>
    downloadLogos(ctx, { keys: values.columns, allowed: site.networkAllow ?? [], idempotencyKey: key }),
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
