import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { found } from '#kit/http/stop.ts';
import type { ImportTarget } from '#kit/imports/target.ts';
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
    planStartups(file, await listedStartups(ctx, place.award.id), today),
  write: (context, write, { award }) => importStartups(context, write, award),
  lock: (tx, { award }) => holdEnvelopes(tx, [award.call.envelope.id]),
  apply: async (tx, context, { place }, items) => {
    await storeStartups(tx, context, place.award, items);
    return ok({ added: [], events: [] });
  },
  next: ({ place }) => reportPath(place.award),
};
