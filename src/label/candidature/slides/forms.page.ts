import type { Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Plan } from '../../model/plan.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { readDossierFacts } from '../council-note/facts.queries.ts';
import { managedCandidature } from '../dossier/pieces/forms.page.ts';
import { arrangeSlide } from './actions.ts';
import { type Audience, councilsOf } from './audiences.component.ts';
import { readTalk, type Talk } from './deck.component.ts';
import { slideRefusals } from './messages.ts';
import { noCouncil, talkPath, ways } from './plan.rules.ts';
import { readStoredTalk } from './queries.ts';
import { sourceKey } from './talk.rules.ts';
import { dataKey } from './territory.component.ts';

export interface TeamTalk extends Talk {
  readonly candidature: Candidature;
  readonly plan: Plan;
  readonly councils: readonly Audience[];
  /** The id of the council to which it is given, or `noCouncil`. */
  readonly council: string;
  /** Of the slides, whatever the page's. */
  readonly lang: Lang;
  /** Of the slide that a form is about. */
  readonly key: string;
}

export function ownColour({ site: { identity } }: Visit, { organisationId }: Candidature): string | null {
  return (identity.territoryId === organisationId && identity.colour) || null;
}

/** A file does not count the dossier's blocks that no slide shows, so its talk lacks them among the `others`. */
export async function loadTalk(visit: Visit, use: 'page' | 'file' = 'page'): Promise<TeamTalk> {
  const { ctx, url } = visit;
  const candidature = await managedCandidature(visit);
  if (candidature.standing === 'historical') throw new Stop('NOT_FOUND');
  const shown = use === 'file' ? (await readStoredTalk(ctx.db, candidature.id)).map(sourceKey) : null;
  const facts = await readDossierFacts(ctx, candidature, (id) => shown?.includes(dataKey(id)) ?? true);
  const councils = await councilsOf(ctx, candidature, facts.plan);
  const council = url.searchParams.get('conseil') ?? councils[0]?.id ?? noCouncil;
  const note = council === noCouncil ? null : found(councils.find(({ id }) => id === council));
  const lang = url.searchParams.get('langue') === 'en' ? 'en' : 'fr';
  const talk = await readTalk(ctx, note, facts, ownColour(visit, candidature), lang);
  const key = await hiddenField(visit, 'slide', 'cle');
  return { ...talk, candidature, plan: facts.plan, councils, council, lang, key };
}

/** An address of the talk for the same audience, in the same language. */
export function pathIn({ candidature, councils, council, lang }: TeamTalk, rest = '', key?: string): string {
  const query = new URLSearchParams({
    ...(council !== (councils[0]?.id ?? noCouncil) && { conseil: council }),
    ...(lang === 'en' && { langue: lang }),
    ...(key !== undefined && { cle: key }),
  });
  return talkPath(candidature.slug, rest) + (query.size > 0 ? `?${query}` : '');
}

export const arrangeForm: DeclaredForm<TeamTalk> = fieldForm({
  load: (visit) => loadTalk(visit),
  fields: {
    way: ask
      .hidden()
      .parse((way) => ways.find((one) => one === way), 'REQUIRED')
      .askedIf(false),
  },
  form: (_, talk) => ({ path: pathIn(talk), hidden: { slide: talk.key }, button: [] }),
  act: ({ ctx }, { candidature, keys, key }, sent) =>
    arrangeSlide(ctx, { candidatureId: candidature.id, keys, once: sent.key }, key, sent.values.way),
  refusals: slideRefusals,
  back: (_, talk) => `${pathIn(talk)}#diapositive-${talk.key}`,
});
