// Reads what the proposed slides show, and puts them in the talk's order.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import {
  everyEpci,
  type Finding,
  findingPrefix,
  isWeakness,
  keptFindings,
  territoriesNamed,
} from '#register/public.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import type { Plan, PlanAction } from '../../model/plan.rules.ts';
import { planPrefix } from '../../model/rich-answer.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import type { DossierFacts } from '../council-note/facts.queries.ts';
import { councilPlan } from '../council-note/financing.rules.ts';
import type { NoteContent } from '../council-note/rules.ts';
import { championsId } from '../dossier/embeds/champions.queries.ts';
import { planAnswerBlock } from '../dossier/embeds/plan-block.queries.ts';
import { findBlock } from '../dossier/embeds/resolve.queries.ts';
import { directoryReader } from '../dossier/figures/counts.queries.ts';
import { filedPlan } from '../plan/filed.rules.ts';
import { openingProposal, type Request, requestProposal } from './decision.component.ts';
import { deckWords } from './deck.messages.ts';
import { dossierProposals, figuresProposal } from './dossier.component.ts';
import { coverKey } from './plan.rules.ts';
import { projectProposals, questionProposals } from './project.component.ts';
import { fitted, type Proposal, type TalkSlide } from './talk.rules.ts';
import {
  championsProposal,
  dataKey,
  dataProposal,
  findingProposal,
  supportersProposal,
} from './territory.component.ts';

/** Of the two strengths that are proposed. */
const strengthMinutes = [2, 1];

function coverProposal(note: NoteContent | null, { candidature, draft }: DossierFacts, lang: Lang): Proposal {
  const w = inLang(deckWords, lang);
  const { cover, label } = draft;
  const slide: TalkSlide = {
    kind: 'cover',
    title: candidature.title[lang],
    lines: [
      w.call(candidature.call.name[lang]),
      ...(label ? [labelRequestWords.askedIs[lang](label.name[lang])] : []),
      w.carrier(candidature.carrier),
      ...(note ? [w.council(note.council)] : []),
    ],
    picture: cover
      ? { sha256: cover.sha256, width: cover.width, height: cover.height, alt: cover.alt[lang] }
      : null,
    source: cover?.credit ?? '',
  };
  return { key: coverKey, slide, minutes: 1, notes: w.coverNotes(slide.title, candidature.carrier) };
}

/** Null unless this is the name of one group of communes, and of nothing else. */
function inhabitantsOf(council: string): number | null {
  const [territory, other] = territoriesNamed(council);
  if (!territory || other) return null;
  return everyEpci().find(({ code }) => code === territory.code)?.population ?? null;
}

function requestOf(note: NoteContent | null, facts: DossierFacts, plan: Plan, lang: Lang): Request {
  const w = inLang(deckWords, lang);
  const { candidature, draft, closes } = facts;
  const closing = closes ? [w.closes(formatPartialDate(closes, lang))] : [];
  return {
    lang,
    plan,
    note,
    inhabitants: note && plan.years.length > 0 ? inhabitantsOf(note.council) : null,
    label: draft.label?.name[lang],
    isExternal: candidature.isExternal,
    terms: [w.call(candidature.call.name[lang]), w.carrier(candidature.carrier), ...closing],
  };
}

/** Two strengths, the published champions, then a weakness. The other weaknesses wait for questions. */
async function territoryProposals(
  directory: Ctx | null,
  kept: readonly Finding[],
  { candidature, draft, plan }: DossierFacts,
  lang: Lang,
): Promise<Proposal[]> {
  const answersTo = ({ key }: Finding): PlanAction[] =>
    plan.actions.filter(({ finding }) => finding?.isAnswered && finding.key === key);
  const answered = kept.filter((one) => answersTo(one).length > 0);
  const others = kept.filter((one) => !answered.includes(one));
  const strong = others.filter((one) => !isWeakness(one));
  const share = strong.find((one) => one.key === 'champions-funds');
  const champions = directory ? await championsProposal(directory, share, lang) : [];
  const strengths = [
    ...strong.flatMap((one) =>
      one === share && champions.length > 0 ? champions : findingProposal(one, [], lang),
    ),
    ...(share ? [] : champions),
    ...figuresProposal(candidature.call.content, draft, lang),
  ];
  return [
    ...strengths.map((one, at) => ({
      ...one,
      givesWay: at >= strengthMinutes.length,
      minutes: strengthMinutes[at] ?? 1,
      isOptional: at >= strengthMinutes.length && (one.key !== championsId || one.isOptional === true),
    })),
    ...[...answered, ...others.filter(isWeakness)].map((one, at) => ({
      ...findingProposal(one, answersTo(one), lang),
      ...(at > 0 && { minutes: 0 }),
    })),
  ];
}

/** A data block of the directory that no answer shows. It is counted only where a slide asks for it. */
export async function readDataProposal(
  ctx: Ctx,
  candidature: Candidature,
  key: string,
  lang: Lang,
): Promise<Proposal | undefined> {
  if (key !== 'landscape' && !key.startsWith('data-') && !key.startsWith(findingPrefix)) return undefined;
  const block = await findBlock(ctx, candidature, [], key.replace(/^data-/, ''));
  return block ? dataProposal(block, lang) : undefined;
}

/** A dossier's blocks name every funder, so a slide draws them again from the plan that its audience may read. */
function withAudiencePlan(proposal: Proposal, plan: Plan, at: Date, lang: Lang): Proposal[] {
  if (!proposal.key.startsWith(dataKey(planPrefix))) return [proposal];
  const block = planAnswerBlock(filedPlan(plan), proposal.key.replace(/^data-/, ''), at);
  return block ? [dataProposal(block, lang)] : [];
}

/** `note` is that of the council to which the talk is given, if any. `wanted` are the keys that the stored talk has. */
export async function readProposals(
  ctx: Ctx,
  note: NoteContent | null,
  facts: DossierFacts,
  wanted: readonly string[],
  lang: Lang,
): Promise<Proposal[]> {
  const { candidature, draft, supporters } = facts;
  const directory = await directoryReader({ ...ctx, seesTeamOnly: false }, candidature.id);
  const kept = directory ? await keptFindings(directory, 'dossier') : [];
  // An action keeps the words that its finding had, which may no longer be true or public.
  const actions = facts.plan.actions.map((action) => ({ ...action, finding: null }));
  const plan = note ? councilPlan({ ...facts.plan, actions }, note) : { ...facts.plan, actions };
  const request = requestOf(note, facts, plan, lang);
  const all = [
    coverProposal(note, facts, lang),
    ...openingProposal(request),
    ...(await territoryProposals(directory, kept, facts, lang)),
    ...projectProposals(plan, lang, note !== null),
    ...dossierProposals(candidature.call.content, draft, lang),
    ...(await supportersProposal(directory, supporters, lang)),
    requestProposal(request),
    ...questionProposals(plan, lang),
  ];
  const proposals = all.filter(({ key }, at) => all.findIndex((one) => one.key === key) === at);
  for (const key of new Set(wanted).difference(new Set(proposals.map((one) => one.key)))) {
    const proposal = await readDataProposal(ctx, candidature, key, lang);
    if (proposal) proposals.push(proposal);
  }
  return fitted(proposals).flatMap((one) => withAudiencePlan(one, plan, ctx.now(), lang));
}
