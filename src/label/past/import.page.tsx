import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { StoredImport } from '#kit/imports/stored.ts';
import type { StoredImportSpec } from '#kit/imports/stored-routes.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { markField } from '../commitments/fields.component.ts';
import { pastRefusals, pastWords } from '../core/past.messages.ts';
import type { SourceRef } from '../model/call-content.rules.ts';
import { type PastFault, sourceMarks } from '../model/past-step.rules.ts';
import { labelsWords } from '../network/messages.ts';
import { applyImport, undoImport, writeImport } from './import.actions.ts';
import { importWords } from './import.messages.ts';
import { importContext, standingLabels } from './import.queries.ts';
import { labelsTarget, type PlannedLabel } from './import.rules.ts';
import { planImport } from './import-plan.actions.ts';
import { importsPath, pastPath } from './paths.rules.ts';

const texts = { ...pastWords, ...importWords };

/** /labels/imports */
export const labelsImport: StoredImportSpec<null, SourceRef, PlannedLabel, never> = {
  table: 'label.past_import',
  undoHint: importWords.undoHint,
  owner: () => 'programme',
  refusals: pastRefusals,
  words: importWords,
  load: () => null,
  path: () => importsPath,
  page: ({ lang }) => {
    const w = inLang(texts, lang);
    return {
      title: w.title,
      lead: w.lead,
      crumbs: [
        { path: '/labels', label: labelsWords.title[lang] },
        { path: pastPath, label: pastWords.title[lang] },
      ],
      questions: [
        { kind: 'text', name: 'name', label: w.sourceName, hint: w.sourceHint },
        { kind: 'text', name: 'url', label: w.url, optional: true },
        ...markField().parts.questions('mark', lang),
      ],
      values: { mark: 'S' },
    };
  },
  readSource: (form) => {
    const read = new FormReader<PastFault>(form);
    const url = read.has('url') ? read.text('url', 2000) : null;
    if (url !== null && !(/^https?:\/\//.test(url) && URL.canParse(url))) read.object('url', 'URL_INVALID');
    return read.result({ name: read.text('name'), url, mark: read.choice('mark', sourceMarks) });
  },
  target: async ({ ctx, viewer }) => labelsTarget(await importContext(ctx, viewer)),
  plan: async ({ ctx, viewer }, { stored }, file) =>
    planImport(file, stored.source, await importContext(ctx, viewer)),
  added,
  write: writeImport,
  apply: (tx, hand, _, labels) => applyImport(tx, hand, labels),
  undo: (tx, hand, { stored }) => undoImport(tx, hand, stored.added),
};

async function added({ ctx, lang, href }: Visit, stored: StoredImport<SourceRef>): Promise<VNode> {
  const w = inLang(texts, lang);
  return (
    <DataTable
      caption={labelsWords.title[lang]}
      rows={(await standingLabels(ctx)).filter(({ slug }) => stored.added.includes(slug))}
      columns={[
        {
          head: w.name,
          cell: ({ slug, title }) => <a href={href(`/candidatures/${slug}`)}>{title[lang]}</a>,
        },
        { head: w.date, cell: ({ date }) => formatPartialDate(date, lang) },
      ]}
    />
  );
}
