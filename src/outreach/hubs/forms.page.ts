import { correctionScreens } from '#evidence/parts.tsx';
import type { Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { isSameCity, placeSaid } from '#label/public.ts';
import { hubsPath } from '../core/access.rules.ts';
import { crumbsOf } from '../core/display.component.tsx';
import { partialDateField, placeField } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import { type HubAct, hubsOn } from '../core/model.rules.ts';
import {
  correctHubCount,
  correctHubStatus,
  type NewHubCount,
  type NewHubStatus,
  recordHubCount,
  recordHubStatus,
} from './actions.ts';
import { hubWords, statusNames } from './messages.ts';
import { readHubActs, readHubCounts } from './queries.ts';

const w = { ...words, ...hubWords };

function crumbs(lang: Lang): Crumb[] {
  return crumbsOf(lang, { path: hubsPath, label: w.title[lang] });
}

const countFields: FormField<NewHubCount> = ask.group({
  what: ask.said(w.counted),
  value: ask.integer(w.number),
  as_of: partialDateField(w.date, { past: true }).named('asOf'),
  source: ask.source(),
});

export const hubCountForm: ActScreens = fieldScreens({
  load: () => null,
  fields: countFields,
  page: ({ lang }) => ({ title: w.count[lang], lead: w.countsNote[lang], crumbs: crumbs(lang) }),
  act: ({ ctx }, _, sent) => recordHubCount(ctx, sent),
  refusals,
});

export const hubCountCorrection: ActScreens = correctionScreens({
  load: async ({ ctx, params }) =>
    found((await readHubCounts(ctx, { withdrawn: true })).find((one) => one.id === params['id'])),
  fields: countFields,
  page: ({ lang }, count) => ({
    record: { kind: 'outreach/hub_count', id: count.id, title: count.what, listedOn: hubsPath },
    crumbs: crumbs(lang),
    saved: count,
  }),
  act: ({ ctx }, _, request) => correctHubCount(ctx, request),
  refusals,
});

function statusFields(others: readonly HubAct[]): FormField<NewHubStatus> {
  const isProject = ({ place, since }: NewHubStatus): boolean =>
    hubsOn([], others, since).find((one) => isSameCity(one, place))?.status === 'project';
  return ask
    .group<NewHubStatus>({
      place: placeField,
      status: ask.choice(w.status, statusNames, { among: ['project', 'ended'] }),
      since: ask.day(w.since, { past: true }),
      until: ask.day(w.until, { hint: w.untilHint }).optional().onlyWith('status', ['project']),
      source: ask.source(),
    })
    .check(({ since, until }) => until && until < since && { field: 'until', code: 'TOO_EARLY', day: since })
    .check(
      (hub) =>
        hub.status === 'ended' &&
        !isProject(hub) && { field: 'status', code: 'NOT_A_PROJECT', day: hub.since },
    );
}

export const hubStatusForm: ActScreens = fieldScreens({
  load: ({ ctx }) => readHubActs(ctx),
  fields: (_, others) => statusFields(others),
  page: ({ lang }) => ({ title: w.record[lang], lead: w.lead[lang], crumbs: crumbs(lang) }),
  act: ({ ctx }, _, sent) => recordHubStatus(ctx, sent),
  refusals,
});

/** Its end date is required, as no form ends it. */
const labelFields: FormField<NewHubStatus> = ask
  .group<NewHubStatus>({
    place: placeField,
    status: ask.fixed('reported'),
    since: partialDateField(w.since, { past: true }),
    until: partialDateField(w.until),
    source: ask.source(),
  })
  .check(({ since, until }) => until && until < since && { field: 'until', code: 'TOO_EARLY', day: since });

export const reportedLabelForm: ActScreens = fieldScreens({
  load: () => null,
  fields: labelFields,
  page: ({ lang }) => ({ title: w.report[lang], lead: w.reportLead[lang], crumbs: crumbs(lang) }),
  act: ({ ctx }, _, sent) => recordHubStatus(ctx, sent),
  refusals,
});

export const hubStatusCorrection: ActScreens = correctionScreens({
  load: async ({ ctx, params }) => ({
    act: found((await readHubActs(ctx, { withdrawn: true })).find((one) => one.id === params['id'])),
    others: (await readHubActs(ctx)).filter((one) => one.id !== params['id']),
  }),
  fields: (_, { act, others }) => (act.status === 'reported' ? labelFields : statusFields(others)),
  page: ({ lang }, { act }) => ({
    record: {
      kind: 'outreach/hub_status',
      id: act.id,
      title: { fr: placeSaid(act, 'fr'), en: placeSaid(act, 'en') },
      listedOn: hubsPath,
    },
    crumbs: crumbs(lang),
    saved: { ...act, place: act },
  }),
  act: ({ ctx }, { act }, request) => correctHubStatus(ctx, act, request),
  refusals,
});
