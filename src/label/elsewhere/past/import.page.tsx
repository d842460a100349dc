import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { StoredImport } from '#kit/imports/stored.ts';
import type { StoredImportSpec } from '#kit/imports/stored-routes.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { markField } from '../../candidature/commitments/fields.component.ts';
import { readTerritories } from '../../candidature/territories/queries.ts';
import { historyPath } from '../../candidature/territories/rules.ts';
import { pastRefusals, pastWords } from '../../core/past.messages.ts';
import { labelsWords } from '../../held/network/messages.ts';
import type { SourceRef } from '../../model/call-content.rules.ts';
import { type PastFault, sourceMarks } from '../../model/past-step.rules.ts';
import { applyImport, type ImportEvent, undoImport, writeImport } from './import.actions.ts';
import { importWords } from './import.messages.ts';
import { importContext, standingLabels } from './import.queries.ts';
import { labelsTarget, type PlannedLabel } from './import.rules.ts';
import { planImport } from './import-plan.actions.ts';
import { withTerritories } from './import-territories.component.ts';
import { importsPath, pastPath } from './paths.rules.ts';
import { linksTerritories } from './territories.component.ts';
import { territoryLinkWords } from './territories.messages.ts';

const texts = { ...pastWords, ...importWords };

type ImportSource = SourceRef & { readonly linksTerritories?: boolean };

/** /labels/imports */
export const labelsImport: StoredImportSpec<null, ImportSource, PlannedLabel, ImportEvent> = {
  table: 'label.past_import',
  undoHint: importWords.undoHint,
  owner: () => 'programme',
  refusals: { ...pastRefusals, TERRITORY_CYCLE: territoryLinkWords.cycle },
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
        ...linksTerritories.parts.questions('linksTerritories', lang),
      ],
      values: { mark: 'S', linksTerritories: 'yes' },
    };
  },
  readSource: (form) => {
    const read = new FormReader<PastFault>(form);
    const url = read.has('url') ? read.text('url', 2000) : null;
    if (url !== null && !(/^https?:\/\//.test(url) && URL.canParse(url))) read.object('url', 'URL_INVALID');
    return read.result({
      name: read.text('name'),
      url,
      mark: read.choice('mark', sourceMarks),
      linksTerritories: read.has('linksTerritories'),
    });
  },
  target: async ({ ctx, viewer }) => labelsTarget(await importContext(ctx, viewer)),
  plan: async ({ ctx, viewer }, { stored }, file) => {
    const { linksTerritories: isLinked, ...source } = stored.source;
    const context = await importContext(ctx, viewer);
    const plan = planImport(file, source, context);
    return isLinked ? withTerritories(plan, file, context, await readTerritories(ctx)) : plan;
  },
  added,
  write: writeImport,

  apply: (tx, hand, _, labels) => applyImport(tx, hand, labels),
  undo: (tx, hand, { stored }) => undoImport(tx, hand, stored.added),
};

async function added({ ctx, lang, href }: Visit, stored: StoredImport<SourceRef>): Promise<VNode> {
  const w = inLang(texts, lang);
  return (
    <>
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
      <p>
        <a href={href(historyPath)}>{territoryLinkWords.next[lang]}</a>
      </p>
    </>
  );
}
