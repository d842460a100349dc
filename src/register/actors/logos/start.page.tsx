// /territoire/logos/import: the two ways to start a batch of logos, and the last batches.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { requireLogoEditor } from './actions.ts';
import { addressColumns } from './addresses.queries.ts';
import { startBatch } from './batch.actions.ts';
import { type BatchSummary, lastBatches } from './batch.queries.ts';
import { downloadWords } from './download.messages.ts';
import { downloadForm } from './download.page.tsx';
import { batchRefusals, batchStates, batchWords } from './messages.ts';
import { batchesPath, batchFilesMax, downloadPath } from './rules.ts';

function LastBatches({ visit, batches }: { visit: Visit; batches: readonly BatchSummary[] }): VNode {
  const { lang } = visit;
  const w = inLang(batchWords, lang);
  return (
    <DataTable
      caption={w.last}
      rows={batches}
      columns={[
        {
          head: w.day,
          cell: ({ id, at }) => <a href={visit.href(`${batchesPath}/${id}`)}>{formatDay(at, lang)}</a>,
        },
        { head: w.count, num: true, cell: ({ count }) => formatNumber(count, lang) },
        { head: w.state, cell: ({ state }) => batchStates[state][lang] },
      ]}
    />
  );
}

export const batchUploadForm: ActScreens = fieldScreens({
  load: async ({ ctx, viewer }) => {
    requireLogoEditor(ctx, viewer);
    return { columns: await addressColumns(ctx), batches: await lastBatches(ctx) };
  },
  fields: { files: ask.files(batchWords.files).codes({ default: 'NO_IMAGE' }) },
  page: (visit, { columns, batches }) => {
    const { lang } = visit;
    const w = inLang(batchWords, lang);
    const offersDownload = columns.length > 0 || visit.path === downloadPath;
    return {
      path: batchesPath,
      title: w.title,
      crumbs: directoryCrumbs(lang),
      before: offersDownload && (
        <>
          <h2>{downloadWords.title[lang]}</h2>
          <downloadForm.Form visit={visit} thing={columns} />
          <h2>{downloadWords.fromFiles[lang]}</h2>
        </>
      ),
      intro: w.lead,
      button: { label: w.preview, kind: offersDownload ? 'secondary' : undefined },
      after: <LastBatches visit={visit} batches={batches} />,
    };
  },
  act: ({ ctx }, _, { values, key }) => startBatch(ctx, values.files, key),
  refusals: batchRefusals,
  faultFields: Object.fromEntries(Object.keys(batchRefusals).map((code) => [code, 'files'])),
  next: (id) => `${batchesPath}/${id}`,
  files: { allowed: [], anyType: true, maxBytes: 50_000_000, maxCount: batchFilesMax },
});

export const postDownload: Screen = downloadForm.postOn(batchUploadForm.show);
