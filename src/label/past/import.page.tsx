import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { StoredImport } from '#kit/imports/stored.ts';
import type { StoredImportSpec } from '#kit/imports/stored-routes.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { pastRefusals, pastWords } from '../core/past.messages.ts';
import type { SourceRef } from '../model/call-content.rules.ts';
import { type PastFault, readSource } from '../model/past-step.rules.ts';
import { labelsWords } from '../network/messages.ts';
import { applyImport, undoImport, writeImport } from './import.actions.ts';
import { importWords, rowFaults } from './import.messages.ts';
import { importContext, standingLabels } from './import.queries.ts';
import { labelsTarget, type PlannedLabel, planImport } from './import.rules.ts';
import { importsPath, pastPath } from './paths.rules.ts';
import { markQuestion } from './record.page.tsx';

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
        markQuestion(lang),
      ],
      values: { mark: 'S' },
    };
  },
  readSource: (form) => {
    const read = new FormReader<PastFault>(form);
    return read.result(readSource(read, ''));
  },
  target: async ({ ctx, viewer }) => labelsTarget(await importContext(ctx, viewer)),
  plan: async ({ ctx, viewer }, { stored }, { rows, lang }) => {
    const { labels, skipped } = planImport(rows, stored.source, await importContext(ctx, viewer));
    return {
      items: labels,
      rows: [
        ...labels.map(({ line, title }) => ({ line, name: title, outcome: 'added', detail: '' }) as const),
        ...skipped.map(
          ({ line, title, fault }) =>
            ({ line, name: title, outcome: 'skipped', detail: rowFaults[fault][lang] }) as const,
        ),
      ],
    };
  },
  preview,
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

async function preview({ ctx, lang, viewer }: Visit, labels: readonly PlannedLabel[]): Promise<VNode> {
  const w = inLang(texts, lang);
  const { calls, territories } = await importContext(ctx, viewer);
  const names = new Map<string | null, string>(
    [...calls, ...territories].map((one) => [one.value, one.label[lang]]),
  );
  return (
    <DataTable
      caption={w.toAdd}
      rows={labels}
      columns={[
        { head: w.name, cell: (one) => one.title },
        { head: w.date, cell: (one) => formatPartialDate(one.date, lang) },
        { head: w.until, cell: (one) => (one.until ? formatPartialDate(one.until, lang) : '—') },
        { head: w.carrier, cell: (one) => one.carrier || '—' },
        { head: w.departments, cell: (one) => one.departments.join(', ') || '—' },
        { head: w.territory, cell: (one) => names.get(one.territoryId) ?? '—' },
        { head: w.call, cell: (one) => names.get(one.callId) ?? (one.callName || '—') },
        { head: w.source, cell: (one) => one.source.name },
      ]}
    />
  );
}
