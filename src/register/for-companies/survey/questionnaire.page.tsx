// The page behind a personal link. The link may have been forwarded: it shows no address, private column or confidential value.

import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { fieldQuestion } from '#kit/fields/form.ts';
import { pictureAccept } from '#kit/files/photo-upload.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { textsOf } from '#kit/questionnaire/answers.ts';
import type { AnswerFault } from '#kit/questionnaire/evaluate.ts';
import { evaluateFilling, type Filling, openFilling } from '#kit/questionnaire/filling.ts';
import { fillingQuestion } from '#kit/questionnaire/filling-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { AccessOffer } from '#register/actors/core/access-offer.component.tsx';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { editFaults } from '#register/actors/fields/queries.ts';
import { askedFields } from '#register/actors/fields/town-question.rules.ts';
import type { FigureChoices } from '#register/actors/figures/data/choices.rules.ts';
import { storeLogo } from '#register/actors/logos/actions.ts';
import { logoRefusals, logoWords } from '#register/actors/logos/messages.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import { logoLimits } from '#register/actors/logos/rules.ts';
import { layerHint } from '#register/actors/model/taxonomy.rules.ts';
import { readGroupChoices } from '#register/actors/publishing/queries.ts';
import { type OwnDetails, ownDetails } from '#register/community/companies/reader.queries.ts';
import { contactRefusals } from '#register/community/contacts/messages.ts';
import { linkAnswerRefusals } from '../link-proposals/messages.ts';
import { readCompanyLinks } from '../link-proposals/queries.ts';
import {
  type LinkNamesFault,
  linkTexts,
  readSurveyLinks,
  surveyLinksQuestion,
} from '../link-proposals/questions.component.ts';
import type { CompanyLinks } from '../link-proposals/rules.ts';
import { needRefusals } from '../needs/messages.ts';
import { waitingTexts } from '../own-page/answers.queries.ts';
import { withPitchInItsLanguage } from '../own-page/pitch.rules.ts';
import { formValues, joinSorted, readTyped, sortValues, type TypedFault } from './answer.rules.ts';
import { deadlineText } from './deadline.rules.ts';
import { type Holdings, readHoldings } from './held.queries.ts';
import { titleIn } from './language.messages.ts';
import { questionnaireWords, surveyRefusals } from './messages.ts';
import { needsContent, readNeedAnswers } from './needs.component.ts';
import { readOutdated, withoutOutdated } from './outdated.queries.ts';
import { ownTexts, valueKey, valuesOf } from './own-questions.rules.ts';
import { findLink, readCampaigns, type SurveyLink } from './queries.ts';
import { saveAnswer, whyClosed } from './questionnaire.actions.ts';
import {
  type Campaign,
  figureFields,
  hiddenFigureKeys,
  profileKeys,
  surveyFields,
  type Values,
} from './questions.rules.ts';

interface Questionnaire extends Holdings {
  readonly link: SurveyLink & { readonly token: string };
  readonly campaign: Campaign;
  readonly held: Values;
  readonly shown: Values;
  readonly filling: Filling;
  readonly needs: FormContent;
  readonly companyLinks: CompanyLinks;
  readonly hasLogo: boolean;
  readonly figureChoices: FigureChoices;
  /** Only for one of the company's people, signed in. */
  readonly respondent: OwnDetails | null;
  readonly closed: ReturnType<typeof whyClosed>;
}

/** Saving the form again must not bring back a text or a need that was edited since. */
async function withoutOldAnswers({ ctx }: Visit, campaign: Campaign, link: SurveyLink): Promise<SurveyLink> {
  const { last } = link;
  if (last === null) return link;
  const asked = new Set(surveyFields(campaign).map((field) => field.key));
  const edits = [...((await readOutdated(ctx, campaign, [last])).get(last.id) ?? [])];
  const dropped = edits.filter(
    ([key, { side }]) => !asked.has(key) && (side === 'company' || !(key in last.confidential)),
  );
  return { ...link, last: withoutOutdated(last, new Map(dropped)) };
}

async function load(visit: Visit): Promise<Questionnaire> {
  const {
    ctx,
    lang,
    params: { token = '' },
  } = visit;
  const stored = await findLink(ctx, token);
  if (stored === null) throw new Stop('NOT_FOUND', questionnaireWords.unknown);
  const campaign = found((await readCampaigns(ctx)).find((one) => one.id === stored.campaignId));
  const link = await withoutOldAnswers(visit, campaign, stored);
  const holdings = await readHoldings(ctx, campaign, [link.actorId], 'public');
  // An edit of its page that waits for the team is neither asked nor proposed again.
  const waiting = Object.entries(await waitingTexts(visit, link.actorId));
  const held = {
    ...found(holdings.byActor.get(link.actorId)).values,
    ...Object.fromEntries(waiting.filter(([key]) => profileKeys.includes(key))),
  };
  const blanks = Object.fromEntries(surveyFields(campaign).map((field) => [field.key, null]));
  const shown = link.last ? { ...held, ...blanks, ...link.last.answers } : held;
  const items = campaign.questionnaire.items.map((item) => {
    const isKept = valueKey(item) in (link.last?.confidential ?? {});
    if (!isKept && !holdings.columns.has(valueKey(item))) return item;
    const note = isKept ? questionnaireWords.kept : questionnaireWords.published;
    const hint = {
      fr: `${item.hint?.fr ?? ''} ${note.fr}`.trim(),
      en: `${item.hint?.en ?? ''} ${note.en}`.trim(),
    };
    // A confidential answer is not shown again, and a blank keeps it.
    return { ...item, hint, ...(isKept && { required: false }) };
  });
  const questionnaire = { ...campaign.questionnaire, items };
  return {
    filling: await openFilling(visit, {
      questionnaire,
      stored: ownTexts(questionnaire, shown, lang),
    }),
    ...holdings,
    link: { ...link, token },
    campaign,
    held,
    shown,
    needs: needsContent(shown, link.last?.confidential ?? {}, lang, civilDay(ctx.now())),
    companyLinks: await readCompanyLinks(ctx.db, link.actorId),
    hasLogo: Boolean(link.last?.logo) || (await actorLogos(ctx, [link.slug])).size > 0,
    figureChoices: await readGroupChoices(ctx.db, link.actorId),
    respondent: await ownDetails(visit, link.actorId),
    closed: whyClosed(ctx, link, campaign),
  };
}

export function profileQuestions(fields: readonly Field[], lang: Lang): Question[] {
  return askedFields(fields).map((field) => profileQuestion(field, lang));
}

/** The long list of sectors is folded, so that the page stays short on a phone. */
function profileQuestion(field: Field, lang: Lang): Question {
  const hints: Partial<Record<string, Said>> = {
    active_from: questionnaireWords.activeFromHint,
    layer: layerHint,
  };
  const question = fieldQuestion(field, lang, hints[field.key]?.[lang] ?? '');
  if (field.key !== 'domains') return question;
  return {
    kind: 'group',
    name: 'sectors',
    label: questionnaireWords.sectors[lang],
    folded: 'always',
    questions: [question],
  };
}

export function surveyQuestion(field: Field, lang: Lang, hint: string): Question {
  const question = fieldQuestion(field, lang, hint);
  return field.type === 'number' ? { ...question, kind: 'number' } : question;
}

export function authorSection(lang: Lang, isEmailKnown = false): Question {
  const w = inLang(questionnaireWords, lang);
  const questions: Question[] = [
    { kind: 'text', name: 'author', label: w.author, autocomplete: 'name' },
    {
      kind: 'email',
      name: 'email',
      label: w.email,
      ...(isEmailKnown && { optional: true, hint: w.knownEmailHint }),
    },
  ];
  return { kind: 'section', name: 'you', label: w.you, hint: w.youHint, questions };
}

/** A SIREN is refused when it is an individual's. */
export async function sirenFaults({ ctx, lang }: Visit, values: Values): Promise<TypedFault[]> {
  const faults = await editFaults(ctx, [{ actorId: '', key: 'siren', value: values['siren'] ?? null }]);
  return [...faults.values()].map(({ code, message }) => ({ field: 'siren', code, sentence: message[lang] }));
}

function questionsOf(
  lang: Lang,
  { campaign, profile, columns, link, hasLogo, filling, needs, figureChoices, respondent }: Questionnaire,
): Question[] {
  const w = inLang(questionnaireWords, lang);
  const kept = link.last?.confidential ?? {};
  const ask = (field: Field): Question => {
    if (field.key in kept) return surveyQuestion(field, lang, w.kept);
    if (hiddenFigureKeys(figureChoices).includes(field.key)) return surveyQuestion(field, lang, w.hidden);
    if (field.key === 'raised') return surveyQuestion(field, lang, w.raisedHint);
    return surveyQuestion(field, lang, columns.has(field.key) ? w.published : '');
  };
  const logo: Question = {
    kind: 'files',
    name: 'files',
    label: w.logo,
    hint: hasLogo ? w.logoKept : logoWords.fileHint[lang],
    accept: pictureAccept,
    optional: true,
  };
  // Questions that start with their own title need no other.
  const [first] = campaign.questionnaire.items;
  const own: Question = {
    kind: 'section',
    name: 'own',
    label: w.questions,
    questions: [fillingQuestion(filling)],
  };
  const choices = surveyFields(campaign).map((field) => ({ value: field.key, label: field.label[lang] }));
  const forget: Question = { kind: 'tick', name: 'forget', label: w.forget, optional: true };
  return [
    {
      kind: 'section',
      name: 'profile',
      label: w.profile,
      hint: w.profileHint,
      questions: [...profileQuestions(profile, lang), surveyLinksQuestion(lang), logo],
    },
    {
      kind: 'section',
      name: 'figures',
      label: w.figures,
      hint: w.figuresHint,
      questions: figureFields(campaign).map(ask),
    },
    ...(first ? [first.kind === 'section' ? fillingQuestion(filling) : own] : []),
    {
      kind: 'ticks',
      name: 'confidential',
      label: w.confidential,
      hint: w.confidentialHint,
      choices,
      optional: true,
    },
    ...(needs.questions ?? []),
    ...(Object.keys(kept).length > 0 ? [forget] : []),
    authorSection(lang, link.contactEmail !== null && !respondent),
  ];
}

/** The answers that start as confidential. A turnover that is not public yet is, unless the company has said otherwise. */
function tickedKeys({ link: { last }, shown, figureChoices }: Questionnaire): string[] {
  const usual = shown['turnover'] === null && figureChoices.accounts !== 'public' ? ['turnover'] : [];
  return [
    ...new Set([...(last ? Object.keys(last.confidential) : usual), ...hiddenFigureKeys(figureChoices)]),
  ];
}

function questionnairePage(visit: Visit, thing: Questionnaire): ActPage {
  const { lang } = visit;
  const { campaign, profile, shown, closed, link, respondent } = thing;
  const { last } = link;
  const w = inLang(questionnaireWords, lang);
  const frame = {
    kicker: link.actorName,
    title: titleIn(campaign, lang),
    crumbs: [],
    headers: { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' },
    questions: questionsOf(lang, thing),
    button: w.send,
    after: link.hasContact && visit.viewer.personId === null && <AccessOffer visit={visit} />,
  };
  if (closed) return { ...frame, closed: surveyRefusals[closed][lang] };
  return {
    ...frame,
    lead: w.lead(link.team, deadlineText(campaign.closesOn, lang)),
    before:
      last?.state === 'refused' ? (
        <Notice kind="warning" text={w.refused} />
      ) : (
        last && (
          <Notice
            kind="success"
            text={last.isCorrected ? w.corrected : w.saved(formatDay(new Date(last.at), lang))}
          />
        )
      ),
    values: { author: respondent?.name ?? link.contactName ?? '', email: respondent?.email ?? '' },
    saved: {
      ...formValues([...profile, ...figureFields(campaign)], shown, lang),
      ...thing.filling.saved,
      ...thing.needs.saved,
      ...linkTexts(thing.companyLinks),
      confidential: tickedKeys(thing),
    },
  };
}

function readOwnAnswers(form: Form, filling: Filling): Result<Values, AnswerFault> {
  const { answers, faults } = evaluateFilling(filling, textsOf(form));
  return faults.length > 0 ? refuse(...faults) : ok(valuesOf(filling.questionnaire, answers));
}

type NeedFault = FormRefusal<keyof typeof needRefusals>;

const refusals = {
  ...logoRefusals,
  ...contactRefusals,
  ...needRefusals,
  ...linkAnswerRefusals,
  ...surveyRefusals,
};

/** /territoire/questionnaire/:token */
export const questionnaireForm: ActScreens = actScreens<Questionnaire, keyof typeof refusals, null>({
  load,
  revise: ({ filling }) => filling.revision,
  page: questionnairePage,
  act: async (visit, loaded, { form, files: [file] }) => {
    const { link, campaign, profile, held, shown, closed, filling, figureChoices } = loaded;
    if (closed) return refuse(closed);
    const isAddressee = !loaded.respondent && (!link.contactName || form.text('author') === link.contactName);
    const knownEmail = isAddressee ? link.contactEmail : null;
    const typed = readTyped(form, [...profile, ...figureFields(campaign)], shown, visit.lang, knownEmail);
    const own = readOwnAnswers(form, filling);
    const kept = form.text('forget') === '' ? (link.last?.confidential ?? {}) : {};
    const posted = { form, lang: visit.lang, today: civilDay(visit.ctx.now()) };
    const needs = await readNeedAnswers(posted, held, {
      answers: link.last?.answers ?? {},
      confidential: kept,
    });
    const linked = await readSurveyLinks(posted, loaded.companyLinks);
    if (!typed.ok || !own.ok || !needs.ok || !linked.ok)
      return refuse<TypedFault | AnswerFault | NeedFault | LinkNamesFault>(
        ...(typed.ok ? [] : typed.refusals),
        ...(linked.ok ? [] : linked.refusals),
        ...(own.ok ? [] : own.refusals),
        ...(needs.ok ? [] : (needs.refusals as readonly NeedFault[])),
      );
    const marked = [...form.all('confidential'), ...hiddenFigureKeys(figureChoices)];
    const sorted = joinSorted(
      sortValues(
        { ...withPitchInItsLanguage(typed.value.values, held), ...own.value },
        { profile, held, marked, kept },
      ),
      needs.value,
    );
    const faults = await sirenFaults(visit, sorted.answers);
    if (faults.length > 0) return refuse(...faults);
    const logo = file ? await storeLogo(visit.ctx, file) : ok(link.last?.logo ?? null);
    return logo.ok
      ? saveAnswer(visit.ctx, link, { ...typed.value, ...sorted, logo: logo.value }, linked.value)
      : logo;
  },
  refusals,
  statuses: { EXPIRED: 410, ACCEPTED: 409 },
  files: logoLimits,
  next: (_, { path }) => path,
});
