import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { found } from '#kit/http/stop.ts';
import { importRows } from '#kit/imports/cells.ts';
import { reducedField } from '#kit/imports/guess.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { headingField, type ImportTarget, noHeader } from '#kit/imports/target.ts';
import type { UnstoredImportSpec } from '#kit/imports/unstored-routes.ts';
import { stepTitles } from '../applications/messages.ts';
import { findApplication } from '../applications/queries.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import type { Application, NamedStartup } from '../model/application.rules.ts';
import { steps } from '../model/application-state.rules.ts';
import { applicationPath, startupsPath } from '../model/paths.rules.ts';
import { namesStartups } from '../model/results.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import { importStartups, storeStartups } from './actions.ts';
import { StartupList } from './list.component.tsx';
import { startupWords as words } from './messages.ts';
import { planStartups, startupsMax } from './plan.actions.ts';
import { listedStartups } from './queries.ts';

const target: ImportTarget = {
  name: 'startups',
  label: words.title,
  rowsMax: startupsMax,
  required: [['name']],
  fillers: ['startup', 'start', 'up', 'entreprise', 'company', 'programme', 'numéro'],
  fields: [
    {
      name: 'name',
      label: words.name,
      headings: [
        'nom',
        'name',
        'start-up',
        'startup',
        'startups',
        'entreprise',
        'société',
        'raison sociale',
        'company',
      ],
      holds: 'name',
    },
    { name: 'siren', label: words.siren, headings: ['siren'], holds: 'siren' },
    { name: 'siret', label: words.siret, headings: ['siret'] },
    {
      name: 'since',
      label: words.since,
      headings: [
        'date d’entrée',
        'année d’entrée',
        'entrée',
        'depuis',
        'joined',
        'date joined',
        'year joined',
        'since',
      ],
      type: 'date',
      isRecent: true,
    },
  ],
};

/** A bare list of names has no heading, and would lose its first startup. */
function withFirstRow(file: ImportFile): ImportFile {
  const { columns, headerLine } = file.choices;
  const name = columns.find((one) => one.field === 'name')?.heading;
  const cells = columns.map((one) => one.heading);
  if (
    !name ||
    headerLine === noHeader ||
    cells.some((one) => headingField(target, one) ?? reducedField(target, one))
  )
    return file;
  const options = [
    { value: 'startup', label: words.isStartup },
    { value: 'heading', label: words.isHeading },
  ];
  if (file.ask({ name: 'firstRow', label: words.firstRow, options }, name) !== 'startup') return file;
  return {
    ...file,
    rows: [...importRows([{ line: headerLine, cells }], target, file.choices), ...file.rows],
  };
}

interface Place {
  readonly award: Application;
  readonly listed: readonly NamedStartup[];
}

function reportPath({ id }: Application): string {
  return `${applicationPath(id)}/${steps.report.noun}`;
}

export const startupsImport: UnstoredImportSpec<Place, NamedStartup, never> = {
  names: { file: 'file', post: 'apercu' },
  takesPaste: true,
  refusals: {},
  words: { apply: words.apply },
  load: async (visit) => {
    const context = actionContextOf(visit);
    const award = found(await findApplication(context, visit.params['id']));
    stopUnlessMayTake(context, award, 'report');
    found(namesStartups(award.call) ? award.agreedOn : null);
    return { award, listed: await listedStartups(visit.ctx, award.id) };
  },
  path: ({ award }) => startupsPath(award.id),
  page: ({ lang }, { award, listed }) => ({
    title: words.title[lang],
    lead: words.lead[lang],
    before: <StartupList lang={lang} startups={listed} />,
    crumbs: [
      { path: applicationPath(award.id), label: award.title },
      { path: reportPath(award), label: stepTitles.report[lang] },
    ],
  }),
  owner: (_, { award }) => award.organisationId,
  target: () => target,
  plan: async ({ ctx, today }, { place }, file) =>
    planStartups(withFirstRow(file), await listedStartups(ctx, place.award.id), today),
  write: (context, write, { award }) => importStartups(context, write, award),
  lock: (tx, { award }) => holdEnvelopes(tx, [award.call.envelope.id]),
  apply: async (tx, context, { place }, items) => {
    await storeStartups(tx, context, place.award, items);
    return ok({ added: [], events: [] });
  },
  next: ({ place }) => reportPath(place.award),
};
