import type { Visit } from '#kit/http/visit.ts';
import { whyNoFinding } from '#register/parts.tsx';
import { findingPrefix } from '#register/public.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { directoryReader } from '../figures/counts.queries.ts';
import { championsId, championsWords } from './champions.queries.ts';
import { embedWords } from './messages.ts';
import { blockChoices } from './resolve.queries.ts';

/** What a draft's empty block was, and why it shows nothing. The name is empty if it is not known. */
export async function whyEmpty(
  { ctx, lang, viewer }: Visit,
  dossier: Pick<Candidature, 'id'>,
  id: string,
): Promise<{ name: string; cause: string }> {
  if (id === championsId)
    return { name: championsWords.title[lang], cause: embedWords.publishChampions[lang] };
  const directory = id.startsWith(findingPrefix) && (await directoryReader(ctx, dossier.id));
  if (!directory) {
    const choice = (await blockChoices(ctx, dossier, lang)).find((one) => one.id === id);
    return { name: choice?.label ?? '', cause: embedWords.fillDirectory[lang] };
  }
  const { name, cause } = await whyNoFinding(directory, id, lang);
  // An outside writer does not see the team's hidden figures.
  const isTeam = viewer.acting?.role !== 'territory_writer';
  return { name: isTeam ? name : '', cause: `${embedWords.keepFinding[lang]} ${cause}` };
}
