import { Fragment } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { editionsPath, toolPaths } from '../core/paths.rules.ts';
import { championsPermissions } from '../core/permissions.ts';
import { valueText } from '../metrics/messages.ts';
import { ruleWords } from './messages.ts';
import { findEdition, listEditions } from './queries.ts';
import { isIncomplete } from './rule-set.rules.ts';
import { RulesSection, SourceText } from './rules.component.tsx';

/** GET /champions/editions */
export const showEditions: Screen = async (visit) => {
  const w = inLang(ruleWords, visit.lang);
  return page(visit, {
    title: w.editions,
    heading: { lead: w.editionsLead },
    body: (
      <DataTable
        caption={w.editions}
        hideCaption
        rows={await listEditions()}
        columns={[
          {
            head: w.edition,
            cell: (one) => <a href={visit.href(`${editionsPath}/${one.id}`)}>{one.title[visit.lang]}</a>,
          },
          { head: w.state, cell: (one) => (isIncomplete(one) ? w.incomplete : w.complete) },
        ]}
      />
    ),
  });
};

/** GET /champions/editions/:edition */
export const showEdition: Screen = async (visit) => {
  const { lang, viewer } = visit;
  const w = inLang(ruleWords, lang);
  const edition = found(await findEdition(visit.params['edition']));
  const starts = [
    ['territory', w.start],
    ['programme', w.startForProgramme],
  ] as const;
  return page(visit, {
    title: edition.title[lang],
    heading: { lead: w.editionsLead },
    crumbs: [{ path: editionsPath, label: w.editions }],
    actions: starts
      .filter(([kind]) => mayWithAny(viewer, championsPermissions, `champions.${kind}`))
      .map(([kind, label]) => ({ path: `${toolPaths[kind]}/editions/${edition.id}`, label, main: true })),
    body: (
      <>
        <RulesSection visit={visit} rules={edition} />
        <DataTable
          caption={w.reported}
          rows={edition.figures.flatMap(({ what, values }) => values.map((one) => ({ what, ...one })))}
          columns={[
            { head: w.what, cell: (one) => one.what[lang] },
            { head: w.value, num: true, cell: (one) => valueText(one.value, 'count', lang) },
            { head: w.source, cell: (one) => <SourceText source={one.source} /> },
          ]}
        />
        <section aria-labelledby="remarques">
          <h2 id="remarques">{w.notes}</h2>
          <ul>
            {edition.notes.map((note) => (
              <li key={note.fr}>{note[lang]}</li>
            ))}
          </ul>
          <p>
            {w.sources + w.colon}
            {edition.sources.map((source, index) => (
              <Fragment key={source}>
                {index > 0 && ', '}
                <SourceText source={source} />
              </Fragment>
            ))}
          </p>
        </section>
      </>
    ),
  });
};
