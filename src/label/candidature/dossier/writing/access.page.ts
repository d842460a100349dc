import type { Lang } from '#kit/base/i18n.ts';
import { hiddenField } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { hiddenFromDemo } from '#people/public.ts';
import type { CallQuestion } from '../../../model/call-content.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { questionPlace } from '../answers/rules.ts';
import { readTeamwork } from './queries.ts';
import { questionAddress, type Teamwork } from './rules.ts';

export interface OwnQuestion {
  readonly candidature: Candidature;
  readonly question: CallQuestion;
  /** Of the page where it is answered. */
  readonly path: string;
}

export interface Discussion extends OwnQuestion {
  readonly work: Teamwork;
  /** The page that its forms lead back to. */
  readonly from: 'question' | 'comments';
}

export async function ownQuestion(visit: Visit): Promise<OwnQuestion> {
  const candidature = await ownDossier(visit);
  const { question } = found(questionPlace(candidature.call.content, visit.params['key'] ?? ''));
  return { candidature, question, path: questionAddress(candidature.slug, question.key) };
}

export async function visibleTeamwork(visit: Visit, candidature: Candidature): Promise<Teamwork> {
  return readTeamwork(visit.ctx, candidature, await hiddenFromDemo(visit));
}

export async function ownDiscussion(visit: Visit): Promise<Discussion> {
  const own = await ownQuestion(visit);
  const from = (await hiddenField(visit, 'from')) === 'question' ? 'question' : 'comments';
  return { ...own, from, work: await visibleTeamwork(visit, own.candidature) };
}

export function discussionAddress({ path, from }: Discussion): string {
  return from === 'question' ? `${path}#commentaires` : `${path}/commentaires`;
}

export function questionCrumbs(lang: Lang, { candidature, question, path }: OwnQuestion): Crumb[] {
  return [...dossierFrame(lang, candidature).crumbs, { path, label: question.ask[lang] }];
}
