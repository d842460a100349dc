// A team's applications on the home page: their stages, and who signed a letter.

import type { VNode } from 'preact';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { HomeCard } from '#kit/http/home-cards.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Happening } from '#kit/http/workspace.ts';
import { Stages } from '#kit/ui/record/stages.tsx';
import { NextStep } from '../candidatures/desk.component.tsx';
import { isTeamRole } from '../candidatures/membership.queries.ts';
import { type FileNow, filesInProgress } from '../candidatures/progress.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { StateBadge } from '../candidatures/status.component.tsx';
import { lettersPath } from '../letters/paths.rules.ts';
import { openDrafts } from './drafts.queries.ts';
import { lastSigned } from './home.queries.ts';
import { homeWords } from './messages.ts';
import { draftStages, filedStages } from './stages.component.ts';

/** One card for each application that was not withdrawn or closed: its stages until the decision, then its state. */
export async function applicationCards(visit: Visit): Promise<HomeCard[]> {
  const {
    ctx,
    lang,
    viewer: { acting },
  } = visit;
  if (!acting || !isTeamRole(acting.role)) return [];
  const card = ({ slug, title }: Candidature | FileNow, body: VNode): HomeCard => ({
    title: homeWords.title[lang](title[lang]),
    link: { href: visit.href(`/candidatures/${slug}/dossier`), label: homeWords.open[lang] },
    body,
  });
  const cards: HomeCard[] = [];
  for (const draft of await openDrafts(ctx, acting.organisationId))
    if (draft.state === 'draft')
      cards.push(card(draft, <Stages lang={lang} stages={await draftStages(visit, draft)} />));
  for (const file of hasArea(ctx, 'labels') ? await filesInProgress(ctx, acting.organisationId) : []) {
    if (file.state === 'draft') continue;
    const stages = await filedStages(visit, file);
    const body = stages.some(({ state }) => state === 'current') ? (
      <Stages lang={lang} stages={stages} />
    ) : (
      <p>
        <StateBadge visit={visit} candidature={file} /> <NextStep lang={lang} file={file} />
      </p>
    );
    cards.push(card(file, body));
  }
  return cards;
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
