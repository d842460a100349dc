// Starting a dossier or a renewal from the office's call, and following its versions.

import type { ComponentChildren, VNode } from 'preact';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { followField, followWords, type Rewording } from '#kit/questionnaire/follow-question.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { callDoor } from '../../call/calls/opening-period.rules.ts';
import { type ExternalRecord, externalCall } from '../../candidature/candidatures/external.queries.ts';
import { labelField } from '../../candidature/candidatures/label-field.component.ts';
import { externalCallsPath } from '../../candidature/candidatures/navigation.component.tsx';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { doorSaid } from '../../candidature/candidatures/status.component.tsx';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { labelPermissions, ownCandidature } from '../../core/permissions.ts';
import { chosenLabel } from '../../model/label-request.rules.ts';
import { type NewExternal, startExternal } from './call.actions.ts';
import { readItemHistory } from './items.queries.ts';
import { callItems } from './items.rules.ts';
import { externalWords } from './messages.ts';
import { askForLabel, followNewerCall } from './office-call.actions.ts';
import { officeCallRefusals, officeCallWords } from './office-call.messages.ts';
import { officeCalls } from './office-call.queries.ts';
import type { OfficeCall } from './office-call.rules.ts';
import { replacedByOffice, withOwnKeys } from './office-keys.rules.ts';
import { endAtOffice } from './office-record.rules.ts';
import { type ExternalApplication, externalApplications } from './queries.ts';

/** The hidden fields: the id of the office's call, and the slug of one of the team's dossiers. Either may be empty. */
type Chosen = Readonly<Record<'call' | 'dossier', string>>;

async function loadChosen(visit: Visit): Promise<Chosen> {
  return { call: await hiddenField(visit, 'call'), dossier: await hiddenField(visit, 'dossier') };
}

async function ownExternal({ ctx, viewer }: Visit, slug: string): Promise<[Candidature, ExternalRecord]> {
  const { id } = await ownCandidature(ctx, viewer, slug);
  const candidature = found(await findCandidature(ctx, slug));
  if (!candidature.isExternal) throw new Stop('NOT_FOUND');
  return [candidature, await externalCall(ctx, id)];
}

/** A dossier that was started from the call's file names no office. */
export function answers(record: ExternalRecord, { slug, office }: OfficeCall): boolean {
  return record.call_slug === slug && (record.office_url ?? office.url) === office.url;
}

type Start = Omit<NewExternal, 'once'>;

function firstDossier(call: OfficeCall, name: string): Start {
  return {
    details: {
      title: name,
      carrier: name,
      callName: call.name,
      organiser: call.office.name,
      closes: call.closes,
    },
    content: call.content,
    origin: {
      office_url: call.office.url,
      call_slug: call.slug,
      call_version: call.version,
      call_id: call.id,
    },
  };
}

/** Without an open call, a renewal answers the label's own. */
async function renewalDossier(visit: Visit, slug: string, call: OfficeCall | undefined): Promise<Start> {
  const [{ id, carrier, call: own }, record] = await ownExternal(visit, slug);
  const { office_url, call_slug, call_version, call_id, organiser } = record;
  const year = civilDay(visit.ctx.now()).slice(0, 4);
  const title = officeCallWords.renewalTitle[visit.lang](found(visit.viewer.acting).organisationName, year);
  const start = call
    ? firstDossier(call, carrier)
    : {
        details: { carrier, callName: own.name, organiser, closes: null },
        content: own.content,
        origin: { office_url, call_slug, call_version, call_id },
      };
  return {
    content: call ? withOwnKeys(call, callItems(own.content)) : start.content,
    details: { ...start.details, title },
    origin: { ...start.origin, renews: id },
  };
}

export const startForm = fieldForm({
  load: loadChosen,
  form: ({ lang }, chosen) => ({
    path: externalCallsPath,
    hidden: { ...chosen, act: 'start' },
    button: { label: officeCallWords[chosen.dossier ? 'renew' : 'start'][lang], kind: 'secondary' },
  }),
  act: async (visit, chosen, { key }) => {
    const { organisationId, organisationName } = found(visit.viewer.acting);
    const call = (await officeCalls(visit, organisationId)).find(({ id }) => id === chosen.call);
    const start = chosen.dossier
      ? await renewalDossier(visit, chosen.dossier, call)
      : call && firstDossier(call, organisationName);
    if (!start || (chosen.call && !call)) return refuse('CALL_GONE');
    return startExternal(visit.ctx, visit.viewer, { ...start, once: key });
  },
  refusals: officeCallRefusals,
  next: (slug) => `/candidatures/${slug}/dossier`,
  back: () => externalCallsPath,
});

export async function replacedItems(
  { ctx, lang }: Visit,
  candidature: Candidature,
  newer: OfficeCall,
): Promise<Rewording[]> {
  return replacedByOffice(candidature.call.content, newer, await readItemHistory(ctx, candidature), lang);
}

interface Update {
  readonly candidature: Candidature;
  /** Undefined if the office has changed or closed it since. */
  readonly call: OfficeCall | undefined;
  readonly replaced: readonly Rewording[];
}

async function loadUpdate(visit: Visit): Promise<Update> {
  const chosen = await loadChosen(visit);
  const [candidature, record] = await ownExternal(visit, chosen.dossier);
  const calls = await officeCalls(visit, candidature.organisationId);
  const call = calls.find((one) => one.id === chosen.call && answers(record, one));
  return {
    candidature,
    call,
    replaced: call ? await replacedItems(visit, candidature, call) : [],
  };
}

export const updateForm = fieldForm({
  load: loadUpdate,
  fields: ({ lang }, { replaced }) => {
    const { question, no, yes } = followWords;
    const look = { kind: 'radio', hint: externalWords.followHint } as const;
    return Object.fromEntries(
      replaced.map((one) => [
        followField(one),
        ask.choice(question[lang](one.was, one.now), { no, yes }, look).ifBlank('no'),
      ]),
    );
  },
  form: ({ lang }, { candidature, call, replaced }) => ({
    path: externalCallsPath,
    hidden: { call: call?.id ?? '', dossier: candidature.slug, act: 'update' },
    values: Object.fromEntries(replaced.map((one) => [followField(one), 'no' as const])),
    intro: officeCallWords.updateHint[lang],
    button: { label: officeCallWords.update[lang], kind: 'secondary' },
  }),
  act: async ({ ctx }, { candidature, call, replaced }, { values }) => {
    const declined = replaced.filter((one) => values[followField(one)] !== 'yes').map((one) => one.id);
    return call ? followNewerCall(ctx, candidature, call, declined) : refuse('CALL_GONE');
  },
  refusals: officeCallRefusals,
  back: (_, { candidature }) => `/candidatures/${candidature.slug}/dossier`,
});

/** The successful dossiers that no other dossier renews yet, unless the office has ended their label. */
export function renewable(all: readonly ExternalApplication[]): ExternalApplication[] {
  const live = all.filter((one) => !one.isDeleted && (one.decision ?? 'awarded') === 'awarded');
  return live.filter(
    (one) =>
      one.decision === 'awarded' &&
      !endAtOffice(one) &&
      !live.some(({ renews }) => renews === one.candidature_id),
  );
}

/** The office's open calls, each with the team's dossier or the button that starts one. */
export async function officeCallTable(visit: Visit): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  const { organisationId } = found(viewer.acting);
  const calls = await officeCalls(visit, organisationId);
  if (calls.length === 0) return null;
  const [w, names] = [inLang(officeCallWords, lang), inLang(externalWords, lang)];
  const all = await externalApplications(ctx, [organisationId]);
  const next = (call: OfficeCall): ComponentChildren => {
    const started = all.find((one) => !one.isDeleted && one.decision === null && answers(one, call));
    if (started)
      return <a href={visit.href(`/candidatures/${started.slug}/dossier`)}>{started.title[lang]}</a>;
    if (!may(viewer, labelPermissions, 'candidature.open')) return w.leadOnly;
    const label = renewable(all).find((one) => one.office_url === call.office.url || answers(one, call));
    const dossiers = label ? [label.slug, ''] : [''];
    return dossiers.map((dossier) => (
      <startForm.Form
        key={dossier}
        visit={visit}
        thing={{ call: call.id, dossier }}
        about={call.name[lang]}
      />
    ));
  };
  return (
    <DataTable
      caption={w.title}
      rows={calls}
      columns={[
        {
          head: names.callName,
          cell: (one) => (
            <a href={one.office.url + addressIn(lang, `/appels/${one.slug}`)}>{one.name[lang]}</a>
          ),
        },
        { head: names.organiser, text: true, cell: (one) => one.office.name },
        { head: names.closes, text: true, cell: (one) => doorSaid(callDoor(one, ctx.now()), lang) },
        { head: names.application, cell: next },
      ]}
    />
  );
}

/** For a call that has several labels. */
export const askedLabelForm = fieldForm({
  load: async (visit): Promise<Candidature> => {
    const [candidature] = await ownExternal(visit, (await loadChosen(visit)).dossier);
    return candidature;
  },
  fields: (_, { call }) => ({ label: labelField(labelRequestWords.asked, call.content) }),
  form: ({ lang }, { slug, call, variant }) => ({
    path: externalCallsPath,
    hidden: { dossier: slug, act: 'label' },
    saved: { label: chosenLabel(call.content, variant) ?? undefined },
    button: { label: labelRequestWords.save[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, candidature, { values }) => askForLabel(ctx, candidature, values.label.key),
  refusals: officeCallRefusals,
  back: (_, { slug }) => `/candidatures/${slug}/dossier?enregistre`,
});
