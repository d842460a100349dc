// A team's applications on the home page: their stages, and who signed a letter.
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { HomeCard } from '#kit/http/home-cards.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Happening } from '#kit/http/workspace.ts';
import { type Stage, Stages } from '#kit/ui/record/stages.tsx';
import { isTeamRole } from '../candidatures/membership.queries.ts';
import { type FileNow, filesInProgress } from '../candidatures/progress.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { lettersPath } from '../letters/paths.rules.ts';
import type { CandidatureState } from '../model/candidature-states.rules.ts';
import { openDrafts } from './drafts.queries.ts';
import { lastSigned } from './home.queries.ts';
import { homeWords } from './messages.ts';
import { draftStages } from './stages.component.ts';

/** The stages after the draft, each with the states in which an application is at it. */
const filedStages: readonly (readonly [
  'filed' | 'checked' | 'examined' | 'advised' | 'decided',
  readonly CandidatureState[],
])[] = [
  ['filed', ['summary_received', 'invited']],
  ['checked', ['filed', 'to_complete']],
  ['examined', ['co_construction']],
  ['advised', ['proposed', 'in_committee']],
  ['decided', ['advised']],
];

function filedRank({ state }: Pick<FileNow, 'state'>): number {
  return filedStages.findIndex(([, states]) => states.includes(state));
}

function stagesOfFiled({ lang }: Visit, file: FileNow): Stage[] {
  const current = filedRank(file);
  const since = file.since && homeWords.since[lang](formatPartialDate(civilDay(file.since), lang));
  return filedStages.map(([name], rank) => ({
    label: homeWords[name][lang],
    detail: rank === current ? since : null,
    state: rank === current ? 'current' : rank < current ? 'done' : 'to-come',
  }));
}

/** One card for each application that is being written or awaits its decision. */
export async function applicationCards(visit: Visit): Promise<HomeCard[]> {
  const {
    ctx,
    lang,
    viewer: { acting },
  } = visit;
  if (!acting || !isTeamRole(acting.role)) return [];
  const card = ({ slug, title }: Candidature | FileNow, stages: readonly Stage[]): HomeCard => ({
    title: homeWords.title[lang](title[lang]),
    link: { href: visit.href(`/candidatures/${slug}/dossier`), label: homeWords.open[lang] },
    body: <Stages lang={lang} stages={stages} />,
  });
  const cards: HomeCard[] = [];
  for (const draft of await openDrafts(ctx, acting.organisationId))
    if (draft.state === 'draft') cards.push(card(draft, await draftStages(visit, draft)));
  const files = hasArea(ctx, 'labels') ? await filesInProgress(ctx, acting.organisationId) : [];
  return [
    ...cards,
    ...files.filter((one) => filedRank(one) >= 0).map((one) => card(one, stagesOfFiled(visit, one))),
  ];
}

export async function signedLetters(ctx: Ctx, { acting }: Viewer): Promise<Happening[]> {
  if (!acting || !isTeamRole(acting.role)) return [];
  const happenings: Happening[] = [];
  for (const { id, slug } of await openDrafts(ctx, acting.organisationId))
    for (const { name, at } of await lastSigned(ctx, id))
      happenings.push({
        path: lettersPath(slug),
        name: { fr: name, en: name },
        label: homeWords.signed,
        day: civilDay(at),
        icon: 'document',
      });
  return happenings;
}
