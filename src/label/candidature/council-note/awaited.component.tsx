// What a dossier still waits for around its council's vote, and from whom.
import type { VNode } from 'preact';
import { deliberationsOf, readPublishedExtract, referenceOf } from '#council/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { supportPermissions } from '../../core/permissions.ts';
import { voteSlot } from '../../model/completeness.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { externalCall } from '../candidatures/external.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { adoptedVotes } from '../commitments/resolutions.queries.ts';
import { readDraft } from '../dossier/draft.queries.ts';
import { missingFrom } from '../dossier/tasks.rules.ts';
import { pledgeChanges } from './changes.rules.ts';
import { noteWords } from './messages.ts';
import { awaitedWords } from './pledges.messages.ts';
import { notePath } from './rules.ts';
import { isUnsettled, type NoteVote, notesWithVotes } from './vote.queries.ts';

interface Awaited {
  readonly text: string;
  /** Where the team does it. Absent for what it waits for. */
  readonly path?: string;
}

function noteTask({ lang }: Visit, { state }: Candidature, voted: NoteVote): string | null {
  const { note, notVoted, isOwnVote } = voted;
  if (isUnsettled(voted)) return noteWords.toSettle[lang](note.council);
  if (!mayStillChange(state)) return null;
  if (notVoted.length > 0) return awaitedWords.notVoted[lang](note.council);
  const hasChanged = !isOwnVote && note.sent && pledgeChanges(note.sent, note).length > 0;
  return hasChanged ? awaitedWords.changed[lang](note.council) : null;
}

/** Empty until a council has adopted its resolution. */
async function awaitedAfterVote(
  { ctx, lang }: Visit,
  candidature: Candidature,
  notes: readonly NoteVote[],
): Promise<Awaited[]> {
  const { id, slug, state, call, isExternal } = candidature;
  const w = inLang(awaitedWords, lang);
  const adopted = mayStillChange(state) ? await adoptedVotes(ctx, candidature) : [];
  if (adopted.length === 0) return [];
  const extracts: Awaited[] = [];
  for (const held of await deliberationsOf(ctx, `label/candidature/${id}`)) {
    if (held.standing === 'historical' || !adopted.some((one) => one.id === held.id)) continue;
    if (!(await readPublishedExtract(ctx, held.id, 'fr')))
      extracts.push({ text: w.extract(held.assembly.name, referenceOf(held, lang)) });
  }
  const votes = notes.filter(({ vote }) => vote === null).map(({ note }) => ({ text: w.vote(note.council) }));
  const isFiled = isExternal ? (await externalCall(ctx, id))?.filed_on : state !== 'draft';
  if (isFiled) return [...extracts, ...votes];
  const clerksSlot = extracts.length > 0 ? voteSlot(call.content) : null;
  const missing = missingFrom(call.content, await readDraft(ctx, id)).filter(({ key }) => key !== clerksSlot);
  const path = `/candidatures/${slug}/dossier/verification`;
  return [
    ...(missing.length > 0 ? [{ text: w.missing(missing.length), path }] : []),
    ...extracts,
    ...votes,
    { text: `${w.fromLead} ${w.filing}` },
  ];
}

/** Every page of a dossier shows the team's tasks on its pledges. Its first page and its check add all that is still awaited. */
export async function votedNotice(visit: Visit, candidature: Candidature): Promise<VNode | null> {
  if (!may(visit.viewer, supportPermissions, 'commitment.manage')) return null;
  const w = inLang(awaitedWords, visit.lang);
  const notes = await notesWithVotes(visit.ctx, candidature);
  const tasks = notes.flatMap((voted): Awaited[] => {
    const text = voted.note.id !== visit.params['id'] && noteTask(visit, candidature, voted);
    return text ? [{ text, path: notePath(candidature.slug, voted.note.id) }] : [];
  });
  const isOverview = /\/dossier(\/verification)?$/.test(visit.path);
  const awaited = isOverview ? await awaitedAfterVote(visit, candidature, notes) : [];
  if (tasks.length + awaited.length === 0) return null;
  return (
    <Notice kind="info">
      {awaited.length > 0 && (
        <p>
          <strong>{w.title}</strong>
        </p>
      )}
      {[...tasks, ...awaited].map(({ text, path }) => (
        <p key={text}>
          {path && awaited.length > 0 && `${w.fromTeam} `}
          {path ? <a href={visit.href(path)}>{text}</a> : text}
        </p>
      ))}
    </Notice>
  );
}
