import { untypedCorrectionScreens } from '#evidence/parts.tsx';
import { saidFields } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { perimeterText } from '#register/public.ts';
import { auditWords } from '../audits/messages.ts';
import { knownCandidature } from '../candidatures/access.page.ts';
import { territoryCodes } from '../candidatures/corrections.queries.ts';
import { publicCrumbs } from '../candidatures/navigation.component.tsx';
import { fileOnDesk } from '../candidatures/progress.queries.ts';
import { type Candidature, findAim, findCandidature } from '../candidatures/queries.ts';
import { listWaivers } from '../candidatures/waivers.queries.ts';
import { instructionWords } from '../core/office.messages.ts';
import { pastWords } from '../core/past.messages.ts';
import { followedCandidature, labelPermissions } from '../core/permissions.ts';
import { readAudit } from '../decisions/audit.queries.ts';
import { followUpWords } from '../follow-up/messages.ts';
import { listMeetings } from '../follow-up/queries.ts';
import { findSession } from '../jury/sessions.queries.ts';
import { callItems } from '../model/call-items.rules.ts';
import { readTerritories } from '../model/territory.rules.ts';
import { readAim } from '../opening/form.rules.ts';
import { aimQuestions, wordedFault } from '../opening/new.page.tsx';
import { whatIfWords } from '../scoring/results.messages.ts';
import { keptWhatIfs } from '../scoring/results.queries.ts';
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

// The faults of a place come with their own sentence.
const titleRefusals: Readonly<Record<string, Said>> = refusals;

export const titleCorrection = untypedCorrectionScreens({
  load: async ({ ctx, viewer, params: { slug = '' } }) => {
    const one = found(await findCandidature(ctx, slug));
    const isLead = may(viewer, labelPermissions, 'candidature.file', one.organisationId);
    found(isLead && one.standing !== 'historical' && !one.isExternal ? one : null);
    return { ...one, aim: await savedAim(ctx, one.id) };
  },
  page: ({ lang, path }, { id, slug, title, about, carrier, call, aim }) => ({
    // A draft is the team's own, so its earlier titles are listed nowhere else.
    record: { kind: 'label/candidature', id, title, listedOn: path },
    crumbs: publicCrumbs(lang, slug, title),
    questions: [
      { kind: 'said', name: 'title', label: words.title[lang] },
      { kind: 'text', name: 'carrier', label: pastWords.carrier[lang] },
      ...aimQuestions(lang, call).map((one) => ({ ...one, optional: aim.territory === '' })),
      { kind: 'said', name: 'about', label: pastWords.about[lang], lines: 4, optional: true },
    ],
    saved: { ...saidFields('title', title), ...saidFields('about', about), carrier, ...aim },
    withdrawable: false,
    isPrivate: true,
  }),
  act: async ({ ctx, lang }, { id, call, aim }, request) => {
    const { values, text } = request.form;
    // A program written before these fields existed sends neither.
    const isChanged = Object.entries(aim).some(
      ([name, saved]) => name in values && text(name).replaceAll('\r', '') !== saved,
    );
    if (!isChanged) {
      const { variant: _, territory: __, ...former } = request.former;
      return correctTitle(ctx, id, { ...request, former }, null);
    }
    const read = readAim(request.form, call.content);
    return read.ok
      ? correctTitle(ctx, id, request, read.value)
      : refuse(...read.refusals.map((fault) => wordedFault(fault, lang)));
  },
  refusals: titleRefusals,
});

export const waiverCorrection = untypedCorrectionScreens({
  load: async (visit) => {
    const file = await onDesk(visit);
    const waivers = await listWaivers(visit.ctx, file.id, all);
    return { file, waiver: found(waivers.find((one) => one.item === visit.params['key'])) };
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
      questions: [
        { kind: 'said', name: 'why', label: w.why, lines: 3 },
        { kind: 'text', name: 'basis', label: w.basis, hint: w.basisHint, optional: basis === null },
      ],
      saved: { ...saidFields('why', reason), basis },
    };
  },
  act: ({ ctx }, { file }, request) => correctWaiver(ctx, file.id, request),
  refusals,
});

export const meetingCorrection = untypedCorrectionScreens({
  load: async (visit) => {
    const { slug } = await knownCandidature(visit);
    const { id } = await followedCandidature(visit.ctx, visit.viewer, slug);
    return {
      id,
      path: `/candidatures/${slug}/suivi`,
      meeting: named(visit, await listMeetings(visit.ctx, id, all)),
    };
  },
  page: ({ lang }, { path, meeting: { id, heldOn, present, said } }) => {
    const w = inLang(followUpWords, lang);
    const title = {
      fr: words.meeting.fr(formatPartialDate(heldOn, 'fr')),
      en: words.meeting.en(formatPartialDate(heldOn, 'en')),
    };
    return {
      record: { kind: 'label/meeting', id, title, listedOn: path },
      crumbs: [{ path, label: w.title }],
      questions: [
        { kind: 'day', name: 'held_on', label: w.heldOn },
        { kind: 'text', name: 'present', label: w.present, hint: w.presentHint, maxlength: 1000 },
        { kind: 'long', name: 'said', label: w.saidThen, lines: 6, maxlength: 5000 },
      ],
      saved: { held_on: heldOn, present, said },
    };
  },
  act: ({ ctx }, { id }, request) => correctMeeting(ctx, id, request),
  refusals,
});

export const findingCorrection = untypedCorrectionScreens({
  load: async (visit) => {
    const file = await onDesk(visit);
    return { file, finding: named(visit, (await readAudit(visit.ctx, file.id, all))?.findings) };
  },
  page: ({ lang }, { file, finding }) => ({
    record: {
      kind: 'label/finding',
      id: finding.id,
      title: words.finding,
      listedOn: `/instruction/${file.slug}/audit`,
    },
    crumbs: [{ path: `/instruction/${file.slug}/audit`, label: auditWords.title[lang] }],
    questions: [{ kind: 'long', name: 'said', label: words.text[lang], lines: 6 }],
    saved: { said: finding.said },
    isPrivate: true,
  }),
  act: ({ ctx }, { file }, request) => correctFinding(ctx, file.id, request),
  refusals,
});

export const sessionCorrection = untypedCorrectionScreens({
  load: async ({ ctx, params }) => found(await findSession(ctx, params['session'] ?? '')),
  page: ({ lang }, { id, slug, title, sitsOn }) => ({
    record: { kind: 'label/session', id, title, listedOn: `/jury/${slug}` },
    crumbs: [{ path: `/jury/${slug}`, label: title[lang] }],
    questions: [
      { kind: 'said', name: 'title', label: words.title[lang] },
      { kind: 'day', name: 'sitsOn', label: words.day[lang], hint: words.dayHint[lang], optional: true },
    ],
    saved: { ...saidFields('title', title), sitsOn },
    withdrawable: false,
    isPrivate: true,
  }),
  act: ({ ctx }, _, request) => correctSession(ctx, request),
  refusals,
});

export const whatIfCorrection = untypedCorrectionScreens({
  load: async (visit) => {
    const session = found(await findSession(visit.ctx, visit.params['session'] ?? ''));
    return { session, kept: named(visit, await keptWhatIfs(visit.ctx, session.id, all)) };
  },
  page: ({ lang }, { session, kept: { id, name } }) => ({
    record: {
      kind: 'label/what_if',
      id,
      title: { fr: name, en: name },
      listedOn: `/jury/${session.slug}/hypotheses`,
    },
    crumbs: [{ path: `/jury/${session.slug}/hypotheses`, label: whatIfWords.title[lang] }],
    questions: [{ kind: 'text', name: 'name', label: words.name[lang] }],
    saved: { name },
    isPrivate: true,
  }),
  act: ({ ctx }, { session }, request) => correctWhatIf(ctx, session.id, request),
  refusals,
});
