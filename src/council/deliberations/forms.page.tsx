import { z } from 'zod';
import type { Lang } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { OwnAssembly } from '../assemblies/queries.ts';
import { assemblyOfOrganisation } from '../assemblies/queries.ts';
import { readFields, refusalsIn } from '../core/form.rules.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { actsMatters } from '../law/acts-matter.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { countNames } from '../model/deliberation.rules.ts';
import { sourceFields, sourceOf, sourceTogether } from '../model/source.component.tsx';
import { completeDeliberation, numberDeliberation } from './complete.actions.ts';
import { blockWords, deliberationFormWords } from './messages.ts';
import { isPublished } from './numbering.queries.ts';
import { readDeliberation } from './queries.ts';
import { enterSiret } from './siret.actions.ts';

const refusals = refusalsIn(deliberationFormWords);
const numberSchema = z
  .object({
    number: z.string().trim().max(60, 'NUMBER_OVER_15_CHARACTERS').default(''),
    matterCode: z.string(),
    matterRank: z.coerce.number().int().min(0),
    ...sourceFields,
  })
  .check(sourceTogether);

/** Stores the corrected extracts of a sitting, which the publication feature draws. */
export type IssueExtracts = (visit: Visit, sittingSlug: string) => Promise<void>;

/** /conseil/deliberations/:slug/numero: the form of the secretariat of that assembly, « introuvable » for others. */
export const numberForm = (issue: IssueExtracts): ActScreens =>
  actScreens({
    load: async (visit) => {
      const act = await ownDeliberation(visit);
      return { ...act, isFinal: act.number !== null && (await isPublished(visit.ctx.db, act.id)) };
    },
    page: ({ lang }, { slug, title, number, matter, matterRank, standing, isFinal }) => {
      const w = inLang(deliberationFormWords, lang);
      const choices = actsMatters.map(({ code, name }) => ({ value: code, label: `${code} ${name[lang]}` }));
      const matterCode: Question = {
        kind: 'choice',
        name: 'matterCode',
        label: w.matter,
        hint: w.matterHint,
        prompt: w.matterNone,
        choices,
      };
      return {
        title: w.numberTitle,
        lead: w.numberLead,
        button: w.save,
        crumbs: [
          { path: '/conseil/deliberations', label: w.deliberations },
          { path: `/conseil/deliberations/${slug}`, label: title[lang] },
        ],
        before: (
          <>
            {isFinal && number !== null && <p>{w.numbered(number.text)}</p>}
            {matter !== null && <p>{w.matterNow(matter.code, matter.name[lang])}</p>}
          </>
        ),
        hidden: { matterRank: String(matterRank), keepPublished: 'yes' },
        values: { matterCode: matter?.code ?? '' },
        saved: isFinal || number === null ? undefined : { number: number.text },
        questions: !isFinal
          ? [
              { kind: 'text', name: 'number', label: w.number, hint: w.numberHint },
              matterCode,
              ...documentQuestions(lang, standing !== 'historical'),
            ]
          : [matterCode],
      };
    },
    act: async (visit, { slug }, { form, once }) => {
      const read = readFields(form, numberSchema, refusals);
      if (!read.ok) return read;
      const { number, matterCode, matterRank } = read.value;
      const keepPublished = form.text('keepPublished') !== '';
      const given = {
        slug,
        number,
        matterCode,
        matterRank,
        keepPublished,
        once,
        source: sourceOf(read.value),
      };
      const done = await numberDeliberation(visit.ctx, visit.viewer, given);
      for (const sitting of done.ok ? done.value.corrected : []) await issue(visit, sitting);
      return done;
    },
    refusals,
  });

async function ownDeliberation(visit: Visit): Promise<Deliberation> {
  const one = await readDeliberation(visit.ctx, visit.params['slug'] ?? '');
  if (!one || !may(visit.viewer, deliberationPermissions, 'deliberation.number', one.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  return one;
}

const count = z
  .string()
  .trim()
  .regex(/^\d{0,3}$/, 'COUNT_INVALID')
  .transform((text) => (text === '' ? null : Number(text)));
const completeSchema = z.object({
  date: z
    .string()
    .trim()
    .transform((text) => (text === '' ? null : text)),
  inOffice: count,
  present: count,
  represented: count,
  for: count,
  against: count,
  abstain: count,
  wordingFr: z.string().trim().min(1, 'WORDING_REQUIRED').max(300, 'TOO_LONG'),
  wordingEn: z.string().trim().max(300, 'TOO_LONG').default(''),
  reason: z.string().trim().min(1, 'REASON_REQUIRED').max(300, 'TOO_LONG'),
  sourceTitle: z.string().trim().min(1, 'SOURCE_TITLE_REQUIRED').max(200, 'TOO_LONG'),
  sourceUrl: sourceFields.sourceUrl,
  version: z.coerce.number().int().min(1),
});

/** /conseil/deliberations/:slug/complement: for the secretariat, and only where the vote was not held here. */
export const completionForm: ActScreens = actScreens({
  load: historicalHere,
  page: ({ lang }, { slug, title, date, counts, wording, versions }) => {
    const w = inLang(deliberationFormWords, lang);
    return {
      title: w.completeTitle,
      lead: w.completeLead,
      button: w.save,
      crumbs: [
        { path: '/conseil/deliberations', label: w.deliberations },
        { path: `/conseil/deliberations/${slug}`, label: title[lang] },
      ],
      hidden: { version: String(versions.length) },
      values: {
        date: date ?? '',
        ...Object.fromEntries(countNames.map((name) => [name, `${counts[name].value ?? ''}`])),
        wordingFr: wording.fr,
        wordingEn: wording.en,
      },
      questions: [
        { kind: 'day', name: 'date', label: w.date, hint: `${w.dateHint} ${w.onRecord(date ?? w.unknown)}` },
        ...countNames.map(
          (name): Question => ({
            kind: 'number',
            name,
            label: blockWords[name][lang],
            hint: w.onRecord(`${counts[name].value ?? w.unknown}`),
          }),
        ),
        { kind: 'text', name: 'wordingFr', label: w.wordingFr },
        { kind: 'text', name: 'wordingEn', label: w.wordingEn, optional: true },
        { kind: 'text', name: 'reason', label: w.reason, hint: w.reasonHint },
        ...documentQuestions(lang),
      ],
    };
  },
  act: async (visit, { slug }, { form, once }) => {
    const read = readFields(form, completeSchema, refusals);
    if (!read.ok) return read;
    const { sourceTitle, sourceUrl, inOffice, present, represented, for: inFavour, ...typed } = read.value;
    return await completeDeliberation(visit.ctx, visit.viewer, {
      ...typed,
      once,
      slug,
      wordingEn: typed.wordingEn || typed.wordingFr,
      counts: {
        inOffice,
        present,
        represented,
        for: inFavour,
        against: typed.against,
        abstain: typed.abstain,
      },
      source: { title: sourceTitle, url: sourceUrl },
    });
  },
  refusals,
});

async function historicalHere(visit: Visit): Promise<Deliberation> {
  const one = await readDeliberation(visit.ctx, visit.params['slug'] ?? '');
  const organisation = one?.assembly.organisationId;
  if (
    one?.standing !== 'historical' ||
    !may(visit.viewer, deliberationPermissions, 'deliberation.complete', organisation)
  )
    throw new Stop('NOT_FOUND');
  return one;
}

const siretSchema = z.object({
  siret: z.string().trim().min(1, 'SIRET_REQUIRED').max(40, 'SIRET_PATTERN'),
  sourceTitle: z.string().trim().min(1, 'SOURCE_TITLE_REQUIRED').max(200, 'TOO_LONG'),
  sourceUrl: sourceFields.sourceUrl,
});

/** /conseil/siret: the SIRET of the assembly this person keeps the secretariat of. */
export const siretForm: ActScreens = actScreens({
  load: ownAssembly,
  page: ({ lang }, { name, siret, siretSource }) => {
    const w = inLang(deliberationFormWords, lang);
    return {
      kicker: name,
      title: w.siretTitle,
      lead: w.siretLead,
      button: w.save,
      crumbs: [{ path: '/conseil', label: w.council }],
      saved: {
        siret: siret ?? '',
        sourceTitle: siretSource?.title ?? '',
        sourceUrl: siretSource?.url ?? '',
      },
      questions: [{ kind: 'text', name: 'siret', label: w.siret }, ...documentQuestions(lang)],
    };
  },
  act: async (visit, _assembly, { form, once }) => {
    const read = readFields(form, siretSchema, refusals);
    if (!read.ok) return read;
    const { siret, sourceTitle: title, sourceUrl: url } = read.value;
    return await enterSiret(visit.ctx, visit.viewer, { siret, source: { title, url }, once });
  },
  refusals,
});

async function ownAssembly(visit: Visit): Promise<OwnAssembly> {
  return found(await assemblyOfOrganisation(visit.ctx, visit.viewer.acting?.organisationId ?? ''));
}

/** The document that a fact comes from. */
function documentQuestions(lang: Lang, optional = false): Question[] {
  const w = inLang(deliberationFormWords, lang);
  return [
    { kind: 'text', name: 'sourceTitle', label: w.sourceTitle, hint: w.sourceTitleHint, optional },
    { kind: 'url', name: 'sourceUrl', label: w.sourceUrl, optional: true },
  ];
}
