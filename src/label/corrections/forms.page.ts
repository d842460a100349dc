import { correctionScreens } from '#evidence/parts.tsx';
import { inLang, type Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { mailConditions, toThoseTold } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { perimeterText } from '#register/public.ts';
import { knownCandidature } from '../candidature/candidatures/access.page.ts';
import { territoryCodes } from '../candidature/candidatures/corrections.queries.ts';
import { publicCrumbs } from '../candidature/candidatures/navigation.component.tsx';
import { fileOnDesk } from '../candidature/candidatures/progress.queries.ts';
import { type Candidature, findAim, findCandidature } from '../candidature/candidatures/queries.ts';
import { listWaivers } from '../candidature/candidatures/waivers.queries.ts';
import { aimField, openingRefusals } from '../candidature/opening/fields.component.ts';
import { changesAim, checkedAim } from '../candidature/opening/form.rules.ts';
import { instructionWords } from '../core/office.messages.ts';
import { pastWords } from '../core/past.messages.ts';
import { followedCandidature, labelPermissions } from '../core/permissions.ts';
import { readAudit } from '../examination/decisions/audit.queries.ts';
import { findSession } from '../examination/jury/sessions.queries.ts';
import { whatIfWords } from '../examination/scoring/results.messages.ts';
import { keptWhatIfs } from '../examination/scoring/results.queries.ts';
import { auditWords } from '../held/audits/messages.ts';
import { meetingFields } from '../held/follow-up/fields.component.ts';
import { followUpWords } from '../held/follow-up/messages.ts';
import { listMeetings } from '../held/follow-up/queries.ts';
import { callItems } from '../model/call-items.rules.ts';
import { readTerritories } from '../model/territory.rules.ts';
import {
  correctFinding,
  correctMeeting,
  correctSession,
  correctTitle,
  correctWaiver,
  correctWhatIf,
} from './actions.ts';
import { recordRefusals as refusals, recordWords as words } from './messages.ts';

const all = { withdrawn: true } as const;

function named<Row extends { readonly id: string }>({ params }: Visit, rows: readonly Row[] = []): Row {
  return found(rows.find((one) => one.id === params['id']));
}

/** A submitted application, for the office. */
async function onDesk({ ctx, params: { slug = '' } }: Visit): Promise<Candidature> {
  found(await fileOnDesk(ctx, slug));
  return found(await findCandidature(ctx, slug));
}

/** What a candidature asks for and where, as the opening form takes them. */
async function savedAim(ctx: Ctx, id: string): Promise<{ variant: string; territory: string }> {
  const { variant, city, country } = await findAim(ctx, id);
  const codes = (await territoryCodes(ctx, id)).join('\n');
  const named = readTerritories(codes);
  const places = named.ok ? perimeterText(named.value) : codes;
  return { variant: variant ?? '', territory: city === null ? places : `${city}, ${country}` };
}

const { VARIANT_REQUIRED, CITY_REQUIRED, TERRITORY_REQUIRED } = openingRefusals;

export const titleCorrection = correctionScreens({
  load: async ({ ctx, viewer, params: { slug = '' } }) => {
    const one = found(await findCandidature(ctx, slug));
    const isLead = may(viewer, labelPermissions, 'candidature.file', one.organisationId);
    found(isLead && one.standing !== 'historical' && !one.isExternal ? one : null);
    return { ...one, aim: await savedAim(ctx, one.id) };
  },
  fields: ({ lang }, { call, aim }) => {
    const typedAim = aimField(call.content, lang, aim);
    return {
      title: ask.said(words.title, { max: 150 }),
      carrier: ask.text(pastWords.carrier, { max: 150 }),
      aim: aim.territory === '' ? typedAim.or(aim) : typedAim,
      about: ask.said(pastWords.about, { lines: 4, max: 2000 }).or({ fr: '', en: '' }),
    };
  },
  page: ({ lang, path }, { id, slug, title, about, carrier, aim }) => ({
    // A draft is the team's own, so its earlier titles are listed nowhere else.
    record: { kind: 'label/candidature', id, title, listedOn: path },
    crumbs: publicCrumbs(lang, slug, title),
    saved: { title, carrier, aim, about },
    withdrawable: false,
    isPrivate: true,
  }),
  act: ({ ctx }, { id, call, aim }, request) => {
    const typed = request.values?.aim;
    if (typed && changesAim(typed, aim))
      return correctTitle(ctx, id, request, checkedAim(typed, call.content));
    const { variant: _, territory: __, ...former } = request.former;
    return correctTitle(ctx, id, { ...request, former }, null);
  },
  refusals: { ...refusals, VARIANT_REQUIRED, CITY_REQUIRED, TERRITORY_REQUIRED },
});

export const waiverCorrection = correctionScreens({
  load: async (visit) => {
    const file = await onDesk(visit);
    const waivers = await listWaivers(visit.ctx, file.id, all);
    return { file, waiver: found(waivers.find((one) => one.item === visit.params['key'])) };
  },
  fields: (_, { waiver }) => {
    const basis = ask.text(instructionWords.basis, { hint: instructionWords.basisHint, max: 500 });
    return ask.group<{ why: Said; basis: string | null }>({
      why: ask.said(instructionWords.why, { lines: 3, max: 2000 }),
      // A waiver taken over from a past application cites sources, and no act.
      basis: waiver.basis === null ? basis.optional() : basis,
    });
  },
  mails: {
    ...toThoseTold,
    when: { fr: 'Si vous la retirez ou la rétablissez', en: 'If you withdraw or restore it' },
  },
  page: ({ lang }, { file, waiver: { item, reason, basis } }) => {
    const w = inLang(instructionWords, lang);
    const name = callItems(file.call.content).find((one) => one.key === item)?.name ?? { fr: item, en: item };
    const title = { fr: words.waiver.fr(name.fr), en: words.waiver.en(name.en) };
    return {
      record: {
        kind: 'label/waiver',
        id: `${file.id}/${item}`,
        title,
        listedOn: `/candidatures/${file.slug}`,
      },
      crumbs: [{ path: `/instruction/${file.slug}/dispenses`, label: w.waivers }],
      lead: words.waiverLead[lang],
      saved: { why: reason, basis },
    };
  },
  act: ({ ctx }, { file }, request) => correctWaiver(ctx, file.id, request),
  refusals,
});

export const meetingCorrection = correctionScreens({
  load: async (visit) => {
    const { slug } = await knownCandidature(visit);
    const { id } = await followedCandidature(visit.ctx, visit.viewer, slug);
    return {
      id,
      path: `/candidatures/${slug}/suivi`,
      meeting: named(visit, await listMeetings(visit.ctx, id, all)),
    };
  },
  fields: meetingFields,
  page: ({ lang }, { path, meeting: { id, heldOn, present, said } }) => {
    const w = inLang(followUpWords, lang);
    const title = {
      fr: words.meeting.fr(formatPartialDate(heldOn, 'fr')),
      en: words.meeting.en(formatPartialDate(heldOn, 'en')),
    };
    return {
      record: { kind: 'label/meeting', id, title, listedOn: path },
      crumbs: [{ path, label: w.title }],
      saved: { heldOn, present, said },
    };
  },
  act: ({ ctx }, { id }, request) => correctMeeting(ctx, id, request),
  refusals,
});

export const findingCorrection = correctionScreens({
  load: async (visit) => {
    const file = await onDesk(visit);
    return { file, finding: named(visit, (await readAudit(visit.ctx, file.id, all))?.findings) };
  },
  fields: { said: ask.long(words.text, { lines: 6, max: 5000 }) },
  page: ({ lang }, { file, finding }) => ({
    record: {
      kind: 'label/finding',
      id: finding.id,
      title: words.finding,
      listedOn: `/instruction/${file.slug}/audit`,
    },
    crumbs: [{ path: `/instruction/${file.slug}/audit`, label: auditWords.title[lang] }],
    saved: { said: finding.said },
    isPrivate: true,
  }),
  act: ({ ctx }, { file }, request) => correctFinding(ctx, file.id, request),
  refusals,
});

export const sessionCorrection = correctionScreens({
  load: async ({ ctx, params }) => found(await findSession(ctx, params['session'] ?? '')),
  fields: {
    title: ask.said(words.title, { max: 150 }),
    sitsOn: ask
      .day(words.day, { hint: words.dayHint })
      .check((day) => day < '1990' && 'DAY_INVALID')
      .optional(),
  },
  page: ({ lang }, { id, slug, title, sitsOn }) => ({
    record: { kind: 'label/session', id, title, listedOn: `/jury/${slug}` },
    crumbs: [{ path: `/jury/${slug}`, label: title[lang] }],
    saved: { title, sitsOn },
    withdrawable: false,
    isPrivate: true,
  }),
  mails: { ...toThoseTold, when: mailConditions.dayChanged },
  act: ({ ctx }, _, request) => correctSession(ctx, request),
  refusals,
});

export const whatIfCorrection = correctionScreens({
  load: async (visit) => {
    const session = found(await findSession(visit.ctx, visit.params['session'] ?? ''));
    return { session, kept: named(visit, await keptWhatIfs(visit.ctx, session.id, all)) };
  },
  fields: { name: ask.text(words.name, { max: 120 }) },
  page: ({ lang }, { session, kept: { id, name } }) => ({
    record: {
      kind: 'label/what_if',
      id,
      title: { fr: name, en: name },
      listedOn: `/jury/${session.slug}/hypotheses`,
    },
    crumbs: [{ path: `/jury/${session.slug}/hypotheses`, label: whatIfWords.title[lang] }],
    saved: { name },
    isPrivate: true,
  }),
  act: ({ ctx }, { session }, request) => correctWhatIf(ctx, session.id, request),
  refusals,
});
